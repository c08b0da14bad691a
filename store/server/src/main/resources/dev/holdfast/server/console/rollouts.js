// The zones that plans change in stages.
import { LOCAL, all } from './api.js';
import { badge, cut, duration, grid, loaded, part, planLink, tags, when } from './parts.js';
const { div } = tags;

const SHOWN = 100;

const VERDICTS = { GATE_VERDICT_PASSED: 'passed', GATE_VERDICT_FAILED: 'failed' };

export const readRollOuts = () => all('RollOutService/ListRollOuts', { read: LOCAL }, 'zones', SHOWN);

function state({ policy, rollout = {}, readAt }) {
  const left = (new Date(rollout.dueAt) - new Date(readAt)) / 1000;
  switch (rollout.phase) {
    case 'ROLL_OUT_PHASE_RUNNING':
      return `stage ${rollout.stage} of ${policy.stagePercents.length}, ${left > 0 ? 'due in ' + duration(left) : 'due'}`;
    case 'ROLL_OUT_PHASE_ABORTED':
      return div({}, badge('bad', `aborted in stage ${rollout.stage}`), div({}, `${rollout.restoredCount || 0} restored; plans wait for 'holdfast rollout resume'`));
    case 'ROLL_OUT_PHASE_DONE':
      return 'done';
    case 'ROLL_OUT_PHASE_RESUMED':
      return 'aborted and resumed';
    default:
      return 'none yet';
  }
}

const gate = ({ policy, rollout: { answer } = {} }) => (policy.gate === 'GATE_KIND_APPROVAL' ? 'approval by an operator'
  : answer ? div({}, `${VERDICTS[answer.verdict] || 'unclear'}: ${answer.text || ''} `, when(answer.askedAt)) : 'not asked yet');

const row = zone => [
  zone.zone, zone.policy.stagePercents.map(percent => percent + ' %').join(', '), state(zone), String(zone.rollout?.liveCount || 0),
  div({}, (zone.pendingPlans || []).slice(0, 5).map(plan => div({}, planLink(plan.generation), ` at ${plan.endpointCount} names`))), gate(zone),
];

// Most stores have no staged zone, and their overview does without this part.
export const rollOuts = (zones, error) => Boolean(error || zones && zones.entries.length) && part('Roll-outs', loaded(zones, error, ({ entries, more }) => [
  grid('Roll-outs', ['zone', 'stages', 'roll-out', 'names changed', 'waiting', 'gate'], entries.map(row), 'None'),
  cut(more, `The first ${entries.length} zones are shown. 'holdfast rollout show' lists all.`),
]));
