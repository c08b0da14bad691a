// Elements that several views use.

import { findPlan } from './api.js';
import { Component, h } from './preact.js';
import { readable } from './unicode.js';

// `div({class: 'x'}, child)` makes an element. Text is always escaped.
export const tags = new Proxy(
  {},
  {
    get:
      (_, name) =>
      (props, ...children) =>
        h(name, props, ...children),
  },
);
const { a, div, p, span, table, tbody, td, th, thead, tr, ul, li, svg, polyline, title, section, h2, time } = tags;

const SECOND = 1000;
const UNITS = [
  ['d', 86400],
  ['h', 3600],
  ['min', 60],
  ['s', 1],
];

// `3 min`, from a number of seconds.
export function duration(seconds) {
  const [unit, size] = UNITS.find(([, length]) => Math.abs(seconds) >= length) || UNITS[3];
  return `${Math.round(seconds / size)} ${unit}`;
}

// `03:12:45 UTC`, with the date unless it is today. Commands and logs use UTC too.
export function clock(moment) {
  const [day, rest] = new Date(moment).toISOString().split('T');
  return `${new Date().toISOString().startsWith(day) ? '' : `${day} `}${rest.slice(0, 8)} UTC`;
}

// A stored text for display. The reason of a restore, and refusals of earlier releases, have times with nanoseconds.
export const inWholeSeconds = text => text?.replace(/(T\d\d:\d\d:\d\d)\.\d+Z/g, '$1Z');

// The time of the clock, and how far it is from now.
export function when(timestamp) {
  if (!timestamp) {
    return '';
  }
  const age = (Date.now() - new Date(timestamp)) / SECOND;
  return [
    time({ datetime: timestamp, title: new Date(timestamp).toString() }, clock(timestamp)),
    ' ',
    span({ class: 'quiet word age' }, `(${Math.abs(age) < 1 ? 'now' : age > 0 ? `${duration(age)} ago` : `in ${duration(-age)}`})`),
  ];
}

const isShortWord = cell => typeof cell === 'string' && /^\S{1,32}$/.test(cell);

// Ties a row of a grid to its subject, so that the focus stays with that subject when other rows come and go.
export const keyed = (key, cells) => Object.assign(cells, { key });

// A row is a list of cells, or one element that spans all columns.
export function grid(caption, columns, rows, empty) {
  return rows.length === 0
    ? p({ class: 'quiet' }, empty)
    : div(
        { class: 'wide', tabindex: 0, role: 'group', 'aria-label': caption },
        table(
          {},
          thead(
            {},
            tr(
              {},
              columns.map(name => th({ scope: 'col' }, name)),
            ),
          ),
          tbody(
            {},
            rows.map(cells =>
              tr(
                { key: cells.key },
                !Array.isArray(cells)
                  ? td({ colspan: columns.length }, cells)
                  : cells.map((cell, i) => td({ 'data-label': columns[i] }, div({ class: isShortWord(cell) ? 'word' : undefined }, cell))),
              ),
            ),
          ),
        ),
      );
}

export const part = (name, ...children) => section({ 'aria-label': name }, h2({}, name), ...children);

export const counted = (count, noun) => `${count} ${noun}${Number(count) === 1 ? '' : 's'}`;

export const badge = (kind, text) => span({ class: `badge ${kind}` }, text);

export const endpointLink = name => a({ href: `#/endpoint/${encodeURIComponent(name)}`, class: 'name' }, readable(name));

export const zoneAddress = (zone, filters) => `#/zone/${encodeURIComponent(zone)}${filters ? `?${new URLSearchParams(filters)}` : ''}`;

export const zoneLink = zone => a({ href: zoneAddress(zone), class: 'name' }, readable(zone));

// What a command of the audit log was about, with links to names and plans.
export const subjects = (names = [], most = Infinity) => [names.slice(0, most).map(name => div({}, subject(name))), names.length > most && '…'];

// A name can have a type behind it: `api.eu.example. A`.
function subject(text) {
  const [, endpoint, type = ''] = text.match(/^(\S+\.)( [A-Z0-9]+)?$/) || [];
  return endpoint ? [endpointLink(endpoint), type] : /^plan \d+$/.test(text) ? generationLink(text.slice(5), text) : text;
}

// The commit or number of some plan files, in the words of the store. It is empty if they have neither.
export const version = ({ checkout: { commit, number, branch } = {}, edited } = {}) =>
  commit
    ? `commit ${commit.id.slice(0, 8)}${branch ? ` on ${branch}` : ''}${edited ? ' (edited)' : ''} by ${commit.author || ''}: ${commit.subject || ''}`
    : number
      ? `version ${number}`
      : '';

// A planner gives the commit as the reason of its plan, but a person may give another reason.
export function planReason({ files, reason = '' }) {
  const commit = version(files);
  return commit && reason && reason !== commit ? `${commit} (${reason})` : commit || reason;
}

// For a plan that is known to exist.
export const planLink = generation => a({ href: `#/plan/${generation}`, class: 'name' }, `plan ${generation}`);

// Whether the store has a plan, by generation. The same generation often stands in many rows, so a result is kept for a while.
const lookups = new Map();
const LOOKUP_KEPT = 60 * SECOND;

