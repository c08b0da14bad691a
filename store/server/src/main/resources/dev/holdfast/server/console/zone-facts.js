// What a zone has beside its records: its SOA, plan files, guards, DNSSEC and secondaries.
import { all, call, LOCAL, PERMISSION_DENIED } from './api.js';
import { badge, counted, duration, loaded, tags, version, when } from './parts.js';
import { poll } from './polling.js';

const { a, code, dd, details, div, dl, dt, h2, p, section, span, summary } = tags;

const EVERY = 5000;

const SIGNING = {
  SIGNING_STAGE_STARTING: 'starting',
  SIGNING_STAGE_SIGNED: 'signed',
  SIGNING_STAGE_SHARED: 'shared with another signer',
  SIGNING_STAGE_ENDING: 'ending',
};

const HEAD_STATES = {
  HEAD_STATE_LIVE: ['good', 'fully applied'],
  HEAD_STATE_NO_FILES: ['', 'no files of this zone'],
  HEAD_STATE_NOT_PLANNED: ['warn', 'not fully planned'],
  HEAD_STATE_ROLLED_BACK: ['warn', 'rolled back'],
  HEAD_STATE_PLAN_WAITS: ['warn', 'a plan waits'],
  HEAD_STATE_NOT_OFFERED: ['warn', 'not offered yet'],
};

const SECONDARY_STATES = {
  SECONDARY_STATE_CURRENT: ['good', 'current'],
  SECONDARY_STATE_NOTIFIED: ['good', 'notified'],
  SECONDARY_STATE_BEHIND: ['bad', 'behind'],
  SECONDARY_STATE_AHEAD: ['bad', 'ahead'],
  SECONDARY_STATE_FOREIGN: ['bad', 'foreign'],
  SECONDARY_STATE_EXPOSED: ['bad', 'exposed'],
};

const GUARD_SOURCES = { SOURCE_ALWAYS: ' (always on)', SOURCE_ZONE: ' (set for the zone)', SOURCE_ENDPOINT: ' (set for the apex only)' };

export const signingText = (stage, zone) => SIGNING[stage] || (zone.signed ? 'signed elsewhere' : 'unsigned');

async function readFacts(name) {
  const [{ zone }, { guards = [] }, { signing = {} }, { entries: heads }] = await Promise.all([
    call('ZoneService/GetZone', { name, read: LOCAL }),
    call('GuardService/GetGuards', { name, read: LOCAL }),
    call('SigningService/GetSigning', { zone: name, read: LOCAL }),
    all('SourceService/ListHeads', { zone: name, read: LOCAL }, 'heads'),
  ]);
  return { zone, guards: guards.filter(({ source }) => GUARD_SOURCES[source]), signing, heads };
}

// Only the leader knows the secondaries, so they have a read of their own, which may fail while the others work.
export function startFacts(name, set) {
  const polls = [
    poll(
      () => readFacts(name),
      (facts, factsError) => set({ facts, factsError }),
      EVERY,
    ),
    poll(
      () => all('ZoneService/ListSecondaries', { zone: name }, 'secondaries'),
      (found, secondariesError) => set({ secondaries: found?.entries, secondariesError }),
      EVERY,
    ),
  ];
  return { refresh: () => polls.forEach(one => one.refresh()), stop: () => polls.forEach(one => one.stop()) };
}

const card = (title, ...children) => section({ 'aria-label': title }, h2({}, title), ...children);

const pairs = entries =>
  dl(
    {},
    entries.filter(([, value]) => value).map(([name, value]) => div({}, dt({}, name), dd({}, value))),
  );

const seconds = (count = 0) => `${count} s`;

const soaCard = ({ soa, serial }) =>
  card(
    'SOA',
    pairs([
      ['serial', String(serial)],
      ['primary', soa.primaryNameServer],
      ['mailbox', soa.responsibleMailbox],
      ['refresh', seconds(soa.refreshSeconds)],
      ['retry', seconds(soa.retrySeconds)],
      ['expire', seconds(soa.expireSeconds)],
      ['negative TTL', seconds(soa.minimumSeconds)],
      ['TTL', seconds(soa.ttlSeconds)],
    ]),
  );

const headBadge = ({ state }) => badge(...(HEAD_STATES[state] || ['', 'unknown']));

