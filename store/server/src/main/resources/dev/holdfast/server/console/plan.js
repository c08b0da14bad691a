// Plans: all of them, or what one has changed and would still change.

import { actionButtons } from './actions.js';
import { command } from './advice.js';
import { all, call, change, LOCAL, stream, unlessMissing } from './api.js';
import { confirmation, outcome } from './dialog.js';
import { changedNames, changedRecords, followJournal, journalTable, otherChanges, shownChanges } from './journal.js';
import {
  badge,
  counted,
  cut,
  difference,
  diffResult,
  endpointLink,
  grid,
  loaded,
  part,
  planLink,
  planReason,
  problem,
  rejection,
  tags,
  when,
} from './parts.js';
import { poll } from './polling.js';
import { followMadeLive, timeline } from './timeline.js';

const { button, div, h1, li, p, strong, ul } = tags;

const SHOWN = 50;
const DRAWN = 20;
const EVERY = 5000;
const TOGETHER = 'ENACT_MODE_ATOMIC';
const EACH = 'ENACT_MODE_INDEPENDENT';

// For a plan that neither waits nor is live.
const STATES = { PLAN_STATE_OPEN: 'open', PLAN_STATE_SEALED: 'overtaken, nothing left to do', PLAN_STATE_CLEANED: 'cleaned up' };

export const start = (generation, set) => (generation ? startOne(generation, set) : startAll(set));

// A poll that also reads soon after each event of a plan.
function keepLoaded(read, done, generation) {
  const { refresh, stop } = poll(read, done, EVERY);
  let waiting = false;
  const soon = () => {
    if (!waiting) {
      waiting = true;
      setTimeout(() => {
        waiting = false;
        refresh();
      }, 500);
    }
  };
  const stopWatch = stream('PlanService/WatchPlans', () => ({ generation, read: LOCAL }), soon, soon);
  return {
    refresh,
    stop() {
      stop();
      stopWatch();
    },
  };
}

async function readAll() {
  const [{ entries: plans, more }, { entries: targets }, { waitingPlans }] = await Promise.all([
    all('PlanService/ListPlans', { read: LOCAL }, 'plans', SHOWN),
    all('TargetService/ListTargets', { read: LOCAL }, 'targets'),
    call('OverviewService/GetOverview'),
  ]);
  const live = await Promise.all(
    plans.map(async ({ generation, state }) =>
      state === 'PLAN_STATE_SEALED' ? (await call('PlanService/GetPlan', { generation, read: LOCAL })).liveEndpointCount : 0,
    ),
  );
  return { plans: plans.map((plan, i) => ({ ...plan, live: Number(live[i] || 0) })), more, targets, waitingPlans };
}

function startAll(set) {
  const stopAudit = followMadeLive(
    enacted => set({ enacted, auditError: null }),
    auditError => set({ auditError }),
  );
  const plans = keepLoaded(readAll, (found, error) => set({ ...found, error }));
  return () => {
    stopAudit();
    plans.stop();
  };
}

// Judges the plan as it would be enacted: all names together, or each one on its own if some are refused.
async function review(generation) {
  const diff = async mode => ({
    mode,
    ...(await call('PlanService/DiffPlan', { generation, changesOnly: true, mode, page: { pageSize: SHOWN }, read: LOCAL })),
  });
  const together = await diff(TOGETHER);
  const isRefused = Number(together.wouldRefuseCount || 0) > 0 || (together.changeRefusals || []).length > 0;
  return isRefused ? diff(EACH) : together;
}

async function readOne(generation) {
  const [found, { waitingPlans }] = await Promise.all([
    unlessMissing(call('PlanService/GetPlan', { generation, read: LOCAL })),
    call('OverviewService/GetOverview'),
  ]);
  const reviewed =
    found?.plan.state === 'PLAN_STATE_SEALED' &&
    (await review(generation).then(
      diff => ({ diff }),
      diffError => ({ diffError }),
    ));
  return { found, waitingPlans, ...reviewed };
}

