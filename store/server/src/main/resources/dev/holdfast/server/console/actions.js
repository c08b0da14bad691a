// Approve, abort, resume, drain, undrain and the roll-back of a plan. The node computes each preview.
import { call, change } from './api.js';
import { offer, warnings } from './dialog.js';
import { counted, cut, difference, grid, problem, tags, version } from './parts.js';
const { div, input, label, p } = tags;

const SHOWN = 20;
const HOUR = 3600;

const changeTable = (rows, isCut) => rows.length > 0 && [
  grid('Changes of names', ['name', 'change'], rows.map(([before, after]) => [after.name, difference(before, after)])),
  cut(isCut, `The first ${rows.length} are shown.`),
];

const immediate = ({ changedCount = 0, changes = [] }) => [
  p({}, `This changes ${counted(changedCount, 'name')} at once.`),
  changeTable(changes.map(({ before, after }) => [before, after]), changedCount > changes.length),
];

// What enactors write once the roll-out lets them.
async function coming({ rollout: { pendingPlans: [newest] = [] } }) {
  if (!newest) {
    return p({}, 'No plan waits.');
  }
  const request = { generation: newest.generation, changesOnly: true, mode: 'ENACT_MODE_INDEPENDENT', page: { pageSize: SHOWN } };
  return [
    p({}, `Plan ${newest.generation} waits at ${counted(newest.endpointCount, 'name')}, unless a newer plan replaces it:`),
    version(newest.files) && p({ class: 'quiet' }, version(newest.files)),
    // The plan may also have names that the caller may not read.
    await call('PlanService/DiffPlan', request).then(({ endpoints = [], nextPageToken }) =>
      changeTable(endpoints.map(({ name, live, planned }) => [live, { ...planned, name }]), nextPageToken), problem),
  ];
}

const nextStage = ({ zone, policy, rollout }) => (rollout.phase === 'ROLL_OUT_PHASE_DONE'
  ? `The roll-out in ${zone} ends, and can no longer be aborted.`
  : `The roll-out in ${zone} goes on in stage ${rollout.stage}, for up to ${policy.stagePercents[rollout.stage - 1]} % of the names.`);

const notRestored = ({ notRestored: names }) => names && problem({ message: `These names cannot be restored: ${names.join(' ')}` });

// By the field of an OperatorAction.
const ACTIONS = {
  approve: {
    title: 'Approve',
    method: 'RollOutService/ApproveStage',
    show: async preview => [p({}, nextStage(preview.rollout)), await coming(preview)],
    done: 'The stage is approved.',
  },
  abort: {
    title: 'Abort',
    method: 'RollOutService/AbortRollOut',
    show: (preview, { zone }) => [
      p({}, `The names of this roll-out get back what they had. Plans for ${zone} then wait until you resume.`),
      notRestored(preview.rollout.rollout), immediate(preview),
    ],
    done: 'The roll-out is aborted.',
  },
  resume: {
    title: 'Resume',
    method: 'RollOutService/ResumeRollOut',
    show: async (preview, { zone }) => [p({}, `Plans change ${zone} again, from the first stage.`), await coming(preview)],
    done: 'Plans go on.',
  },
  undrain: {
    title: 'Undrain',
    method: 'DrainService/Undrain',
    show: (preview, { id }) => [p({}, `Drain ${id} ends, and its healthy addresses return.`), immediate(preview)],
    done: 'The drain has ended.',
  },
  rollBack: {
    title: 'Roll back',
    method: 'PlanService/RollBack',
    show: (preview, { allOfPlan }) => [
      p({}, `The names that plan ${allOfPlan} changed get back what they had, unless they were edited again.`), immediate(preview),
    ],
    fields: () => label({}, input({ name: 'freeze', type: 'checkbox' }), ' Also freeze these names, which stops their fail-over'),
    chosen: ({ freeze }) => ({ leaveUnfrozen: !freeze.checked }),
    done: 'The plan is rolled back.',
  },
};

async function prepare(action) {
  const [[name, request]] = Object.entries(action);
  const { title, method, show, fields, chosen, done } = ACTIONS[name];
  const preview = await call('OverviewService/PreviewAction', { action });
  if (preview.refusals) {
    return { title, preview: problem({ message: preview.refusals[0].message, refusals: preview.refusals }) };
  }
  return {
    title,
    preview: [warnings(preview.header), await show(preview, request)],
    fields: fields?.(),
    run: (reason, form) => change(method, { ...request, ...chosen?.(form) }, reason),
    result: () => done,
  };
}

export const actionButtons = (actions = [], set) => actions.map(action => offer(ACTIONS[Object.keys(action)[0]].title + ' …', () => prepare(action), set));

// `last address`, from `DRAIN_CAUSE_LAST_ADDRESS`.
const obstacle = cause => (cause === 'DRAIN_CAUSE_WAITING_FOR_REFRESH' ? '' : cause.split('_').slice(2).join(' ').toLowerCase());

async function prepareDrain({ networks: typed, force: forced }) {
  const request = { networks: typed.value.split(/[\s,;]+/).filter(Boolean), force: forced.checked };
  const { drain, summary, names = [], nextPageToken } = await call('DrainService/SurveyDrain', { ...request, page: { pageSize: SHOWN } });
  const { concernedCount = 0, remainingCount = 0, pendingCount = 0 } = summary;
  return {
    title: 'Drain',
    preview: [
      p({}, `Names that have ${drain.networks.join(', ')}: ${concernedCount}. Names that answer with these addresses: ${remainingCount}.`),
      remainingCount - pendingCount > 0 && problem({ message: `${counted(remainingCount - pendingCount, 'name')} would keep a drained address.` }),
      names.length > 0 && grid('Changes of names', ['name', 'drained', 'answer afterwards', 'obstacle'],
        names.map(({ name, addresses = [], expected = ['the same'], cause, detail }) => [name, addresses.join(' '), expected.join(' '), detail || obstacle(cause)])),
      cut(nextPageToken, `The first ${names.length} are shown.`),
    ],
    fields: label({}, 'Hours, if it is to end by itself ', input({ name: 'hours', type: 'number', min: 1 })),
    run: (reason, { hours }) => change('DrainService/Drain', { ...request, validFor: hours.value ? `${hours.value * HOUR}s` : undefined }, reason),
    result: response => `Drain ${response.drain.id} is in force.`,
  };
}

export const drainButton = (addresses, set, text = 'Drain …') => offer(text, () => ({
  title: 'What to drain',
  fields: div({},
    label({}, 'Addresses or networks ', input({ name: 'networks', class: 'long', required: true, autocomplete: 'off', defaultValue: addresses.join(' ') })),
    label({}, input({ name: 'force', type: 'checkbox' }), " Also take out a name's last working address")),
  next: prepareDrain,
}), set);
