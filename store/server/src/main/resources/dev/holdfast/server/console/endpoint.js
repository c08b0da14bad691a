// One name: why it answers as it does, what each node answers, its past, guards and freezes. Without a name: a search.
import { actionButton } from './actions.js';
import { call, LOCAL, readForm, stream, unlessMissing } from './api.js';
import { deleteStep } from './deletion.js';
import { confirmation, offer, outcome } from './dialog.js';
import { explanation, isHeldAgainstPlans, readExplanation } from './explanation.js';
import { filters } from './filters.js';
import { editList, followHistory, historyList, readEdits } from './history.js';
import { override } from './override.js';
import { badge, generationLink, grid, loaded, part, records, tags, when, zoneAddress } from './parts.js';
import { poll } from './polling.js';
import { addStep } from './record-changes.js';
import { recordTable } from './record-rows.js';
import { recordList, startRecords } from './records.js';
import { readable } from './unicode.js';

const { a, div, h1, p, section } = tags;

const EVERY = 5000;

export function start(name, set) {
  return name ? startOne(name, set) : startRecords('', set);
}

function startOne(name, set) {
  const polls = {};
  // Gives the view `key` and its error, such as `edits` and `editsError`, in place of those from an earlier filter.
  const keep = (key, follow) => {
    const show = (value, error) => set({ [key]: value, [`${key}Error`]: error });
    polls[key]?.stop();
    show();
    polls[key] = follow(show);
  };
  const polled = read => show => poll(() => read(name), show, EVERY);
  const explain = () => {
    // The past does not change, and explaining it searches the journal.
    let past;
    keep('explained', polled(filters().at ? async () => (past ||= await readExplanation(name)) : readExplanation));
    keep('answers', polled(readAnswers));
  };
  const searchHistory = () => keep('journal', show => followHistory(name, show));
  const load = () => Object.values(polls).forEach(one => one.refresh());
  set({ name, set, load, explain, searchHistory });
  explain();
  keep('own', polled(readRecords));
  keep('rules', polled(readRules));
  keep('edits', polled(readEdits));
  searchHistory();
  // The watch only makes changes appear sooner. The polls report a node that fails.
  const stopWatch = stream(
    'RecordSetService/WatchRecordSets',
    () => ({ selection: { names: [name] }, read: LOCAL }),
    message => message.endpoints && load(),
    () => {},
  );
  return () => {
    Object.values(polls).forEach(one => one.stop());
    stopWatch();
  };
}

async function readRecords(name) {
  const [{ endpoints = [], details }, { changeable }] = await Promise.all([
    call('RecordSetService/ListRecordSets', { selection: { names: [name] }, withDetails: true, read: LOCAL }),
    readForm('controls', { names: [name] }),
  ]);
  return { entries: endpoints.map((endpoint, i) => ({ endpoint, details: details[i] })), changeable };
}

async function readRules(name) {
  const [{ guards = [], zone } = {}, { freezes = [] }] = await Promise.all([
    unlessMissing(call('GuardService/GetGuards', { name, read: LOCAL })),
    call('FreezeService/ListFreezes', { holding: name, read: LOCAL }),
  ]);
  return { zone, guards: guards.filter(guard => RULE_SOURCES[guard.source]), freezes };
}

async function readAnswers(name) {
  const { members = [], nodeId } = await call('ClusterService/Status');
  return Promise.all(members.map(member => answer(name, filters().client, member.nodeId, nodeId)));
}

async function answer(name, client, node, own) {
  try {
    const {
      endpoints = [],
      header,
      clientView,
    } = await call('RecordSetService/GetRecordSets', { names: [name], client, read: LOCAL }, node === own ? '' : node);
    return { node, endpoint: endpoints[0], header, client, clientView };
  } catch (error) {
    return { node, error, client };
  }
}

export const view = (data, user) => (data.name ? viewOne(data, user) : viewSearch(data));

