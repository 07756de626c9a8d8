// What a dashboard may hold, from the types that Grafana publishes of its own schema. test_schema.py lets TypeScript compare the files with it.
import type { AnnotationQuery, Dashboard, FieldConfig, Panel, RowPanel, VariableModel } from '@grafana/schema';
import type * as bargauge from '@grafana/schema/dist/esm/raw/composable/bargauge/panelcfg/x/BarGaugePanelCfg_types.gen';
import type * as stat from '@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen';
import type * as stateTimeline from '@grafana/schema/dist/esm/raw/composable/statetimeline/panelcfg/x/StateTimelinePanelCfg_types.gen';
import type * as table from '@grafana/schema/dist/esm/raw/composable/table/panelcfg/x/TablePanelCfg_types.gen';
import type * as text from '@grafana/schema/dist/esm/raw/composable/text/panelcfg/x/TextPanelCfg_types.gen';
import type * as timeSeries from '@grafana/schema/dist/esm/raw/composable/timeseries/panelcfg/x/TimeSeriesPanelCfg_types.gen';

/** A type as JSON has it: the members of an enum are their values, and everything may be left out, for Grafana fills in its defaults. */
type Json<T> = unknown extends T
  ? T
  : T extends string
    ? `${T}`
    : T extends number | boolean | null | undefined
      ? T
      : T extends readonly (infer Item)[]
        ? readonly Json<Item>[]
        : { readonly [Key in keyof T]?: Json<T[Key]> };

type Override = { matcher: { id: string; options?: unknown }; properties: readonly { id: string; value?: unknown }[] };

type Drawn<Type extends string, Options, Custom> = Omit<Json<Panel>, 'type' | 'options' | 'fieldConfig'> & {
  type: Type;
  options: Json<Options>;
  fieldConfig: {
    defaults: Omit<Json<FieldConfig>, 'custom'> & { custom?: Json<Custom> };
    overrides: readonly Override[];
  };
};

/** The table of 11 has its footer among the options; later ones read it there as that of an older dashboard. */
type TableOptions = table.Options & { footer?: unknown };

/** The data source of Prometheus adds these to an annotation. */
type Annotation = Json<AnnotationQuery> & { expr: string; step: string; titleFormat: string; useValueForTime?: boolean };

/** What single kinds of variables have: `definition` is that of a query, the others are of a choice of intervals. The SDK writes all. */
type Variable = Json<VariableModel> & { definition?: string; auto?: boolean; auto_min?: string; auto_count?: number };

export type Board = Omit<Json<Dashboard>, 'panels' | 'annotations' | 'templating'> & {
  annotations?: { list?: readonly Annotation[] };
  templating: { list: readonly Variable[] };
  panels: readonly (
    | Drawn<'timeseries', timeSeries.Options, timeSeries.FieldConfig>
    | Drawn<'stat', stat.Options, {}>
    | Drawn<'bargauge', bargauge.Options, {}>
    | Drawn<'state-timeline', stateTimeline.Options, stateTimeline.FieldConfig>
    | Drawn<'table', TableOptions, table.FieldConfig>
    | Omit<Drawn<'text', text.Options, {}>, 'fieldConfig'>
    | (Omit<Json<RowPanel>, 'type'> & { type: 'row' })
  )[];
};
