// Reads the journal, the newest entry first, and shows its entries and its gaps.
import { call, LOCAL } from './api.js';
import { clock, difference, endpointLink, grid, inWholeSeconds, loaded, planReason, tags } from './parts.js';
import { poll } from './polling.js';

const { button, details, div, p, summary } = tags;

const STEP = 50;
const NAMES_SHOWN = 3;

// The journal can be large, so a search that finds too little stops after this many pages until the user asks for more.
const PAGES_OF_SEARCH = 20;

const GAP_CAUSES = {
  CAUSE_SNAPSHOT: 'the node caught up from a snapshot',
  CAUSE_OVERLOAD: 'changes came faster than the node could write them',
  CAUSE_NOT_WRITTEN: 'the node has not written them, for example on a full disk',
  CAUSE_DAMAGED: 'a file of the audit log is damaged or was deleted',
  CAUSE_RESTORED: 'the cluster was restored from a backup in that time',
};

const SELECTIONS = {
  CHANGE_CAUSE_HEALTH: 'failover',
  CHANGE_CAUSE_DRAIN: 'drain',
  CHANGE_CAUSE_UNDRAIN: 'end of a drain',
  CHANGE_CAUSE_DRAIN_EXPIRY: 'expiry of a drain',
  CHANGE_CAUSE_ALIAS: 'target of the ALIAS',
};

// What has made the store select another answer. It is undefined for an edit, which includes an undo.
export const selection = ({ cause }) => SELECTIONS[cause];

const sequenceOf = ({ entry, gap }) => Number(entry ? entry.sequence : gap.firstSequence);

async function readPage(request) {
  const {
    entries = [],
    gaps = [],
    continueFrom,
    newestSequence,
  } = await call('AuditService/ReadJournal', { ...request, newestFirst: true, limit: STEP, read: LOCAL });
  const items = [...entries.map(entry => ({ entry })), ...gaps.map(gap => ({ gap }))];
  return { items: items.sort((one, other) => sequenceOf(other) - sequenceOf(one)), continueFrom, newestSequence };
}

// Follows the entries that match `filter`, a ReadJournalRequest, and returns the poll. Each part of the journal is searched once.
// `done` gets the list for `journalTable`, or the error as second argument.
export function followJournal(filter, done) {
  let list = { items: [] };
  let wanted = STEP;
  let pagesLeft = PAGES_OF_SEARCH;
  const isSearching = () => Boolean(list.continueFrom) && list.items.length < wanted && pagesLeft > 0;
  const showOlder = () => {
    wanted = list.items.length + STEP;
    pagesLeft = PAGES_OF_SEARCH;
    polled.refresh();
  };
  const polled = poll(async () => {
    const lastGap = list.items[0]?.gap;
    if (lastGap && Number(lastGap.lastSequence) >= list.newestSequence) {
      // A gap at the end grows or closes, depending on whether the node catches up. So it is read again.
      list = { ...list, items: list.items.slice(1), newestSequence: lastGap.firstSequence - 1 };
    }
    const newer = await readPage({ ...filter, afterSequence: list.newestSequence });
    if (newer.continueFrom) {
      // The new page does not reach the known entries, so joining them would hide what lies between.
      list = newer;
      pagesLeft = PAGES_OF_SEARCH;
    } else {
      list = { ...list, items: [...newer.items, ...list.items], newestSequence: Math.max(newer.newestSequence || 0, list.newestSequence || 0) };
    }
    if (isSearching()) {
      const older = await readPage({ ...filter, beforeSequence: list.continueFrom });
      list = { ...list, items: [...list.items, ...older.items], continueFrom: older.continueFrom };
      pagesLeft--;
    }
    if (list.items.length > wanted) {
      list = { ...list, items: list.items.slice(0, wanted), continueFrom: sequenceOf(list.items[wanted - 1]) };
    }
    if (isSearching()) {
      polled.refresh();
    }
    return { items: list.items, isSearching: isSearching(), showOlder: list.continueFrom && showOlder };
  }, done);
  return polled;
}

