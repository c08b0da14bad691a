// Plans: all of them, or the difference of one to what is live.
import { LOCAL, all, call, change, stream } from './api.js';
import { follow } from './audit.js';
import { actionButtons } from './actions.js';
import { confirmation, outcome } from './dialog.js';
import { badge, counted, cut, difference, endpointLink, grid, loaded, part, planLink, planReason, problem, tags, verdict, when } from './parts.js';
import { madeLive, timeline } from './timeline.js';
const { button, div, h1, li, p, strong, ul } = tags;

const SHOWN = 50;
const DRAWN = 20;
const TOGETHER = 'ENACT_MODE_ATOMIC';
const EACH = 'ENACT_MODE_INDEPENDENT';

// For a plan that neither waits nor is live.
const STATES = { PLAN_STATE_OPEN: 'open', PLAN_STATE_SEALED: 'overtaken, nothing left to do', PLAN_STATE_CLEANED: 'cleaned up' };

export const start = (generation, set) => (generation ? startOne(generation, set) : startAll(set));

// Loads now, after each event of a plan, and at the latest after 10 seconds.
function keepLoaded(load, generation) {
  let waiting = false;
  const soon = () => {
    if (!waiting) {
      waiting = true;
      setTimeout(() => { waiting = false; load(); }, 500);
    }
  };
  load();
  return stream('PlanService/WatchPlans', () => ({ generation, read: LOCAL }), soon, soon);
}

function startAll(set) {
  const stopAudit = follow({}, entries => set({ enacted: madeLive(entries), auditError: null }), auditError => set({ auditError }));
  const stopPlans = keepLoaded(async () => {
    try {
      const [{ entries: plans, more }, { entries: targets }, { waitingPlans }] = await Promise.all([
        all('PlanService/ListPlans', { read: LOCAL }, 'plans', SHOWN),
        all('TargetService/ListTargets', { read: LOCAL }, 'targets'),
        call('OverviewService/GetOverview'),
      ]);
      const live = await Promise.all(plans.map(async ({ generation, state }) =>
        (state === 'PLAN_STATE_SEALED' ? (await call('PlanService/GetPlan', { generation, read: LOCAL })).liveEndpointCount : 0)));
      set({ plans: plans.map((plan, i) => ({ ...plan, live: Number(live[i] || 0) })), more, targets, waitingPlans, error: null });
    } catch (error) {
      set({ error });
    }
  });
  return () => {
    stopAudit();
    stopPlans();
  };
}

// Judges the plan as it would be enacted: all endpoints together, or each one on its own if some are refused.
async function review(generation) {
  const diff = async mode => ({
    mode, ...await call('PlanService/DiffPlan', { generation, changesOnly: true, mode, page: { pageSize: SHOWN }, read: LOCAL }),
  });
  const together = await diff(TOGETHER);
  const isRefused = Number(together.wouldRefuseCount || 0) > 0 || (together.changeRefusals || []).length > 0;
  return isRefused ? diff(EACH) : together;
}

function startOne(generation, set) {
  const load = async () => {
    try {
      const [found, { waitingPlans }] = await Promise.all([call('PlanService/GetPlan', { generation, read: LOCAL }), call('OverviewService/GetOverview')]);
      set({ found, waitingPlans, error: null });
      set({ diff: found.plan.state === 'PLAN_STATE_SEALED' && await review(generation) });
    } catch (error) {
      set({ error });
    }
  };
  set({ generation, set, load });
  return keepLoaded(load, generation);
}

export const view = (data, user) => (data.generation ? viewOne(data, user) : viewAll(data));

function stateOf({ generation, state, live }, waitingPlans = []) {
  const waiting = waitingPlans.find(plan => plan.generation === generation);
  if (waiting) {
    return strong({}, `${waiting.state} at ${counted(waiting.nameCount, 'name')}`);
  }
  return live > 0 ? badge('good', 'live') : badge('', STATES[state]);
}

