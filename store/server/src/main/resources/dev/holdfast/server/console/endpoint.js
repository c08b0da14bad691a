// One endpoint: what each node answers, who made it so, its history, guards and freezes. Without a name: a search.
import { LOCAL, all, call, findPlan, stream } from './api.js';
import { explanation } from './conditions.js';
import { confirmation, offer, outcome } from './dialog.js';
import { freeze, override, rollBack, unfreeze } from './changes.js';
import { badge, cut, difference, endpointLink, generationLink, grid, loaded, part, planLink, planReason, problem, records, tags, when } from './parts.js';
const { button, div, form, h1, input, label, p } = tags;

const SHOWN = 50;

export function start(name, set) {
  return name ? startOne(name, set) : startSearch(set);
}

function startSearch(set) {
  let latest = 0;
  const search = async text => {
    const own = ++latest;
    try {
      const found = await all('RecordSetService/ListRecordSets', { selection: { namePart: text }, read: LOCAL }, 'endpoints', SHOWN);
      if (own === latest) {
        set({ found, error: null });
      }
    } catch (error) {
      if (own === latest) {
        set({ error });
      }
    }
  };
  // A store may have a million names: a search begins when the user pauses.
  let pause;
  const searchSoon = text => {
    clearTimeout(pause);
    pause = setTimeout(() => search(text), 200);
  };
  set({ searchSoon });
  search('');
  return () => clearTimeout(pause);
}

function startOne(name, set) {
  set({ name });
  let client = '';
  const load = async () => {
    try {
      const status = await call('ClusterService/Status');
      const [contents, conditions, guards, freezes, answers] = await Promise.all([
        historyOf(name),
        call('ConditionService/ListConditions', { names: [name], read: LOCAL }),
        call('GuardService/GetGuards', { name, read: LOCAL }),
        call('FreezeService/ListFreezes', { holding: name, read: LOCAL }),
        Promise.all((status.members || []).map(member => answer(name, client, member.nodeId, status.nodeId))),
      ]);
      set({ contents, condition: conditions.names?.[0], guards: guards.guards || [], freezes: freezes.freezes || [], answers, error: null });
    } catch (error) {
      set({ error });
    }
  };
  const showClient = address => {
    client = address;
    load();
  };
  set({ set, load, showClient });
  // The first message of a watch is a bookmark, so this also loads the page.
  const timer = setInterval(load, 5000);
  const stop = stream('RecordSetService/WatchRecordSets', () => ({ selection: { names: [name] }, read: LOCAL }),
    message => (message.endpoints || []).length > 0 && load(), () => {});
  load();
  return () => {
    clearInterval(timer);
    stop();
  };
}

// The live and earlier contents of an endpoint, each with the plan that brought it if there is one. A plan that was older than a
// fail-over went live under a new generation, and only the fence has its number.
async function historyOf(name) {
  const { entries } = await all('RecordSetService/GetHistory', { name, read: LOCAL }, 'contents');
  return Promise.all(entries.map(async content => ({ ...content, plan: await findPlan(!content.cause && content.fence || content.generation) })));
}

async function answer(name, client, node, own) {
  try {
    const { endpoints = [], header, clientView } = await call('RecordSetService/GetRecordSets', { names: [name], client, read: LOCAL }, node === own ? '' : node);
    return { node, endpoint: endpoints[0], header, client, clientView };
  } catch (error) {
    return { node, error, client };
  }
}

export const view = (data, user) => (data.name ? viewOne(data, user) : viewSearch(data));

const viewSearch = ({ searchSoon, found, error }) => div({},
  h1({}, 'Endpoints'),
  form({ role: 'search', onSubmit: event => event.preventDefault() },
    label({}, 'Part of the name ', input({ type: 'search', onInput: event => searchSoon(event.target.value) }))),
  loaded(found, error, ({ entries, more }) => [
    grid('Endpoints', ['name', 'records', 'generation', 'live since'], entries.map(endpoint => [
      endpointLink(endpoint.name), records(endpoint.recordSets), generationLink(endpoint.generation), when(endpoint.enactedAt),
    ]), 'No endpoint'),
    cut(more, `The first ${SHOWN} are shown. Type more of the name to see others, or list all with 'holdfast records list'.`),
  ]));

