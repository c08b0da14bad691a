// Nodes, alarms, drift, DNS load, and what happened in the last hour.
import { LOCAL, all, call } from './api.js';
import { follow } from './audit.js';
import { summary } from './drift.js';
import { badge, duration, endpointLink, grid, part, planLink, plot, problem, subjects, tags, when } from './parts.js';
const { div, h1, li, p, ul } = tags;

const EVERY = 2000;
const SAMPLES = 60;
const HOUR = 3600 * 1000;
const SHOWN = 30;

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

// Sealed plans with endpoints where an older plan is live. `settled` gets those without: live generations never decrease.
async function waiting(settled) {
  const { plans = [] } = await call('PlanService/ListPlans', { states: ['PLAN_STATE_SEALED'], page: { pageSize: SHOWN }, read: LOCAL });
  const found = await Promise.all(plans.filter(({ generation }) => !settled.has(generation))
    .map(({ generation }) => call('PlanService/GetPlan', { generation, read: LOCAL })));
  found.filter(({ waitingEndpointCount }) => !waitingEndpointCount).forEach(({ plan }) => settled.add(plan.generation));
  return found.filter(({ waitingEndpointCount }) => waitingEndpointCount);
}

export function start(_, set) {
  const settled = new Set();
  let nodes = {};
  let busy = false;
  const look = async () => {
    if (busy || document.hidden) {
      return;
    }
    busy = true;
    try {
      nodes = await sample(nodes, status => set({ status }));
      set({ nodes, error: null });
      const [waitingPlans, freezes, targets] = await Promise.all([
        waiting(settled),
        all('FreezeService/ListFreezes', { read: LOCAL }, 'freezes', 100),
        all('TargetService/ListTargets', { read: LOCAL }, 'targets', 64),
      ]);
      set({ waitingPlans, freezes, targets });
    } catch (error) {
      set({ error });
    } finally {
      busy = false;
    }
  };
  look();
  const timer = setInterval(look, EVERY);
  const since = new Date(Date.now() - HOUR).toISOString();
  const stop = follow({ since }, entries => set({ entries, auditError: null }), auditError => set({ auditError }));
  return () => {
    clearInterval(timer);
    stop();
  };
}

function row([id, { status, error, codes, rates: last }], newest) {
  if (error) {
    return [id, badge('bad', 'no answer'), '', '', '', ''];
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

export function view({ status, nodes = {}, entries = [], freezes = [], waitingPlans = [], targets = [], error, auditError }) {
  const newest = Math.max(0, ...Object.values(nodes).map(node => Number((node.status || {}).commitIndex || 0)));
  const alarms = warnings(nodes);
  const isChange = entry => !entry.unchanged && !WITHOUT_CHANGE.test(entry.command);
  const recent = entries.filter(entry => Date.now() - new Date(entry.at) < HOUR).reverse();
  // Of an accepted command, a part can be refused.
  const refused = recent.filter(entry => entry.refusals);
  return div({},
    h1({}, 'Overview'),
    problem(error),
    status && p({}, `Zones: ${status.zoneCount || 0}, endpoints: ${status.endpointCount || 0}, revision: ${status.revision || 0}`),
    alarms.length > 0 && div({ class: 'problem', role: 'alert' }, ul({}, alarms.map(alarm => li({}, alarm)))),
    part('Nodes', grid('Nodes', ['node', 'role', 'lag', 'DNS queries', 'answers per second', 'version'],
      Object.entries(nodes).map(entry => row(entry, newest)), 'Loading')),
    status && part('Drift', summary(status.drift || {})),
    part('Refused in the last hour', grid('Refused', ['when', 'command', 'subject', 'caller', 'rule'],
      refused.slice(0, SHOWN).map(entry => audited(entry, entry.refusals.join('; '))), 'Nothing')),
    part('Frozen', grid('Frozen', ['what', 'by', 'reason', 'when'], freezes.map(frozen), 'Nothing')),
    part('Waiting plans', grid('Waiting plans', ['plan', 'sealed', 'endpoints to go', 'author', 'reason'], waitingPlans.map(waitingPlan), 'None')),
    part('Late enactors', grid('Late enactors', ['target', 'plan', 'enactor', 'claimed'], targets.flatMap(late), 'None')),
    part('Changed in the last hour', problem(auditError), grid('Changed', ['when', 'command', 'subject', 'caller', 'reason'],
      recent.filter(isChange).slice(0, SHOWN).map(entry => audited(entry, entry.reason)), 'Nothing')));
}