function startOne(generation, set) {
  let changes;
  const plan = keepLoaded(
    () => readOne(generation),
    (read, error) => {
      set({ read, error });
      if (read) {
        // The plan's lifetime limits the search, and leaves out gaps that cannot concern the plan.
        const { openedAt: since, cleanedAt: until } = read.found?.plan || {};
        changes ||= followJournal({ plan: generation, changesOnly: true, since, until }, (journal, journalError) => set({ journal, journalError }));
      }
    },
    generation,
  );
  set({ generation, set, load: plan.refresh });
  return () => {
    plan.stop();
    changes?.stop();
  };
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
const enactors = (generation, targets) =>
  targets
    .flatMap(({ name, claims = [], heldGenerations = [] }) => [
      ...claims.filter(claim => claim.generation === generation && !claim.expired).map(() => `${name}: at work`),
      ...heldGenerations.filter(held => held.generation === generation).map(held => `${name}: ${counted(held.endpointCount, 'name')}`),
    ])
    .join(', ');

// What caused a plan: a planner's files, its health checks, or a person or another program.
const source = plan => (plan.source || '').replace('PLAN_SOURCE_', '').toLowerCase() + (plan.files ? ` (${plan.files.source})` : '');

const viewAll = ({ plans, more, targets, waitingPlans, enacted = {}, error, auditError }) =>
  div(
    {},
    h1({}, 'Plans'),
    loaded(plans, error, () => [
      plans.length > 0 &&
        part(
          'Timeline',
          problem(auditError && { message: `The audit log cannot be read, so the times at which plans went live are missing: ${auditError.message}` }),
          timeline(plans.slice(0, DRAWN), enacted),
          cut(plans.length > DRAWN, `The newest ${DRAWN} plans are drawn. The table below has more.`),
        ),
      grid(
        'Plans',
        ['plan', 'state', 'live at', 'external providers', 'source', 'author', 'reason', 'opened'],
        plans.map(plan => [
          planLink(plan.generation),
          stateOf(plan, waitingPlans),
          share(plan.live, plan.endpointCount),
          enactors(plan.generation, targets),
          source(plan),
          plan.author,
          planReason(plan),
          when(plan.openedAt),
        ]),
        'No plan',
      ),
      cut(more, `The newest ${SHOWN} plans are shown. 'holdfast plan list --limit N' lists more.`),
    ]),
  );

// The store does not know the names of a cleaned plan.
const share = (live, count) => (count ? badge('', `${live} of ${counted(count, 'name')}`) : '–');

const enact = (generation, diff) => ({
  title: 'Enact',
  warnings: diff.header.recordWarnings?.map(({ text }) => text),
  preview: p(
    {},
    `Plan ${generation} goes live at ${counted(diff.wouldEnactCount, 'name')}`,
    diff.wouldRefuseCount ? `, and is refused at ${diff.wouldRefuseCount}` : '',
    '. If one of them changes first, nothing is enacted.',
  ),
  run: reason => change('PlanService/EnactPlan', { generation, allEndpoints: true, mode: diff.mode, reviewedDigest: diff.reviewDigest }, reason),
});

function changeRows(entry) {
  const shown = shownChanges(entry, SHOWN);
  return [...shown.map(one => [when(entry.at), changedNames(one), changedRecords(one)]), otherChanges(entry, shown)].filter(Boolean);
}

function viewOne(data, user) {
  const { generation, read, error, journal, journalError, set, load } = data;
  const { found, waitingPlans, diff, diffError } = read || {};
  const plan = found?.plan;
  const against = diff?.changeRefusals || [];
  return div(
    {},
    h1({}, `Plan ${generation}`),
    loaded(read, error, () => !plan && p({}, 'The store does not have this plan. It forgets old plans, whose changes stay in the audit log.')),
    plan &&
      p(
        {},
        stateOf({ ...plan, live: Number(found.liveEndpointCount || 0) }, waitingPlans),
        `. By ${plan.author}, `,
        when(plan.openedAt),
        `: ${planReason(plan) || 'no reason given'}`,
      ),
    plan?.endpointCount && p({}, 'Live at ', share(found.liveEndpointCount || 0, plan.endpointCount)),
    outcome(data),
    plan && user.mayChange && actionButtons([{ rollBack: { allOfPlan: generation, leaveUnfrozen: true } }], set),
    read &&
      part(
        'What it changed',
        journalTable(journal, journalError, 'Changes of the plan', ['when', 'names', 'change'], changeRows, 'This plan has changed no name.'),
      ),
    problem(diffError),
    diff &&
      part(
        'Difference to what is live',
        p(
          {},
          `${counted(diff.wouldEnactCount || 0, 'name')} would change. The plan is already live at ${diff.alreadyLiveCount || 0}, and would be refused at ${diff.wouldRefuseCount || 0}.`,
        ),
        against.length > 0 &&
          div(
            { class: 'problem' },
            ul(
              {},
              against.map(refusal => li({}, refusal.message)),
            ),
          ),
        user.mayChange &&
          against.length === 0 &&
          Number(diff.wouldEnactCount) > 0 &&
          button({ class: 'go', onClick: () => set({ action: enact(generation, diff) }) }, 'Enact …'),
        grid(
          'Difference',
          ['name', 'change', 'result'],
          (diff.endpoints || []).map(endpoint => [
            endpointLink(endpoint.name),
            difference(endpoint.live, endpoint.planned),
            [diffResult(endpoint), rejection(endpoint)],
          ]),
          'None',
        ),
        cut(diff.nextPageToken, `Only the first names are shown. '${command`holdfast plan diff ${generation}`}' lists all.`),
      ),
    confirmation(data, set, load),
  );
}
