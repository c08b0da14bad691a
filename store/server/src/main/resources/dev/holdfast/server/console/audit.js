// The audit log: search in the kept entries, and follow new ones. The address holds the search text.
import { LOCAL, stream } from './api.js';
import { badge, cut, grid, loaded, subjects, tags, when } from './parts.js';
const { div, form, h1, input, label, p } = tags;

const SHOWN = 200;

// The store keeps as many.
const KEPT = 10000;
const OUT_OF_RANGE = 11;

// Follows the log from `begin`, a field of the request. `changed` is called at most once a frame. It gets the newest entries, the
// oldest of them first, and whether earlier ones that `begin` asks for are missing.
export function follow(begin, changed, failed) {
  const entries = [];
  let after;
  let waiting = false;
  let incomplete = false;
  return stream('AuditService/StreamAudit', () => ({ follow: true, read: LOCAL, ...(after ? { afterSequence: after } : begin) }),
    message => {
      after = message.lastSequence || after;
      entries.push(...(message.entries || []));
      incomplete ||= Boolean(message.earlierGone) || entries.length > KEPT;
      entries.splice(0, entries.length - KEPT);
      if (!waiting) {
        waiting = true;
        requestAnimationFrame(() => { waiting = false; changed(entries, incomplete); });
      }
    },
    error => {
      if (error.code === OUT_OF_RANGE) {
        // The store no longer keeps the next entry, so the list starts anew.
        after = undefined;
        entries.length = 0;
      }
      failed(error);
    });
}

export function start(text, set) {
  const search = wanted => {
    history.replaceState(null, '', '#/audit/' + encodeURIComponent(wanted));
    set({ text: wanted });
  };
  set({ text, search });
  return follow({}, (entries, incomplete) => set({ entries, incomplete, error: null }), error => set({ error }));
}

const text = entry => [entry.command, entry.caller, entry.reason, entry.result, ...(entry.subjects || []), ...(entry.refusals || [])].join(' ').toLowerCase();

function list(entries, incomplete, wanted) {
  const words = wanted.toLowerCase().split(/\s+/).filter(Boolean);
  const found = entries.filter(entry => words.every(word => text(entry).includes(word))).reverse();
  return [
    p({ class: 'quiet', role: 'status' }, `${found.length} of ${entries.length} entries`),
    cut(found.length > SHOWN, `The newest ${SHOWN} are shown. Narrow the search to see older ones, or list all with 'holdfast audit'.`),
    cut(incomplete, `The store keeps only the last ${KEPT} entries. To keep all, collect them with 'holdfast audit --follow'.`),
    grid('Audit', ['when', 'caller', 'command', 'subject', 'reason', 'result'], found.slice(0, SHOWN).map(entry => [
      when(entry.at), entry.caller, entry.command, subjects(entry.subjects), entry.reason,
      entry.accepted ? entry.result : div({}, badge('bad', 'refused'), ' ', (entry.refusals || []).join('; ')),
    ]), 'No entry'),
  ];
}

export const view = ({ text: wanted = '', search, entries, incomplete, error }) => div({},
  h1({}, 'Audit'),
  form({ role: 'search', onSubmit: event => event.preventDefault() },
    label({}, 'Search ', input({ type: 'search', value: wanted, onInput: event => search(event.target.value) }))),
  loaded(entries, error, () => list(entries, incomplete, wanted)));
