// Prints the effect of an action. The node computes it, in the same way for the preview and for the result.
import { counted, cut, endpointLink, grid, tags } from './parts.js';
import { readable } from './unicode.js';

const { div, p } = tags;

export const changesNothing = header => (header?.effect?.notes || []).some(({ kind }) => kind === 'EFFECT_KIND_NOTHING_CHANGES');

function recordSet({ type, removed = [], added = [], omittedCount, ttlSecondsBefore: before, ttlSecondsAfter: after, definitionBefore, definitionAfter }) {
  const minus = text => div({ class: 'removed' }, readable(`− ${type} ${text}`));
  const plus = text => div({ class: 'added' }, readable(`+ ${type} ${text}`));
  return [
    removed.map(value => minus(`${before} ${value}`)),
    definitionBefore && minus(definitionBefore),
    added.map(value => plus(`${after} ${value}`)),
    definitionAfter && plus(definitionAfter),
    before !== undefined && after !== undefined && before !== after && div({}, `${type} TTL ${before} → ${after}`),
    omittedCount && div({}, `and ${counted(omittedCount, 'more value')}`),
  ];
}

const row = ({ name, recordSets = [], omittedCount }) => [
  endpointLink(name),
  div({ class: 'records' }, recordSets.map(recordSet), omittedCount && div({}, `and ${counted(omittedCount, 'more record set')}`)),
];

// From the header of a response. The notes stand above the names, so that a long table does not hide them.
// Before a change, the dialog shows the warnings of the record checks itself, beside their confirmation.
export const effect = ({ warnings = [], recordWarnings = [], effect: { changedCount = 0, names = [], notes = [] } = {} } = {}, { isDone } = {}) =>
  div(
    { class: 'effect' },
    warnings.filter(text => isDone || !recordWarnings.some(one => one.text === text)).map(text => p({ class: 'problem' }, text)),
    notes.map(({ text, warning }) => p({ class: warning && 'problem' }, text)),
    names.length > 0 && [
      p({}, isDone ? `${counted(changedCount, 'name')} changed.` : `This changes ${counted(changedCount, 'name')}${changedCount > 1 ? ' at once' : ''}.`),
      grid('Changes of names', ['name', 'change'], names.map(row)),
      cut(changedCount > names.length, `The first ${names.length} are shown.`),
    ],
  );
