// The actions of an operator. Each one sends exactly the request that the node has previewed.
import { ApiError, call, change } from './api.js';
import { offer } from './dialog.js';
import { changesNothing, effect } from './effect.js';
import { explicit, previewPastGuards } from './override.js';
import { counted, cut, difference, grid, problem, tags, version } from './parts.js';

const { div, input, label, option, p, select } = tags;

const SHOWN = 20;
const HOUR = 3600;

// What enactors write once the rollout lets them.
async function coming({ rollout: { pendingPlans: [newest] = [] } = {} }) {
  if (!newest) {
    return null;
  }
  const request = { generation: newest.generation, changesOnly: true, mode: 'ENACT_MODE_INDEPENDENT', page: { pageSize: SHOWN } };
  return [
    p({}, `Plan ${newest.generation} waits at ${counted(newest.endpointCount, 'name')}, unless a newer plan replaces it:`),
    version(newest.files) && p({ class: 'quiet' }, version(newest.files)),
    // The plan may also have names that the user may not read.
    await call('PlanService/DiffPlan', request).then(
      ({ endpoints = [], nextPageToken }) => [
        grid(
          'Waiting changes',
          ['name', 'change'],
          endpoints.map(({ name, live, planned }) => [name, difference(live, planned)]),
        ),
        cut(nextPageToken, `The first ${endpoints.length} are shown.`),
      ],
      problem,
    ),
  ];
}

const nextStage = ({ zone, policy, rollout }) =>
  rollout.phase === 'ROLL_OUT_PHASE_DONE'
    ? `The rollout in ${zone} ends, and can no longer be aborted.`
    : `The rollout in ${zone} continues in stage ${rollout.stage}, for up to ${policy.stagePercents[rollout.stage - 1]} % of the names.`;

const approved = async preview => [p({}, nextStage(preview.rollout)), await coming(preview)];

// Why names would keep a drained address.
async function obstacles(_, { networks, force }) {
  const { names = [], nextPageToken } = await call('DrainService/SurveyDrain', { networks, force, page: { pageSize: SHOWN } });
  const kept = names.filter(({ cause }) => cause && cause !== 'DRAIN_CAUSE_WAITING_FOR_REFRESH');
  return (
    kept.length > 0 && [
      grid(
        'Obstacles',
        ['name', 'keeps', 'obstacle'],
        kept.map(({ name, addresses = [], cause, detail }) => [
          name,
          addresses.join(' '),
          [cause.split('_').slice(2).join(' ').toLowerCase().replace('by hand', 'manually'), detail && `: ${detail}`],
        ]),
      ),
      cut(nextPageToken, `These are the obstacles at the first ${names.length} names.`),
    ]
  );
}

const overrideField = ({ overrideIds = [] }, isGuarded) =>
  (overrideIds.length > 0 || isGuarded) &&
  label(
    {},
    'Override ids ',
    input({ name: 'overrides', inputmode: 'numeric', autocomplete: 'off', placeholder: 'if one is granted', defaultValue: overrideIds.join(' ') }),
  );

const chosenOverrides = ({ overrides }) => ({ overrideIds: overrides?.value.match(/\d+/g) || [] });

const rollBackFields = (request, isGuarded, types = []) => [
  types.length > 1 &&
    label(
      {},
      'Record sets ',
      select(
        { name: 'type' },
        option({ value: '' }, 'all'),
        types.map(type => option({}, type)),
      ),
    ),
  overrideField(request, isGuarded),
  label({}, input({ name: 'freeze', type: 'checkbox', defaultChecked: !request.leaveUnfrozen }), ' Also freeze the restored names against all plans'),
];

const write = (title, method, setsOf) => ({
  title,
  method,
  subject: request => {
    const sets = setsOf(request);
    return sets.length > 1 ? counted(sets.length, 'record set') : [sets[0].name, sets[0].type].filter(Boolean).join(' ');
  },
  fields: overrideField,
  chosen: chosenOverrides,
});

// By the field of an OperatorAction. `chosen` turns the dialog's `fields` into a part of the request.
const ACTIONS = {
  approve: { title: 'Approve', method: 'RollOutService/ApproveStage', subject: ({ zone }) => `the stage in ${zone}`, more: approved },
  abort: { title: 'Abort', method: 'RollOutService/AbortRollOut', subject: ({ zone }) => `the rollout in ${zone}` },
  resume: { title: 'Resume', method: 'RollOutService/ResumeRollOut', subject: ({ zone }) => `the plans for ${zone}`, more: coming },
  drain: { title: 'Drain', method: 'DrainService/Drain', subject: ({ networks }) => networks.join(', '), more: obstacles },
  undrain: { title: 'Undrain', method: 'DrainService/Undrain', subject: ({ id }) => `the addresses of drain ${id}` },
  freeze: { title: 'Freeze', method: 'FreezeService/Freeze', subject: ({ endpoints }) => endpoints[0] },
  unfreeze: { title: 'Unfreeze', method: 'FreezeService/Unfreeze', subject: ({ endpoints }) => endpoints[0] },
  giveBack: { title: 'Give back', method: 'RecordSetService/GiveBack', subject: ({ names }) => `${names[0]} to its plan files` },
  put: write('Save', 'RecordSetService/PutRecordSets', ({ recordSets }) => recordSets),
  delete: write('Delete', 'RecordSetService/DeleteRecordSets', ({ keys }) => keys),
  transact: write('Save', 'RecordSetService/Transact', ({ then }) => [...then.put, ...then.delete]),
  rollBack: {
    title: 'Roll back',
    method: 'PlanService/RollBack',
    subject: ({ allOfPlan, endpoints }) => (allOfPlan ? `plan ${allOfPlan}` : endpoints.length > 1 ? counted(endpoints.length, 'name') : endpoints[0]),
    fields: rollBackFields,
    chosen: form => ({ ...(form.type && { type: form.type.value }), ...chosenOverrides(form), leaveUnfrozen: !form.freeze.checked }),
  },
};

