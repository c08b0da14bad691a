// Nodes, alarms, drift, DNS load, and what happened in the last hour.
import { LOCAL, all, call } from './api.js';
import { follow } from './audit.js';
import { conditionCounts } from './conditions.js';
import { drained, readDrains } from './drains.js';
import { readRollOuts, rollOuts } from './rollouts.js';
import { summary } from './drift.js';
import { badge, cut, duration, endpointLink, grid, loaded, part, planLink, plot, subjects, tags, when } from './parts.js';
const { div, h1, li, p, ul } = tags;

const EVERY = 2000;
const SAMPLES = 60;
const HOUR = 3600 * 1000;
const SHOWN = 30;
const FREEZES_SHOWN = 100;

// Commands after which every answer and rule is the same.
const WITHOUT_CHANGE = /^(OpenPlan|StageRecordSets|SealPlan|ClaimEnactment|ReportBackends|ForgetPlanner|ReportEnactment|CleanUp|AbandonPlan)$/;

const total = status => (status.dnsReplies || []).reduce((sum, replies) => sum + Number(replies.count), 0);

// Replies per second between two samples, in total and by response code.
function rates(before, after) {
  const seconds = (after.at - before.at) / 1000;
  const earlier = Object.fromEntries((before.status.dnsReplies || []).map(({ rcode, count }) => [rcode, Number(count)]));
  const codes = (after.status.dnsReplies || [])
    .map(({ rcode, count }) => [rcode, Math.max(0, (Number(count) - (earlier[rcode] || 0)) / seconds)])
    .filter(([, rate]) => rate > 0);
  return { all: Math.max(0, (total(after.status) - total(before.status)) / seconds), codes };
}

async function sample(nodes, own) {
  const status = await call('ClusterService/Status', { withDrift: true });
  const ids = (status.members || []).map(member => member.nodeId);
  const found = await Promise.all(ids.map(async id => {
    const last = nodes[id] || { rates: [] };
    try {
      const now = { at: Date.now(), status: id === status.nodeId ? status : await call('ClusterService/Status', {}, id) };
      const rate = last.status && rates(last, now);
      return [id, { ...now, codes: rate ? rate.codes : [], rates: [...last.rates, ...(rate ? [rate.all] : [])].slice(-SAMPLES) }];
    } catch (error) {
      return [id, { error, rates: last.rates }];
    }
  }));
  own(status);
  return Object.fromEntries(found);
}

// The newest sealed plans with endpoints where an older plan is live. `settled` collects the generations of plans without such
// endpoints. They need no second check, because live generations never decrease.
async function waiting(settled) {
  const { entries } = await all('PlanService/ListPlans', { states: ['PLAN_STATE_SEALED'], read: LOCAL }, 'plans');
  const unchecked = entries.filter(({ generation }) => !settled.has(generation));
  const plans = [];
  while (unchecked.length > 0 && plans.length < SHOWN) {
    const checked = await Promise.all(unchecked.splice(0, SHOWN - plans.length)
      .map(({ generation }) => call('PlanService/GetPlan', { generation, read: LOCAL })));
    checked.forEach(found => (found.waitingEndpointCount ? plans.push(found) : settled.add(found.plan.generation)));
  }
  return { plans, unchecked: unchecked.length };
}

export function start(_, set) {
  const settled = new Set();
  let nodes = {};
  const readNodes = async () => {
    nodes = await sample(nodes, status => set({ status }));
    return nodes;
  };
  // Each part is read by itself, so that a slow or failing read does not hold up the others.
  const stops = [
    poll(readNodes, (found, error) => set({ nodes: found, error })),
    poll(() => waiting(settled), (waitingPlans, plansError) => set({ waitingPlans, plansError })),
    poll(() => all('FreezeService/ListFreezes', { read: LOCAL }, 'freezes', FREEZES_SHOWN), (freezes, freezesError) => set({ freezes, freezesError })),
    poll(readRollOuts, (staged, stagedError) => set({ staged, stagedError })),
    poll(readDrains, (drains, drainsError) => set({ drains, drainsError })),
    poll(() => all('TargetService/ListTargets', { read: LOCAL }, 'targets'), (targets, targetsError) => set({ targets, targetsError })),
    follow({ since: new Date(Date.now() - HOUR).toISOString() },
      (entries, incomplete) => set({ entries, incomplete, auditError: null }), auditError => set({ auditError })),
  ];
  return () => stops.forEach(stop => stop());
}

// Calls `read` again and again until the returned function is called. `done` gets each result, or the error as second argument.
function poll(read, done) {
  let busy = false;
  const once = async () => {
    if (!busy && !document.hidden) {
      busy = true;
      const [result, error] = await read().then(found => [found], failure => [undefined, failure]);
      busy = false;
      done(result, error);
    }
  };
  once();
  const timer = setInterval(once, EVERY);
  return () => clearInterval(timer);
}