// How far each target is: an enactor that is at work has claimed the plan.
const enactors = (generation, targets) => targets.flatMap(({ name, claims = [], heldGenerations = [] }) => [
  ...claims.filter(claim => claim.generation === generation && !claim.expired).map(() => `${name}: at work`),
  ...heldGenerations.filter(held => held.generation === generation).map(held => `${name}: ${held.endpointCount} endpoints`),
]).join(', ');

// What caused a plan: a planner's files, its health checks, or a person or another program.
const source = plan => (plan.source || '').replace('PLAN_SOURCE_', '').toLowerCase() + (plan.files ? ` (${plan.files.source})` : '');

const viewAll = ({ plans, more, targets, waitingPlans, enacted = {}, error, auditError }) => div({},
  h1({}, 'Plans'),
  loaded(plans, error, () => [
    plans.length > 0 && part('Timeline',
      problem(auditError && { message: `The audit log cannot be read, so the times at which plans went live are missing: ${auditError.message}` }),
      timeline(plans.slice(0, DRAWN), enacted),
      cut(plans.length > DRAWN, `The newest ${DRAWN} plans are drawn. The table below has more.`)),
    grid('Plans', ['plan', 'state', 'live at', 'other targets', 'source', 'author', 'reason', 'opened'], plans.map(plan => [
      planLink(plan.generation), stateOf(plan, waitingPlans), share(plan.live, plan.endpointCount), enactors(plan.generation, targets),
      source(plan), plan.author, planReason(plan), when(plan.openedAt),
    ]), 'No plan'),
    cut(more, `The newest ${SHOWN} plans are shown. 'holdfast plan list --limit N' lists more.`),
  ]));

const share = (live, count = 0) => badge('', `${live} of ${counted(count, 'name')}`);

const enact = (generation, diff) => ({
  title: 'Enact',
  preview: p({}, `${diff.wouldEnactCount} endpoints change to plan ${generation}`,
    diff.wouldRefuseCount ? `, and ${diff.wouldRefuseCount} that are refused stay as they are` : '',
    '. If one of them changes first, nothing is enacted.'),
  run: reason => change('PlanService/EnactPlan', { generation, allEndpoints: true, mode: diff.mode, reviewedDigest: diff.reviewDigest }, reason),
});

function viewOne(data, user) {
  const { generation, found, waitingPlans, diff, error, set, load } = data;
  const plan = (found || {}).plan;
  const against = (diff || {}).changeRefusals || [];
  return div({},
    h1({}, `Plan ${generation}`),
    problem(error),
    plan && p({}, stateOf({ ...plan, live: Number(found.liveEndpointCount || 0) }, waitingPlans), `. By ${plan.author}, `, when(plan.openedAt), `: ${planReason(plan) || 'no reason given'}`),
    plan && p({}, 'Live at ', share(found.liveEndpointCount || 0, plan.endpointCount)),
    outcome(data),
    plan && user.mayChange && actionButtons([{ rollBack: { allOfPlan: generation } }], set),
    diff && part('Difference to what is live',
      p({}, `${diff.wouldEnactCount || 0} endpoints would change, ${diff.alreadyLiveCount || 0} are live already, ${diff.wouldRefuseCount || 0} would stay as they are.`),
      against.length > 0 && div({ class: 'problem' }, ul({}, against.map(refusal => li({}, refusal.message)))),
      user.mayChange && against.length === 0 && Number(diff.wouldEnactCount) > 0
        && button({ class: 'go', onClick: () => set({ action: enact(generation, diff) }) }, 'Enact …'),
      grid('Difference', ['endpoint', 'change', 'verdict'], (diff.endpoints || []).map(endpoint => [
        endpointLink(endpoint.name),
        difference(endpoint.live, endpoint.planned),
        verdict(endpoint),
      ]), 'None'),
      cut(diff.nextPageToken, `Only the first endpoints are shown. 'holdfast plan diff ${generation}' lists all.`)),
    confirmation(data, set, load));
}