function gapRow({ firstSequence, lastSequence, since, until, cause }) {
  const span = `entries ${firstSequence} to ${lastSequence}${since ? `, from ${clock(since)}` : ''}${until ? `, until ${clock(until)}` : ''}`;
  return div(
    { class: 'gap' },
    cause === 'CAUSE_NOT_KEPT'
      ? `The audit log does not keep ${span}. They are too old, or the audit log was switched off.`
      : `The audit log lacks ${span}, because ${GAP_CAUSES[cause] || 'of an unknown cause'}. Any name may have changed in this gap.`,
  );
}

// `rows` returns the rows of one entry.
export const journalTable = (journal, error, caption, columns, rows, empty) =>
  loaded(journal, error, ({ items, isSearching, showOlder }) => [
    grid(
      caption,
      columns,
      items.flatMap(({ entry, gap }) => (gap ? [gapRow(gap)] : rows(entry))),
      showOlder ? 'Nothing is found so far.' : empty,
    ),
    showOlder &&
      p(
        { class: 'quiet cut', role: 'status' },
        isSearching ? 'Searching older entries' : ['The audit log has older entries. ', button({ onClick: showOlder }, 'Show older entries')],
      ),
  ]);

// The enactor only carries a plan out, so the plan's own author comes first.
export const author = ({ caller, planAuthor }) =>
  planAuthor && planAuthor !== caller ? [planAuthor, div({ class: 'quiet' }, `enacted by ${caller}`)] : caller;

export function reasonOf({ reason, commit, branch, planReason: given }) {
  const ofPlan = planReason({ files: { checkout: { commit, branch } }, reason: given });
  return ofPlan ? [ofPlan, reason && reason !== given && div({ class: 'quiet' }, `enacted with the reason: ${reason}`)] : inWholeSeconds(reason);
}

// Why an answer has followed its backends, with the problem of each failed check.
export const failOverCause = ({ reason, down = [] }) => [reason, down.map(({ value, problem }) => div({ class: 'quiet' }, `${value}: ${problem}`))];

export const changedRecords = ({ before, after }) => difference(before, after);

function withSoa({ fields, serial }) {
  const { primaryNameServer, responsibleMailbox, refreshSeconds = 0, retrySeconds = 0, expireSeconds = 0, minimumSeconds = 0 } = fields;
  const value = [primaryNameServer, responsibleMailbox, serial, refreshSeconds, retrySeconds, expireSeconds, minimumSeconds].join(' ');
  return { recordSets: [{ type: 'SOA', ttlSeconds: fields.ttlSeconds, values: [value] }] };
}

// The first changes of an entry. Each change of an SOA comes on top, in the form of a change of its zone's apex.
export const shownChanges = ({ changes = [], soaChanges = [] }, limit) => [
  ...soaChanges.slice(0, limit).map(({ zone, before, after }) => ({ names: [zone], before: withSoa(before), after: withSoa(after) })),
  ...changes.slice(0, limit),
];

// The further names are one text, because a link for each of thousands would slow the page down.
export const changedNames = ({ names }) => [
  names.slice(0, NAMES_SHOWN).map(name => div({}, endpointLink(name))),
  names.length > NAMES_SHOWN && details({}, summary({}, `and ${names.length - NAMES_SHOWN} more`), names.slice(NAMES_SHOWN).join(' ')),
];

// The note on the names that an entry has changed beside those in `shown`.
export function otherChanges({ changesUnknown, unchanged, changedNameCount = 0, soaChanges = [] }, shown) {
  const others = changedNameCount + soaChanges.length - shown.reduce((sum, { names }) => sum + names.length, 0);
  return changesUnknown && !unchanged
    ? div({ class: 'gap' }, 'No node has the changes of this entry.')
    : others > 0 && div({ class: 'quiet' }, `Other names that changed in this step: ${others}. The page of each name shows its change.`);
}
