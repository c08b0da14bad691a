// The first screen: whether DNS is healthy, what needs attention, who is at work, and what has changed. The node decides all of it.

import { actionButtons, drainButton } from './actions.js';
import { call } from './api.js';
import { confirmation, outcome } from './dialog.js';
import { counted, cut, endpointLink, grid, inWholeSeconds, loaded, part, planLink, planReason, plot, subjects, tags, when } from './parts.js';
import { isOld, poll } from './polling.js';
import { followRates, rateText } from './rates.js';

const { a, details, div, h1, h2, h3, li, ol, p, span, strong, summary, ul } = tags;

const PARTICIPANTS_SHOWN = 6;

const SEVERITIES = { SEVERITY_CRITICAL: 'critical', SEVERITY_WARNING: 'warning', SEVERITY_NOTICE: 'note' };

// The page that has the details of each kind of concern.
const PAGES = {
  CONCERN_KIND_NAMES: 'pools',
  CONCERN_KIND_PLANNER: 'drift',
  CONCERN_KIND_ROLL_OUT: 'zones',
  CONCERN_KIND_SIGNING: 'zones',
  CONCERN_KIND_DRIFT: 'drift',
  CONCERN_KIND_PLAN: 'plan',
  CONCERN_KIND_DRAIN: 'pools',
};

export function start(_, set) {
  set({ set });
  const stops = [
    poll(
      () => call('OverviewService/GetOverview'),
      (overview, error) => set({ overview, error }),
    ).stop,
    followRates({}, rates => set({ rates })),
  ];
  return () => stops.forEach(stop => stop());
}

// The key keeps the focus on a concern's button while others come and go above it.
const concern = ({ kind, severity, title, cause, nextStep, since, names = [], generation, actions, downAddresses }, set, user) =>
  li(
    { class: SEVERITIES[severity], key: title + (since || '') },
    span({ class: 'severity' }, SEVERITIES[severity]),
    div(
      {},
      h2({}, PAGES[kind] ? a({ href: `#/${PAGES[kind]}` }, title) : title),
      ' ',
      span({ class: 'quiet' }, when(since)),
      ' ',
      span(
        { class: 'links' },
        generation && planLink(generation),
        names.map(name => [' ', endpointLink(name)]),
      ),
      div({ class: 'cause' }, cause),
      div({ class: 'quiet' }, nextStep),
    ),
    div({ class: 'actions' }, downAddresses && user.mayChange && drainButton(downAddresses, set), actionButtons(actions, set)),
  );

// Unhealthy ones come first, so that a long list does not hide them.
const column = (title, participants = [], more = () => {}) =>
  div(
    { role: 'region', 'aria-label': title },
    h3({}, title),
    participants.length === 0 && p({ class: 'quiet' }, 'None'),
    ul(
      {},
      [...participants]
        .sort((one, other) => Boolean(one.well) - Boolean(other.well))
        .slice(0, PARTICIPANTS_SHOWN)
        .map(({ name, state, well }) => li({ class: well ? 'well' : 'critical' }, strong({}, name), ' ', span({}, state), more(name))),
    ),
    cut(participants.length > PARTICIPANTS_SHOWN, `and ${participants.length - PARTICIPANTS_SHOWN} more`),
  );

const queries = (id, node) => node?.codes && [plot(`DNS queries per second of ${id}`, node.totals), div({ class: 'quiet' }, rateText(node.codes))];

const arrow = text => div({ class: 'arrow' }, text);

const picture = ({ planners, nodes, enactors }, rates = {}) =>
  div(
    { class: 'picture' },
    column('Planners', planners),
    arrow('plans and health'),
    column('Nodes', nodes, id => queries(id, rates[id])),
    arrow('plans to enact'),
    column('Enactors', enactors),
  );

const changed = ({ entry, entryCount, plan, planNames, actions }, set) => [
  when(entry.at),
  plan
    ? [planLink(plan.generation), plan.endpointCount && ` with ${counted(plan.endpointCount, 'name')}`]
    : entry.result + (entryCount > 1 ? ` (the last of ${entryCount} steps)` : ''),
  subjects(planNames || entry.subjects, 2),
  plan ? plan.author : entry.caller,
  plan ? planReason(plan) : inWholeSeconds(entry.reason),
  actionButtons(actions, set),
];

const refusal = entry => [when(entry.at), entry.command, subjects(entry.subjects, 2), entry.caller, inWholeSeconds(entry.refusals[0])];

const recent = ({ changes = [], refused = [] }, set) =>
  part(
    'Recent changes',
    grid(
      'Changes',
      ['when', 'change', 'subject', 'by', 'reason', 'action'],
      changes.map(one => changed(one, set)),
      'None',
    ),
    refused.length > 0 &&
      details({}, summary({}, 'Refused in the last hour'), grid('Refused', ['when', 'command', 'subject', 'principal', 'first cause'], refused.map(refusal))),
    p({}, a({ href: '#/audit' }, 'The audit log has the rest.')),
  );

const EXPIRY_KINDS = {
  EXPIRY_KIND_NODE: 'certificate of node',
  EXPIRY_KIND_CA: 'certificate of CA',
  EXPIRY_KIND_CALLER: 'certificate of client',
  EXPIRY_KIND_TOKEN: 'token',
  EXPIRY_KIND_KEY: 'TSIG key',
  EXPIRY_KIND_BACKUP: 'last backup',
};

const minute = time => (time ? `${time.slice(0, 16).replace('T', ' ')} UTC` : 'never');

const expiry = ({ kind, name, beganAt, endsAt, warnsAt, needsAttention }) => [
  EXPIRY_KINDS[kind],
  name,
  minute(beganAt),
  minute(endsAt),
  needsAttention ? strong({}, 'needs attention') : minute(warnsAt),
];

const expiryTable = (caption, expiries) => grid(caption, ['what', 'name', 'from', 'until', 'warns from'], expiries.map(expiry));

// Only the entries that need attention are visible at first. The whole list is one click away.
function expiring(expiries) {
  const soon = expiries.filter(({ needsAttention }) => needsAttention);
  return part(
    'Expiry',
    soon.length > 0 && expiryTable('Expiring soon', soon),
    details({}, summary({}, `All certificates, tokens, keys and backups (${expiries.length})`), expiryTable('All expiries', expiries)),
  );
}

function headline(overview, error) {
  const [severity, text] =
    error || isOld()
      ? ['warning', 'The state of DNS is unknown.']
      : overview
        ? [SEVERITIES[overview.severity] || 'note', overview.summary]
        : [undefined, 'Overview'];
  return h1({ class: severity, 'aria-live': 'polite' }, text);
}

export function view(data, user) {
  const { overview, error, rates, set } = data;
  return div(
    {},
    div({ class: 'headline' }, headline(overview, error), user.mayChange && drainButton([], set, 'Drain a site …')),
    outcome(data),
    div(
      {},
      loaded(overview, error, () => [
        cut(overview.partial, 'This page shows only what your roles let you read.'),
        overview.concerns &&
          ol(
            { class: 'concerns', 'aria-label': 'Concerns' },
            overview.concerns.map(one => concern(one, set, user)),
          ),
        part('The cluster', picture(overview, rates)),
        !overview.partial && recent(overview, set),
        overview.expiries && expiring(overview.expiries),
      ]),
    ),
    confirmation(data, set),
  );
}