const lacksPrecondition = ({ refusals = [] }) => refusals.some(({ rule }) => rule === 'precondition');

const failsComparison = ({ header }) => (header.effect?.notes || []).some(({ kind }) => kind === 'EFFECT_KIND_COMPARISON_FAILS');

const lostRace = () => new ApiError({ message: 'The name has changed in the meantime.', details: [{ refusals: [{ rule: 'precondition' }] }] });

// A transaction whose comparison is false succeeds without a change. For the dialog, that is a lost compare-and-swap.
async function send(method, request, reason) {
  const response = await change(method, request, reason);
  if (request.comparisons && !response.comparisonsHeld) {
    throw lostRace();
  }
  return response;
}

// The dialog's step for an OperatorAction. All `extras` are optional:
//   types           the record types of which a rollback can pick one
//   intro, outro    stand above and below the preview
//   warnings        need a confirmation, beside those of the node
//   deleted         as in `previewPastGuards`
//   isOvertaken()   takes the place of a compare-and-swap for a request that has none, and is asked right before the change
//   overtaken()     returns the next step if a compare-and-swap has lost
// All others, such as `title`, `back` and `undo`, become parts of the step, as in `confirmation`.
export async function prepare(action, extras = {}) {
  const { types, intro, outro, warnings: own = [], deleted, isOvertaken, overtaken, ...parts } = extras;
  const [[name, request]] = Object.entries(action);
  const { title, method, subject, more, fields, chosen } = ACTIONS[name];
  const {
    tried,
    notice,
    overrides,
    warnings,
    send: sendPastGuards,
  } = await previewPastGuards(assumedOverride => call('OverviewService/PreviewAction', { action, assumedOverride }), { mayOverride: Boolean(chosen), deleted });
  if (overtaken && (lacksPrecondition(tried) || failsComparison(tried))) {
    return overtaken();
  }
  const again = changes => prepare({ [name]: { ...request, ...changes } }, extras);
  const naming = ids => (ids.length > 0 ? { ...request, overrideIds: [...(request.overrideIds || []), ...ids] } : request);
  // After an attempt whose outcome is unknown, the change that `isOvertaken` finds may be that attempt itself.
  let mayBeMade = false;
  const run = async reason => {
    if (!mayBeMade && (await isOvertaken?.())) {
      throw lostRace();
    }
    return sendPastGuards(reason, ids => send(method, naming(ids), reason)).catch(error => {
      mayBeMade ||= error.mayBeMade;
      throw error;
    });
  };
  return {
    title,
    subject: subject(request),
    preview: [intro, notice, sendPastGuards && [effect(tried.header), await more?.(tried, request), outro]],
    overrides,
    warnings: sendPastGuards && [...own, ...(tried.header.recordWarnings || []).map(({ text }) => text), ...warnings],
    run: sendPastGuards && !changesNothing(tried.header) && run,
    fields: fields?.(request, Boolean(overrides || explicit(tried.refusals).some(({ neededOverride }) => neededOverride)), types),
    revise: chosen && (form => again(chosen(form))),
    recover: error => lacksPrecondition(error) && overtaken?.(),
    ...parts,
  };
}

const titleOf = action => ACTIONS[Object.keys(action)[0]].title;

export const actionButton = (action, set, { text = titleOf(action) } = {}) => offer(`${text} …`, () => prepare(action), set);

// A concern can have several drains, whose buttons then carry their numbers.
export const actionButtons = (actions = [], set) =>
  actions.map(action => actionButton(action, set, action.undrain && actions.length > 1 ? { text: `Undrain ${action.undrain.id}` } : {}));

export const drainButton = (addresses, set, text = 'Drain …') =>
  offer(
    text,
    () => ({
      title: 'What to drain',
      fields: div(
        {},
        label({}, 'Addresses or networks ', input({ name: 'networks', class: 'long', required: true, autocomplete: 'off', defaultValue: addresses.join(' ') })),
        label({}, 'Hours, if it is to end by itself ', input({ name: 'hours', type: 'number', min: 1 })),
        label({}, input({ name: 'force', type: 'checkbox' }), " Also take out a name's last working address"),
      ),
      next: ({ networks, hours, force }) =>
        prepare({
          drain: {
            networks: networks.value.split(/[\s,;]+/).filter(Boolean),
            force: force.checked,
            validFor: hours.value ? `${hours.value * HOUR}s` : undefined,
          },
        }),
    }),
    set,
  );