const sourceCard = (heads, zone) =>
  card(
    'Plan files',
    heads.length === 0 && p({ class: 'quiet' }, 'No source has plan files for this zone.'),
    heads.map(head =>
      pairs([
        ['source', head.source],
        ['location', head.filesLocation && code({}, head.filesLocation)],
        ['branch', head.branch?.name],
        ['version', version(head.version) || 'files without a commit or number'],
        ['state', headBadge(head)],
        ['SOA', head.soaDifference],
      ]),
    ),
    p({}, a({ href: `#/drift/${encodeURIComponent(zone)}` }, 'Drift in this zone')),
  );

const guardCard = guards => card('Guards', pairs(guards.map(({ rule, limit, source }) => [rule, [limit, span({ class: 'quiet' }, GUARD_SOURCES[source])]])));

const signingCard = (signing, zone) =>
  card(
    'DNSSEC',
    pairs([
      ['state', signingText(signing.stage, zone)],
      ['problem', signing.problem && span({ class: 'removed' }, signing.problem)],
      // The DS record must not reach the parent while caches have unsigned answers.
      ['DS', signing.ds && signing.stage !== 'SIGNING_STAGE_STARTING' && code({}, signing.ds)],
      ['next step', signing.nextSteps && [signing.nextSteps[0].text, ' ', when(signing.nextSteps[0].at)]],
      ['warnings', signing.warnings?.join(' ')],
    ]),
  );

const secondaryState = ({ state }) => SECONDARY_STATES[state] || ['bad', 'unknown'];

const secondaryCard = (secondaries, error) =>
  card(
    'Secondaries',
    error?.code === PERMISSION_DENIED
      ? p({ class: 'quiet' }, 'Only a reader of the whole store sees the secondaries.')
      : loaded(secondaries, error, () =>
          secondaries.length === 0
            ? p({ class: 'quiet' }, 'The setting dns.notify lists no secondary for this zone.')
            : pairs(
                secondaries.map(one => [
                  one.address,
                  [
                    badge(...secondaryState(one)),
                    one.serial !== undefined && `, serial ${one.serial}`,
                    one.behind && `, for ${duration(parseFloat(one.behind))}`,
                    div({ class: 'quiet' }, one.problem),
                    div({}, one.nextStep),
                  ],
                ]),
              ),
        ),
  );

// One line with the state of each card.
function digest({ zone, guards, signing, heads }, secondaries) {
  const lagging = secondaries?.filter(one => secondaryState(one)[0] === 'bad').length;
  const commit = ({ version: { checkout: { commit: { id } = {}, branch } = {} } = {} }) => (id ? ` at ${id.slice(0, 8)}${branch ? ` on ${branch}` : ''}` : '');
  return [
    `Serial ${zone.serial}`,
    heads.length === 0
      ? 'no plan files'
      : heads.length > 1
        ? counted(heads.length, 'source')
        : [`source ${heads[0].source}${commit(heads[0])}, `, headBadge(heads[0])],
    counted(guards.length, 'guard'),
    signing.problem ? badge('bad', 'DNSSEC has a problem') : `DNSSEC: ${signingText(signing.stage, zone)}`,
    secondaries &&
      (lagging
        ? badge('bad', `secondaries: ${lagging} of ${secondaries.length} not current`)
        : `${secondaries.length || 'no'} ${secondaries.length === 1 ? 'secondary' : 'secondaries'}`),
  ]
    .filter(Boolean)
    .map(text => span({ class: 'fact' }, text));
}

export const zoneFacts = ({ facts, factsError, secondaries, secondariesError }) =>
  loaded(facts, factsError, ({ zone, guards, signing, heads }) => [
    zone.freeze && p({ class: 'problem frozen' }, `The zone was frozen by ${zone.freeze.frozenBy} at `, when(zone.freeze.frozenAt), `: ${zone.freeze.reason}`),
    details(
      { class: 'facts' },
      summary({}, span({ class: 'fact label' }, 'Zone details'), digest(facts, secondaries)),
      div(
        { class: 'cards' },
        soaCard(zone),
        sourceCard(heads, zone.name),
        signingCard(signing, zone),
        secondaryCard(secondaries, secondariesError),
        guardCard(guards),
      ),
    ),
  ]);
