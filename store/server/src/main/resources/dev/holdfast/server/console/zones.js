// The zones with their protections and their load. The address holds the search text.
import { all, LOCAL } from './api.js';
import { confirmation, offer, outcome } from './dialog.js';
import { badge, counted, cut, duration, grid, keyed, loaded, planLink, tags, version, when, zoneLink } from './parts.js';
import { poll } from './polling.js';
import { followRates, rateText, zoneRates } from './rates.js';
import { signingText } from './zone-facts.js';
import { createStep, importStep } from './zone-forms.js';

const { details, div, form, h1, input, label, span, summary } = tags;

const SHOWN = 200;

const GATE_RESULTS = { GATE_VERDICT_PASSED: 'passed', GATE_VERDICT_FAILED: 'failed' };

export function start(text, set) {
  let stopZones = () => {};
  const search = namePart => {
    stopZones();
    history.replaceState(null, '', `#/zones${namePart && `/${encodeURIComponent(namePart)}`}`);
    set({ text: namePart, search, set });
    stopZones = poll(
      () => all('OverviewService/ListZoneSummaries', { namePart, read: LOCAL }, 'zones', SHOWN),
      (zones, error) => set({ zones, error }),
    ).stop;
  };
  search(text);
  const stopRates = followRates({ withZoneReplies: true }, rates => set({ rates }));
  return () => {
    stopZones();
    stopRates();
  };
}

function phase({ policy, rollout = {}, readAt }) {
  const left = (new Date(rollout.dueAt) - new Date(readAt)) / 1000;
  switch (rollout.phase) {
    case 'ROLL_OUT_PHASE_RUNNING':
      return `stage ${rollout.stage} of ${policy.stagePercents.length}, ${left > 0 ? `due in ${duration(left)}` : 'due'}`;
    case 'ROLL_OUT_PHASE_ABORTED':
      return badge('bad', `aborted in stage ${rollout.stage}`);
    default:
      return 'none under way';
  }
}

const gate = ({ policy, trial, rollout: { answer = trial } = {} }) =>
  policy.gate === 'GATE_KIND_APPROVAL'
    ? 'by approval'
    : answer
      ? [`gate ${GATE_RESULTS[answer.verdict] || 'unclear'}: ${answer.text || ''} `, when(answer.askedAt)]
      : 'gate not asked yet';

const stages = zone =>
  div(
    {},
    phase(zone),
    (zone.pendingPlans || [])
      .slice(0, 1)
      .map(plan => div({}, planLink(plan.generation), ` at ${counted(plan.endpointCount, 'name')}`, div({ class: 'quiet' }, version(plan.files)))),
    div({ class: 'quiet' }, `${zone.policy.stagePercents.join(' %, ')} %; `, gate(zone)),
  );

const row = ({ zone, guards, budget, rollout, signing, signingProblem }, codes) =>
  keyed(zone.name, [
    [zoneLink(zone.name), zone.freeze && [' ', badge('bad', 'frozen')]],
    zone.endpointCount,
    [
      guards &&
        details(
          {},
          summary({}, `${guards.length} set`),
          guards.map(({ rule, limit }) => div({}, `${rule}: ${limit}`)),
        ),
      div({ class: 'quiet' }, 'always on: ', span({ class: 'word' }, 'never-empty,'), ' ', span({ class: 'word' }, 'cname-alone')),
    ],
    budget ? badge(budget.left ? '' : 'bad', `${budget.left || 0} of ${budget.allowed} in ${duration(parseFloat(budget.window))}`) : 'unlimited',
    rollout.policy ? stages(rollout) : 'no stages',
    [signingText(signing, zone), signingProblem && div({ class: 'removed' }, signingProblem)],
    codes ? rateText(codes) : '–',
  ]);

export function view(data, user) {
  const { text, search, zones, error, rates = {}, set } = data;
  const silent = Object.keys(rates).filter(id => rates[id].error);
  return div(
    {},
    div(
      { class: 'headline' },
      h1({}, 'Zones'),
      user.mayChange &&
        div(
          { class: 'actions' },
          offer('Create a zone …', () => createStep(), set, { class: 'go', 'aria-keyshortcuts': 'a' }),
          offer('Import a zone file …', () => importStep({}), set),
        ),
    ),
    outcome(data),
    form(
      { role: 'search', onSubmit: event => event.preventDefault() },
      label({}, 'Part of the name ', input({ type: 'search', value: text, onInput: event => search(event.target.value) })),
    ),
    loaded(zones, error, ({ entries, more }) => [
      cut(silent.length, `The queries of these nodes are missing, because they do not answer: ${silent.join(', ')}.`),
      cut(more, `The first ${entries.length} zones are shown. Type more of the name to see others.`),
      grid(
        'Zones',
        ['zone', 'names', 'guards', 'budget left', 'rollout', 'signing', 'queries'],
        entries.map(one => row(one, zoneRates(rates, one.zone.name))),
        text ? 'No zone has this text in its name.' : 'There is no zone yet.',
      ),
    ]),
    confirmation(data, set, () => search(text)),
  );
}
