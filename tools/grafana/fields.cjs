// What Grafana does to the results of a panel's queries before it draws them, with its own code. The application registers more than its
// packages do; what dashboards need of that stands here.
'use strict';

// What a field can be configured with, and the processor of each (core/components/OptionsUI/registry.tsx of Grafana).
const PROCESSORS = {
  unit: 'unitOverrideProcessor',
  min: 'numberOverrideProcessor',
  max: 'numberOverrideProcessor',
  decimals: 'numberOverrideProcessor',
  displayName: 'displayNameOverrideProcessor',
  noValue: 'stringOverrideProcessor',
  color: 'identityOverrideProcessor',
  mappings: 'valueMappingsOverrideProcessor',
  thresholds: 'thresholdsOverrideProcessor',
  links: 'dataLinksOverrideProcessor',
};
const LABEL = /\{\{\s*(.+?)\s*\}\}/g;
const asItIs = (value) => value;

/** Return the names of the settings that a panel has beside the common ones, such as the width of its lines. */
function customNames({ defaults, overrides }) {
  const ids = overrides.flatMap((override) => override.properties.map((property) => property.id));
  const own = ids.filter((id) => id.startsWith('custom.')).map((id) => id.slice('custom.'.length));
  return new Set([...Object.keys(defaults.custom ?? {}), ...own]);
}

/**
 * Return the functions for one version of @grafana/data. `transformV2` is that of @grafana/prometheus; `isLazy`: the version loads a
 * transformation when it is first used, as 13 does.
 */
exports.use = (data, transformV2, theme, isLazy = true) => {
  const transformers = new Map(Object.values(data.standardTransformers).map((one) => [one.id, one]));
  data.standardTransformersRegistry.setInit(() =>
    [...transformers].map(([id, one]) => ({ id, name: one.name, transformation: isLazy ? async () => one : one }))
  );

  const setting = (id, path, processor, isCustom) => ({
    id, path, name: id, isCustom, process: processor, override: processor, settings: {},
    // As in Grafana's addAxisConfig, the time axis does not get the label.
    shouldApply: (field) => path !== 'axisLabel' || field.type !== 'time',
  });
  const registry = (fieldConfig) =>
    new data.FieldConfigOptionsRegistry(() => [
      ...Object.entries(PROCESSORS).map(([id, name]) => setting(id, id, data[name], false)),
      ...[...customNames(fieldConfig)].map((name) => setting(`custom.${name}`, name, data.identityOverrideProcessor, true)),
    ]);

  /** Return the frames of a query as the backend of the data source gives them: one for each series, named by the legend. */
  const frames = ({ refId, series, instant, interval }, target = {}) =>
    series.map(({ labels, values, times = values.map((_value, at) => 1.8e12 + 15000 * at) }) => {
      const legend = (target.legendFormat ?? '').replace(LABEL, (_all, label) => labels[label] ?? '');
      const config = legend && legend !== '__auto' ? { displayNameFromDS: legend } : {};
      return data.toDataFrame({
        refId,
        meta: { type: 'timeseries-multi', custom: { resultType: instant ? 'vector' : 'matrix' } },
        fields: [
          { name: 'Time', type: 'time', config: { interval }, values: times },
          { name: 'Value', type: 'number', labels, config, values },
        ],
      });
    });

  /** Return the frames of a panel, transformed and with its configuration applied, for the results of its queries. */
  const fields = async ({ targets, transformations, fieldConfig }, results, replaceVariables = asItIs) => {
    const answered = results.flatMap((result) => frames(result, targets.find((target) => target.refId === result.refId)));
    let series = transformV2({ data: answered }, { targets }, {}).data;
    if (transformations?.length && series.length) {
      const transformed = data.transformDataFrame(transformations, series);
      series = await new Promise((resolve, reject) => transformed.subscribe({ next: resolve, error: reject }));
    }
    const fieldConfigRegistry = registry(fieldConfig);
    return data.applyFieldOverrides({ data: series, fieldConfig, fieldConfigRegistry, replaceVariables, theme, timeZone: 'utc' });
  };

  /** Return the numbers that a panel shows, each with its text and colour. */
  const numbers = ({ fieldConfig, options: { reduceOptions } }, series) =>
    data.getFieldDisplayValues({ fieldConfig, reduceOptions, replaceVariables: asItIs, theme, data: series, timeZone: 'utc' });

  return { frames, fields, numbers };
};
