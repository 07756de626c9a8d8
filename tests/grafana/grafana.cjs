// Answers what Grafana would show, with the code that Grafana's pages run. One question a line, as JSON: {"ask": name, ...}; one answer a
// line. The packages lie in the folder that is the first argument (tools/node); the second one is the package of a line's @grafana/data.
'use strict';

const path = require('node:path');
const { createRequire } = require('node:module');
const readline = require('node:readline');

const [, , folder, dataPackage] = process.argv;
const load = createRequire(path.join(folder, 'package.json'));
console.log = console.info = console.warn = () => {}; // the answers stand alone on the output
require('./browser.cjs').install(load('jsdom'));

const data = load(dataPackage);
const scenes = load('@grafana/scenes');
// The package's entry needs the editor of queries too, which does not run outside a browser.
const prometheus = (name) => require(path.join(folder, 'node_modules/@grafana/prometheus/dist/cjs', name));
const { interpolateQueryExpr } = prometheus('escaping.cjs');
const { transformV2 } = prometheus('result_transformer.cjs');

const theme = data.createTheme();
const isLazy = dataPackage === '@grafana/data';
const { frames, fields, numbers } = require('../../tools/grafana/fields.cjs').use(data, transformV2, theme, isLazy);
const hex = (color) => (color?.startsWith('rgb(') ? data.colorManipulator.asHexString(color) : color);

/** Return what a link of a line knows of it: the field with its labels, and the value that is clicked. */
function lineContext(labels) {
  const [frame] = frames({ series: [{ labels, values: [1] }] });
  return { __dataContext: { value: { data: [frame], frame, field: frame.fields[1], frameIndex: 0, rowIndex: 0 } } };
}

/** Return a scene with the variables of a dashboard and what a person has chosen. */
function scene(variables, chosen) {
  const made = variables.map(({ name, multi, includeAll, allValue }) => {
    const value = chosen[name];
    return new scenes.QueryVariable({ name, isMulti: !!multi, includeAll: !!includeAll, allValue, value, text: value });
  });
  const $timeRange = new scenes.SceneTimeRange({ from: 'now-1h', to: 'now' });
  const body = new scenes.SceneFlexLayout({ children: [] });
  return new scenes.EmbeddedScene({ $timeRange, $variables: new scenes.SceneVariableSet({ variables: made }), body });
}

const ANSWERS = {
  /** The ids of all units. */
  units: () => data.getValueFormats().flatMap((category) => category.submenu.map((unit) => unit.value)),

  /** The colours that names stand for. */
  colors: ({ names }) => names.map((name) => hex(theme.visualization.getColorByName(name))),

  /** What a panel shows for the results of its queries: text and colour of each number, or of each column's last value. */
  async show({ panel, results }) {
    const series = await fields(panel, results);
    if (panel.options.reduceOptions) {
      return numbers(panel, series).map(({ display }) => ({
        name: display.title ?? '', text: data.formattedValueToString(display), color: hex(display.color),
      }));
    }
    return series.flatMap((frame) =>
      frame.fields.filter((field) => field.type !== 'time').map((field) => {
        const display = field.display(field.values[field.values.length - 1]);
        const name = data.getFieldDisplayName(field, frame, series);
        return { name, text: data.formattedValueToString(display), color: hex(display.color) };
      })
    );
  },

  /** Where the cells of a table lead, by column, and which columns are hidden, if Grafana is served under a path. */
  async cells({ panel, results, root }) {
    data.locationUtil.initialize({ config: { appSubUrl: root }, getVariablesUrlParams: () => ({}), getTimeRangeForUrl: () => ({}) });
    const made = scene([], {});
    const [frame] = await fields(panel, results, (text, scoped, format) => scenes.sceneGraph.interpolate(made, text, scoped, format));
    const hidden = ({ config: { custom } }) => (isLazy ? custom?.hideFrom?.viz : custom?.hidden) ?? false;
    const links = (field) => field.values.map((_value, valueRowIndex) => field.getLinks({ valueRowIndex }).map((link) => link.href));
    return Object.fromEntries(frame.fields.map((field) => [data.getFieldDisplayName(field, frame), { hidden: hidden(field), links: links(field) }]));
  },

  /** The words and links that text panels show: Grafana fills in variables, reads the Markdown, and removes HTML that it distrusts. */
  text({ contents }) {
    const made = scene([], {});
    return contents.map((content) => {
      const page = document.createElement('div');
      page.innerHTML = data.renderTextPanelMarkdown(scenes.sceneGraph.interpolate(made, content, {}, 'html'));
      const code = [...page.querySelectorAll('code')].map((part) => part.textContent);
      return { words: page.textContent, code, links: [...page.querySelectorAll('a')].map((link) => link.getAttribute('href')) };
    });
  },

  /** Queries with the variables filled in as the data source of Prometheus does, and links as a dashboard does for a line with labels. */
  interpolate({ variables, chosen, queries, links, labels }) {
    const made = scene(variables, chosen);
    return {
      queries: queries.map((text) => scenes.sceneGraph.interpolate(made, text, {}, interpolateQueryExpr)),
      links: links.map((text) => scenes.sceneGraph.interpolate(made, text, lineContext(labels))),
    };
  },
};

(async () => {
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const { ask, ...question } = JSON.parse(line);
    process.stdout.write(`${JSON.stringify(await ANSWERS[ask](question))}\n`);
  }
})();