function row([id, { status, error, codes, rates: last }], newest) {
  if (error) {
    return [id, badge('bad', 'no answer'), '', '', '', error.message];
  }
  const lag = Math.max(0, newest - Number(status.appliedIndex || 0));
  const role = (status.role || '').replace('ROLE_', '').toLowerCase();
  return [
    id,
    badge(role === 'leader' ? 'good' : role === 'candidate' ? 'bad' : '', role),
    lag === 0 ? 'none' : `${lag} entries`,
    div({}, plot(`DNS queries per second of ${id}`, last), ` ${Math.round(last.at(-1) || 0)} /s`),
    codes.map(([code, rate]) => `${code} ${Math.round(rate * 10) / 10}`).join(', ') || '–',
    `${status.version}, up ${duration(parseFloat(status.uptime))}`,
  ];
}

export function warnings(nodes) {
  const reachable = Object.values(nodes).filter(node => node.status).map(node => node.status);
  const alarms = new Map();
  for (const status of reachable) {
    (status.alarms || []).forEach(alarm => alarms.set(alarm.message, alarm.message));
    [status.clockWarning, status.heapWarning].filter(Boolean)
      .forEach(warning => alarms.set(status.nodeId + warning, `${status.nodeId}: ${warning}`));
  }
  return [...alarms.values()];
}

const audited = (entry, last) => [when(entry.at), entry.command, subjects(entry.subjects), entry.caller, last];

const frozen = freeze => [
  freeze.store ? 'the whole store' : freeze.zone ? `zone ${freeze.zone}` : endpointLink(freeze.endpoint),
  freeze.frozenBy, freeze.reason, when(freeze.frozenAt),
];

const late = target => (target.claims || []).filter(claim => claim.expired)
  .map(claim => [target.name, `plan ${claim.generation}`, claim.claimedBy, when(claim.claimedAt)]);

const waitingPlan = ({ plan, waitingEndpointCount }) => [
  planLink(plan.generation), when(plan.sealedAt), `${waitingEndpointCount} of ${plan.endpointCount}`, plan.author, plan.reason,
];

const isChange = entry => !entry.unchanged && !WITHOUT_CHANGE.test(entry.command);

// The entries of the last hour that `isWanted` selects, newest first. `last` gives the cell in the column `heading`.
const recent = ({ entries, incomplete, auditError }, caption, isWanted, heading, last) => loaded(entries, auditError, () => {
  const inHour = entry => Date.now() - new Date(entry.at) < HOUR;
  const found = entries.filter(entry => inHour(entry) && isWanted(entry)).reverse();
  return [
    grid(caption, ['when', 'command', 'subject', 'caller', heading], found.slice(0, SHOWN).map(entry => audited(entry, last(entry))), 'Nothing'),
    cut(found.length > SHOWN, `The newest ${SHOWN} of ${found.length} are shown. 'holdfast audit --since 1h' lists all.`),
    cut(incomplete && entries.every(inHour), "The audit log does not reach back a whole hour. To keep all entries, collect them with 'holdfast audit --follow'."),
  ];
});

function nodeTable(nodes) {
  const newest = Math.max(0, ...Object.values(nodes).map(node => Number((node.status || {}).commitIndex || 0)));
  return grid('Nodes', ['node', 'role', 'lag', 'DNS queries', 'answers per second', 'version'],
    Object.entries(nodes).map(entry => row(entry, newest)), 'None');
}

export function view(data) {
  const { status, nodes, freezes, waitingPlans, targets, error, freezesError, plansError, targetsError } = data;
  const alarms = warnings(nodes || {});
  return div({},
    h1({}, 'Overview'),
    status && !error && p({}, `Zones: ${status.zoneCount || 0}, endpoints: ${(status.endpointCount || 0) - (status.deletedNameCount || 0)}, revision: ${status.revision || 0}`),
    alarms.length > 0 && div({ class: 'problem', role: 'alert' }, ul({}, alarms.map(alarm => li({}, alarm)))),
    part('Nodes', loaded(nodes, error, nodeTable)),
    status && !error && conditionCounts(status.drift || {}),
    part('Drift', loaded(status, error, () => summary(status.drift || {}))),
    // Of an accepted command, a part can be refused.
    part('Refused in the last hour', recent(data, 'Refused', entry => entry.refusals, 'rule', entry => entry.refusals.join('; '))),
    part('Frozen', loaded(freezes, freezesError, ({ entries, more }) => [
      grid('Frozen', ['what', 'by', 'reason', 'when'], entries.map(frozen), 'Nothing'),
      cut(more, `The first ${entries.length} freezes are shown. 'holdfast freezes' lists all.`),
    ])),
    drained(data.drains, data.drainsError),
    rollOuts(data.staged, data.stagedError),
    part('Waiting plans', loaded(waitingPlans, plansError, ({ plans, unchecked }) => [
      grid('Waiting plans', ['plan', 'sealed', 'endpoints to go', 'author', 'reason'], plans.map(waitingPlan), 'None'),
      cut(unchecked, `The newest ${SHOWN} are shown. Older sealed plans that may wait too: ${unchecked}. 'holdfast plan list --state sealed' lists them.`),
    ])),
    part('Late enactors', loaded(targets, targetsError, ({ entries }) =>
      grid('Late enactors', ['target', 'plan', 'enactor', 'claimed'], entries.flatMap(late), 'None'))),
    part('Changed in the last hour', recent(data, 'Changed', isChange, 'reason', entry => (entry.causes ? entry.result : entry.reason))));
}