const viewSearch = data =>
  div({}, h1({}, 'Names'), outcome(data), section({ 'aria-label': 'Records' }, recordList(data)), confirmation(data, data.set, data.afterChange));

// What one client gets from a node, and by which rule.
const forClient = (client, { place, hasPlaces, answers = [] }) =>
  div(
    {},
    div({ class: 'quiet' }, `${client}: ${place || (hasPlaces ? 'unknown location' : 'the node has no GeoIP database')}`),
    answers.map(({ recordSet, variant, matched, scopeBits }) =>
      div({}, records([recordSet]), scopeBits && div({ class: 'quiet' }, `${variant ? `rule ${variant} (${matched})` : 'default rule'}, scope /${scopeBits}`)),
    ),
  );

const answered = ({ node, endpoint, header, error, client, clientView }) => [
  node,
  error
    ? div({}, badge('bad', 'no answer'), ' ', error.message)
    : clientView
      ? forClient(client, clientView)
      : endpoint?.recordSets
        ? records(endpoint.recordSets)
        : 'no records of its own',
  endpoint ? generationLink(endpoint.generation) : '',
  header ? header.revision : '',
];

const RULE_SOURCES = { SOURCE_ALWAYS: 'always on', SOURCE_ZONE: 'set for the zone', SOURCE_ENDPOINT: 'set here' };

const frozen = ({ endpoint, zone, onlyPlans, frozenBy, frozenAt, reason }) =>
  p(
    { class: 'problem frozen' },
    `Frozen ${onlyPlans ? 'against plans ' : endpoint ? '' : zone ? 'with its zone ' : 'with the whole store '}by ${frozenBy}: ${reason}. Since `,
    when(frozenAt),
    onlyPlans ? ' no plan changes this name. The freeze does not stop failover.' : ' this name neither changes nor fails over.',
  );

function buttons({ name, rules: { guards, freezes }, explained, set }) {
  const own = freezes.find(freeze => freeze.endpoint);
  return div(
    { class: 'actions' },
    own && actionButton({ unfreeze: { endpoints: [name] } }, set),
    (!own || own.onlyPlans) && actionButton({ freeze: { endpoints: [name] } }, set),
    isHeldAgainstPlans(explained) && actionButton({ giveBack: { names: [name] } }, set),
    guards.length > 0 && offer('Grant an override …', () => override(name, guards), set),
  );
}

const ownRecords = ({ own, ownError, rules, set }) =>
  part(
    'Records',
    loaded(own, ownError, ({ entries, changeable: [name] }) => [
      recordTable(own, { empty: 'The name has no records of its own.' }, set),
      name &&
        div(
          { class: 'actions below' },
          rules?.zone && offer('Add a record …', () => addStep(rules.zone, name.split('@')[0]), set, { 'aria-keyshortcuts': 'a' }),
          entries.length > 0 && name !== rules?.zone && offer('Delete the name …', () => deleteStep([{ name }]), set),
        ),
    ]),
  );

function viewOne(data, user) {
  const { name, rules, rulesError, answers, answersError, explained, explainedError, explain, set, load } = data;
  return div(
    {},
    div({ class: 'headline' }, h1({}, readable(name)), rules && user.mayChange && buttons(data)),
    rules?.zone && p({}, a({ href: zoneAddress(rules.zone, { name: name.split('@')[0] }) }, `Its records in the zone ${rules.zone}`)),
    outcome(data),
    rules?.freezes.map(frozen),
    explanation(explained, explainedError, explain),
    ownRecords(data),
    part(
      'Answers now',
      loaded(answers, answersError, () => grid('Answers', ['node', 'records', 'generation', 'revision'], answers.map(answered))),
    ),
    editList(data, user),
    historyList(data),
    part(
      'Guards',
      loaded(rules, rulesError, ({ guards }) =>
        grid(
          'Guards',
          ['rule', 'limit', 'source'],
          guards.map(guard => [guard.rule, guard.limit, RULE_SOURCES[guard.source]]),
          'None',
        ),
      ),
    ),
    confirmation(data, set, load),
  );
}
