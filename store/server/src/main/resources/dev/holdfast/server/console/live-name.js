// The version of a name from which a change starts: reading it, comparing with it, and showing that somebody else was faster.
import { call, LOCAL } from './api.js';
import { clock, lines, policyLines, tags, version } from './parts.js';

const { code, div, h3, p, strong } = tags;

// The name with its records, its generation and its plan files. A name that never had records has only its `name`.
export async function readName(name) {
  const [{ endpoints: [live] = [] }, { details: [details] = [] }] = await Promise.all([
    call('RecordSetService/GetRecordSets', { names: [name] }),
    call('RecordSetService/ListRecordSets', { selection: { names: [name] }, withDetails: true }),
  ]);
  const { source, filesZone } = details || {};
  // The head only adds to a note, and a client with a narrow scope may be unable to read it.
  const { heads: [head] = [] } = source ? await call('SourceService/ListHeads', { source, zone: filesZone, read: LOCAL }).catch(() => ({})) : {};
  return { ...live, name, details, head };
}

// The pools or the ALIAS that select the values of this type.
export const policyOf = ({ definition: { pooled = [], aliases = [] } = {} } = {}, type) => [...pooled, ...aliases].find(one => one.type === type);

export const recordSetOf = ({ recordSets = [] } = {}, type) => recordSets.find(one => one.type === type);

export const has = (base, type) => Boolean(recordSetOf(base, type) || policyOf(base, type));

export const isInPlanFiles = ({ details }) => details?.owner === 'NAME_OWNER_PLAN_FILES';

export function planFilesPlace(base) {
  const { zone, details: { source, filesZone = zone } = {}, head = {} } = base;
  const stem = filesZone?.replaceAll('%', '%25').replaceAll('/', '%2F');
  return (
    isInPlanFiles(base) &&
    p(
      {},
      strong({}, 'Plan files own this name. '),
      'Look for it in ',
      code({}, `${stem}yaml`),
      ', ',
      code({}, `${stem}zone`),
      ' or ',
      code({}, `${stem}/`),
      head.filesLocation && [' of ', code({}, head.filesLocation)],
      source && ` (source ${source})`,
      version(head.version) && `, at ${version(head.version)}`,
      '.',
    )
  );
}

// The note for a manual change of the names `bases`.
export function planFilesNote(...bases) {
  const owned = bases.filter(isInPlanFiles);
  return (
    owned.length > 0 &&
    div(
      { class: 'aside' },
      bases.length === 1 ? planFilesPlace(owned[0]) : p({}, strong({}, 'Plan files own '), owned.map(({ name }) => name).join(', ')),
      p({}, 'This is a manual change. It stays until the files change this record set, or until you give the name back to them.'),
    )
  );
}

function contents(title, { generation, recordSets, definition }, marks = () => undefined) {
  const texts = [...lines(recordSets), ...policyLines(definition)];
  return div(
    { role: 'group', 'aria-label': title },
    h3({}, title, generation && ` (generation ${generation})`),
    div({ class: 'records' }, texts.length > 0 ? texts.map(text => div({ class: marks(text) }, text)) : 'no records'),
  );
}

const lastWriter = ({ author, reason, enactedAt, cause }) =>
  author &&
  p(
    {},
    `${cause && cause !== 'CHANGE_CAUSE_UNDO' ? 'The store selected another answer' : `${author} changed it`} at `,
    clock(enactedAt),
    reason ? `: ${reason}` : '.',
  );

// Compares the version `before`, which may be absent, with `now`. `mine` is the record set that the person wanted to save, if there is one.
// `advice` says how to go on.
export function conflict(
  before,
  now,
  { title = `${now.name} has changed in the meantime. Nothing of your change was saved.`, beforeTitle = 'You started from', mine, advice },
) {
  const earlier = lines(before?.recordSets);
  return div(
    { class: 'conflict', role: 'alert' },
    p({}, strong({}, title)),
    lastWriter(now),
    div(
      { class: 'versions' },
      before && contents(beforeTitle, before),
      contents('Live now', now, text => (before && !earlier.includes(text) ? 'added' : undefined)),
      mine && contents('Your version', { recordSets: [mine] }),
    ),
    advice && p({}, advice),
  );
}

export const precondition = ({ name, generation, recordSets }) => (recordSets ? { name, generation } : { name, present: false });

export const comparison = ({ name, generation, recordSets }) => (recordSets ? { name, generation } : { name, exists: false });