// What one client gets from a node, and by which rule.
const forClient = (client, { place, hasPlaces, answers = [] }) => div({},
  div({ class: 'quiet' }, `${client}: ${place || (hasPlaces ? 'unknown place' : 'the node has no table of places')}`),
  answers.map(({ recordSet, variant, matched, scopeBits }) => div({},
    records([recordSet]),
    scopeBits && div({ class: 'quiet' }, `${variant ? `rule ${variant} (${matched})` : 'catch-all'}, scope /${scopeBits}`))));

const clientForm = showClient => form({
  onSubmit: event => {
    event.preventDefault();
    showClient(event.target.elements.client.value.trim());
  },
}, label({}, 'Address or subnet of a client ', input({ name: 'client' })), button({}, 'Show its answer'));

const answered = ({ node, endpoint, header, error, client, clientView }) => [
  node,
  error ? div({}, badge('bad', 'no answer'), ' ', error.message)
    : clientView ? forClient(client, clientView) : records((endpoint || {}).recordSets),
  endpoint ? generationLink(endpoint.generation) : '',
  header ? header.revision : '',
];

// The store records who made the change and why. If a plan brought the change, that is the enactor, whose reason only names
// the plan, so the plan's own author and reason come first. A plan that was opened after the change has only restated the
// records, and its reason does not explain them.
function origin({ plan, author, reason, enactedAt }) {
  if (!plan || Date.parse(plan.openedAt) > Date.parse(enactedAt)) {
    return [author, reason];
  }
  const enactment = text => div({ class: 'quiet' }, text);
  return [
    div({}, plan.author, author !== plan.author && enactment(`enacted by ${author}`)),
    div({}, planReason(plan), reason && reason !== plan.reason && enactment(`enacted with the reason: ${reason}`)),
  ];
}

const RULE_SOURCES = { SOURCE_ALWAYS: 'always on', SOURCE_ZONE: 'set for the zone', SOURCE_ENDPOINT: 'set here' };

function viewOne(data, user) {
  const { name, contents, guards = [], freezes = [], answers = [], error, condition, set, load, showClient } = data;
  const hasVariants = answers.some(({ endpoint }) => ((endpoint || {}).recordSets || []).some(one => one.variants));
  const own = freezes.find(held => held.endpoint);
  const offered = (text, action) => user.mayChange && offer(text, action, set);
  const inForce = guards.filter(guard => RULE_SOURCES[guard.source]);
  if (!contents) {
    return div({}, h1({}, name), problem(error) || p({ class: 'quiet' }, 'Loading'));
  }
  return div({},
    h1({}, name),
    problem(error),
    outcome(data),
    freezes.map(freeze => p({ class: 'problem' },
      `Frozen ${freeze.endpoint ? '' : freeze.zone ? 'with its zone ' : 'with the whole store '}by ${freeze.frozenBy}: ${freeze.reason}`)),
    div({ class: 'actions' },
      own ? offered('Unfreeze …', () => unfreeze(name, own)) : offered('Freeze …', () => freeze(name, contents[0])),
      inForce.length > 0 && offered('Grant an override …', () => override(name, inForce))),
    part('Why this answer', explanation(contents[0], condition)),
    part('Answers now', grid('Answers', ['node', 'records', 'generation', 'revision'], answers.map(answered), 'Loading'),
      (hasVariants || answers.some(one => one.client)) && clientForm(showClient)),
    part('History', grid('History', ['generation', 'when', 'by', 'reason', 'change', 'restore'], contents.map((content, i) => [
      content.plan ? planLink(content.plan.generation) : `generation ${content.generation}`, when(content.enactedAt), ...origin(content),
      difference(contents[i + 1], content),
      i > 0 && offered('Roll back …', () => rollBack(name, contents[0], content)),
    ]), 'Nothing')),
    part('Guards', grid('Guards', ['rule', 'limit', 'source'],
      inForce.map(guard => [guard.rule, guard.limit, RULE_SOURCES[guard.source]]), 'None')),
    confirmation(data, set, load));
}
