// The names that differ from the desired state, and the planners. `#/drift/eu.example.` shows one zone.
import { command } from './advice.js';
import { call, LOCAL } from './api.js';
import { conditionCounts } from './conditions.js';
import { badge, counted, cut, endpointLink, grid, loaded, part, planLink, tags, version, when } from './parts.js';
import { poll } from './polling.js';

const { a, div, h1, li, p, strong, ul } = tags;

const SHOWN = 100;
const ZONES_SHOWN = 20;

const CAUSES = {
  DRIFT_CAUSE_CHANGED_BY_HAND: 'changed manually',
  DRIFT_CAUSE_NEWER_FILES: 'another planner has newer files',
  DRIFT_CAUSE_HEALTH_UNKNOWN: 'backends not checked yet',
  DRIFT_CAUSE_DEAD_ANSWER: 'new backends are down',
  DRIFT_CAUSE_ATOMIC_PLAN: 'waiting for the whole plan',
  DRIFT_CAUSE_NAME_ORDER: 'waiting for another name',
  DRIFT_CAUSE_REMOVAL_LIMITED: 'removal limited by a guard',
  DRIFT_CAUSE_LOOKUP_FAILED: 'lookup of an ALIAS fails',
  DRIFT_CAUSE_FILE_ERROR: 'error in a file',
  DRIFT_CAUSE_NOT_PROPOSED: 'plan not accepted',
  DRIFT_CAUSE_WAITING_FOR_ENACTOR: 'waiting for an enactor',
  DRIFT_CAUSE_NOT_IN_FILES: 'not in the files',
  DRIFT_CAUSE_RETIRING: 'being retired',
  DRIFT_CAUSE_FILES_BEHIND: 'files are behind',
  DRIFT_CAUSE_FILES_DIVERGED: 'files have diverged',
  DRIFT_CAUSE_FILES_NOT_COMPARABLE: 'files not comparable',
  DRIFT_CAUSE_FILES_CONTESTED: 'files are contested',
  DRIFT_CAUSE_FILES_NOT_LIVE: 'files not fully applied',
  DRIFT_CAUSE_SOA_DIFFERS: 'SOA differs from its file',
  DRIFT_CAUSE_ROLLED_BACK: 'rolled back',
  DRIFT_CAUSE_FROZEN: 'frozen',
  DRIFT_CAUSE_WAITING_FOR_STAGE: 'waiting for a stage',
  DRIFT_CAUSE_ROLLOUT_ABORTED: 'rollout aborted',
  DRIFT_CAUSE_REFUSED_BY_GUARD: 'refused by a guard',
  DRIFT_CAUSE_NO_SUCH_ZONE: 'no such zone',
  DRIFT_CAUSE_NOT_EXAMINED: 'waiting, cause not examined',
};

const why = cause => CAUSES[cause] || 'unknown';

export const start = (zone, set) =>
  poll(
    () => call('PlannerService/ListDrift', { zone, page: { pageSize: SHOWN }, read: LOCAL }),
    (drift, error) => set({ zone, drift, error }),
  ).stop;

// What needs attention beside the names.
function warnings({ plannerCount, silentPlannerCount, troubledPlannerCount, unlistedCount }) {
  const found = [
    silentPlannerCount && `Planners that are stuck or gone: ${silentPlannerCount} of ${plannerCount}.`,
    troubledPlannerCount && `Planners in trouble: ${troubledPlannerCount} of ${plannerCount}.`,
    unlistedCount && `Drifting names that did not fit into the planners' reports: ${unlistedCount}.`,
  ].filter(Boolean);
  return (
    found.length > 0 &&
    div(
      { class: 'problem', role: 'alert' },
      found.map(text => p({}, text)),
    )
  );
}

const nothing = ({ plannerCount, silentPlannerCount, troubledPlannerCount, unlistedCount }) =>
  !plannerCount
    ? 'No planner reports'
    : silentPlannerCount || troubledPlannerCount || unlistedCount
      ? 'No drift is known'
      : 'All names match the desired state';

const zoneLink = zone => a({ href: `#/drift/${encodeURIComponent(zone)}` }, zone);

const name = entry => [
  entry.wholeZone ? ['zone ', zoneLink(entry.name)] : endpointLink(entry.name),
  when(entry.since),
  why(entry.cause),
  entry.detail,
  entry.generation && planLink(entry.generation),
  (entry.planner || '') + (entry.plannerSilent ? ' (silent)' : ''),
];