function isPlan(generation) {
  if (!lookups.has(generation)) {
    lookups.set(
      generation,
      findPlan(generation).then(Boolean, () => false),
    );
    setTimeout(() => lookups.delete(generation), LOOKUP_KEPT);
  }
  return lookups.get(generation);
}

class GenerationLink extends Component {
  componentDidMount() {
    isPlan(this.props.generation).then(exists => this.setState({ exists }));
  }

  render({ generation, text }, { exists }) {
    return exists ? planLink(generation) : text;
  }
}

// A link to the plan of this generation once the node has confirmed that there is one, and otherwise `text`.
export const generationLink = (generation, text = `generation ${generation}`) => h(GenerationLink, { key: generation, generation, text });

// Shows the result of a read: its error, that it is under way, or `show(value)`.
export const loaded = (value, error, show) => problem(error) || (value ? show(value) : p({ class: 'quiet' }, 'Loading'));

// The note on a list that is cut short. `text` also says how to get the rest.
export const cut = (isCut, text) => Boolean(isCut) && p({ class: 'quiet cut', role: 'status' }, text);

// The error of a call, with each rule that refused it. A dialog that offers the override itself needs no command for it.
export function problem(error, { offersOverride } = {}) {
  const refusals = error?.refusals || [];
  const messages = [...new Set(refusals.map(({ message }) => message))];
  const commands = offersOverride ? [] : [...new Set(refusals.map(({ neededOverride }) => neededOverride?.command))].filter(Boolean);
  return (
    error &&
    div(
      { class: 'problem', role: 'alert' },
      p({}, error.message),
      messages.length > 1 &&
        ul(
          {},
          messages.filter(text => text !== error.message).map(text => li({}, text)),
        ),
      commands.map(command => p({}, `To allow it, run '${command}', and enter the id that it prints.`)),
    )
  );
}

// A line of the last values, the highest one at the top.
export function plot(name, values) {
  const top = Math.max(1, ...values);
  const points = values.map((value, i) => `${(i * 120) / Math.max(1, values.length - 1)},${23 - (22 * value) / top}`);
  return svg({ class: 'plot', viewBox: '0 0 120 24', role: 'img', 'aria-label': name }, title({}, name), polyline({ points: points.join(' ') }));
}

// The values of a record set, each with its weight if it has one.
const values = set => (set.values || []).map((value, i) => value + (set.weights ? ` (weight ${set.weights[i]})` : ''));

// The values of the variants, each with its rule, and then those of the default rule.
export const allValues = set => [
  ...(set.variants || []).flatMap((variant, i) =>
    values(variant).map(value => `${value} (rule ${i + 1}: ${[...(variant.subnets || []), ...(variant.places || [])].join(' ')})`),
  ),
  ...values(set),
];

// One line for each record: `A 60 192.0.2.1`.
export const lines = recordSets => (recordSets || []).flatMap(set => allValues(set).map(value => `${set.type} ${set.ttlSeconds || 0} ${value}`));

export const records = recordSets =>
  div(
    { class: 'records' },
    lines(recordSets).map(line => div({}, readable(line))),
  );

// A routing policy with the keys of a plan file. The node writes these lines with the same code as the commands.
export const policyLines = ({ planFileLines = [] } = {}) => planFileLines;

// The desired state of a name, or of its record set of `type`. The answer of a pool or an ALIAS is left out, because the store selects it.
export function desiredLines({ recordSets = [], definition = {} }, type) {
  const selected = [...(definition.pooled || []), ...(definition.aliases || [])].map(one => one.type);
  return [...lines(recordSets.filter(set => !selected.includes(set.type))), ...policyLines(definition)].filter(line => !type || line.startsWith(`${type} `));
}

// What is removed and added between two versions of a name.
export function difference(before, after) {
  const [old, fresh] = [before, after].map(endpoint => [...lines(endpoint?.recordSets), ...policyLines(endpoint?.definition)]);
  const changed = [
    ...old.filter(line => !fresh.includes(line)).map(line => ['removed', `− ${line}`]),
    ...fresh.filter(line => !old.includes(line)).map(line => ['added', `+ ${line}`]),
  ];
  return changed.length === 0
    ? span({ class: 'quiet' }, 'the same records')
    : div(
        { class: 'records' },
        changed.map(([kind, line]) => div({ class: kind }, readable(line))),
      );
}

const OUTCOMES = {
  OUTCOME_ENACTED: badge('good', 'goes live'),
  OUTCOME_ALREADY_LIVE: badge('', 'is live'),
  OUTCOME_REFUSED: badge('bad', 'refused'),
};

// The refusals that need nobody, by their rules.
const ROUTINE = { 'staged-rollout': 'waits for the rollout', 'stale-generation': 'overtaken by a newer change' };

// The record sets that a plan leaves as they are.
export const rejection = ({ rejected }) => rejected && div({ class: 'quiet' }, `rejected by a rollback: ${rejected}`);

// What a change would do at a name, with each rule that refuses it.
export const diffResult = ({ outcome, refusals = [] }) =>
  (refusals.length === 1 && ROUTINE[refusals[0].rule]) ||
  div(
    {},
    refusals[0]?.rule === 'dead-answer' ? badge('bad', 'waits for a working backend') : OUTCOMES[outcome],
    refusals.map(refusal => div({}, refusal.message)),
  );