function zones({ zones: listed = [], zoneCount = 0 }) {
  const shown = listed.slice(0, ZONES_SHOWN);
  const others = Number(zoneCount) - shown.length;
  return div(
    {},
    shown.map(zone => div({}, zoneLink(zone))),
    others > 0 && `and ${others} more; 'holdfast drift --output json' lists them`,
  );
}

const cloneNotes = ({ gitClone: { branch, fetchedCommit, fetchedSince } = {}, sourceBranch }) =>
  div(
    {},
    branch && sourceBranch && branch !== sourceBranch && div({}, `It follows the branch ${branch}, but the production branch is ${sourceBranch}.`),
    fetchedCommit &&
      div(
        {},
        `Its clone has not moved to the fetched ${version({ checkout: { commit: fetchedCommit } })} (`,
        when(fetchedSince),
        "). Run 'git status' and 'git pull --ff-only' there.",
      ),
  );

const planner = report => [
  report.planner + (report.caller ? ` (${report.caller})` : ''),
  report.silent ? badge('bad', 'stuck or gone') : report.trouble ? badge('bad', 'in trouble') : badge('good', 'reporting'),
  when(report.reportedAt),
  zones(report),
  div(
    {},
    report.silent && div({}, "Restart it. If it has stopped for good, remove it with 'holdfast drift --forget PLANNER'."),
    report.earlierRelease && div({}, 'It is of an earlier release, so its zones are not protected against outdated plan files. Upgrade it.'),
    report.trouble && div({}, report.trouble),
    !report.silent && cloneNotes(report),
    report.missedCount && div({}, `Differences that only its full reconciliation found: ${report.missedCount}.`),
  ),
];

const source = ({ files, branch, zoneCount, liveZoneCount = 0 }) => [
  files.source + (branch ? ` (${branch})` : ''),
  `${liveZoneCount} of ${counted(zoneCount, 'zone')}`,
  version(files) || 'files without a commit or number',
];

// Each step appears once, unless the override of another step includes its own. The command line has the same rules in DriftSteps.java.
function nextSteps(entries) {
  const steps = [...Map.groupBy(entries, entry => entry.nextStep).values()].map(alike => {
    const all = field => new Set(alike.flatMap(entry => entry.neededOverride?.[field] || []));
    return { first: alike[0], rules: all('rules'), names: all('endpoints') };
  });
  const includes = (step, { first, rules, names }) =>
    rules.size > 0 &&
    step.first.generation === first.generation &&
    step.rules.size > rules.size &&
    [...rules].every(rule => step.rules.has(rule)) &&
    [...names].every(name => step.names.has(name));
  return steps.filter(step => !steps.some(other => includes(other, step)));
}

// Commas separate the names of an override, so a comma within a name is written as its DNS escape.
function nextStep({ first: { cause, nextStep: text = '' }, names }) {
  const list = [...names].sort().map(name => name.replaceAll(',', '\\044'));
  const filled = text.replace('--at NAMES', () => command`--at ${list.join(',')}`);
  return li({}, strong({}, why(cause)), ': ', filled);
}

function lists({ entries = [], nextPageToken, summary: counts = {}, planners = [], sources = [] }) {
  const total = (counts.causes || []).reduce((sum, { count }) => sum + Number(count), 0);
  const steps = nextSteps(entries);
  return [
    warnings(counts),
    conditionCounts(counts),
    part(
      'Names',
      cut(nextPageToken, `The first ${entries.length} of ${total} are shown. '${command`holdfast drift --limit ${total}`}' lists all.`),
      grid('Drifting names', ['name', 'since', 'why', 'detail', 'plan', 'planner'], entries.map(name), nothing(counts)),
    ),
    steps.length > 0 && part('Next steps', ul({}, steps.map(nextStep))),
    part('Planners', grid('Reports of planners', ['planner', 'state', 'last report', 'zones', 'notes'], planners.map(planner), 'None')),
    sources.length > 0 && part('Sources', grid('Versions of sources', ['source', 'fully applied in', 'version'], sources.map(source))),
  ];
}

export const view = ({ zone, drift, error }) => div({}, h1({}, zone ? `Drift in ${zone}` : 'Drift'), loaded(drift, error, lists));
