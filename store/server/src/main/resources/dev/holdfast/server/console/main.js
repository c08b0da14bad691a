// The page: finds the view that the address names, and draws it again whenever its data changes.

import { call, session } from './api.js';
import * as audit from './audit.js';
import * as drift from './drift.js';
import * as endpoint from './endpoint.js';
import * as overview from './overview.js';
import { clock, problem, tags } from './parts.js';
import * as plan from './plan.js';
import { isOld, OLD_AFTER, poll, readAt } from './polling.js';
import * as pools from './pools.js';
import { h, render } from './preact.js';
import * as traffic from './traffic.js';
import { aLabels, isAscii } from './unicode.js';
import * as zone from './zone.js';
import * as zones from './zones.js';

const { a, button, div, form, h1, header, img, input, label, main, nav, p, pre, span, strong } = tags;

// By the first part of the address after `#/`.
const VIEWS = { '': overview, endpoint, plan, pools, audit, drift, zone, zones, traffic };
const LINKS = [
  ['', 'Overview'],
  ['zones', 'Zones'],
  ['endpoint', 'Names'],
  ['plan', 'Plans'],
  ['pools', 'Pools'],
  ['audit', 'Audit'],
  ['drift', 'Drift'],
  ['traffic', 'Traffic'],
];

const STATUS_EVERY = 3000;
const SECOND = 1000;

let data = {};
let user = {};
let stop = () => {};
let current = '';
let status;
let drawnAsOld = false;

// As the key of the view, this keeps the input of one page out of the forms of the next.
let visits = 0;

function address() {
  const [name = '', ...rest] = location.hash.split('?')[0].replace(/^#\/?/, '').split('/').map(decodeURIComponent);
  const subject = rest.join('/');
  return { name: name === 'zone' && !subject ? 'zones' : VIEWS[name] ? name : '', subject };
}

// The views whose subject is a DNS name, which may be typed in Unicode.
const OF_NAMES = ['endpoint', 'zone', 'drift'];

async function open() {
  const { hash } = location;
  const { name, subject } = address();
  // If the conversion fails, the view reports the name or the node.
  const written = OF_NAMES.includes(name) && !isAscii(subject) ? await aLabels(subject).catch(() => subject) : subject;
  if (hash === location.hash) {
    show(name, written);
  }
}

// Views keep their data in one object, and change it only with `set`.
function show(name, subject) {
  stop();
  const own = {};
  data = own;
  current = name;
  visits++;
  // A view has all its data only after its start.
  let hasStarted = false;
  stop = VIEWS[name].start(subject, change => {
    Object.assign(own, change);
    if (hasStarted && data === own) {
      draw();
    }
  });
  hasStarted = true;
  document.title = `${subject || LINKS.find(([link]) => link === name)[1]} – Holdfast`;
  draw();
}

const SignIn = () =>
  form(
    {
      class: 'sign-in',
      onSubmit: async event => {
        event.preventDefault();
        const token = event.target.elements.token.value;
        try {
          await session.begin(token);
          location.reload();
        } catch (error) {
          user = { ...user, error };
          draw();
        }
      },
    },
    h1({}, 'Sign in'),
    p({}, 'Sign in with a token, or open this page with a client certificate. An administrator of the cluster creates a token with this command:'),
    pre({}, 'holdfast access token create web --for NAME --expires-in 1d'),
    p(
      { class: 'quiet' },
      "NAME is the principal whose roles you get, and 'web' is a name for the token that no other token has. ",
      "For a cluster on your own machine, 'holdfast up' prints the whole command.",
    ),
    label({}, 'Token ', input({ name: 'token', type: 'password', autocomplete: 'off', required: true })),
    button({}, 'Sign in'),
    problem(user.error),
  );

async function signOut() {
  await session.end();
  location.reload();
}

const Top = () =>
  header(
    {},
    span({ class: 'product' }, img({ src: '/console/icon.svg', alt: '' }), 'Holdfast'),
    nav(
      { 'aria-label': 'Views' },
      LINKS.map(([link, text]) => a({ href: `#/${link}`, 'aria-current': link === (current === 'zone' ? 'zones' : current) ? 'page' : undefined }, text)),
    ),
    span(
      { class: 'user' },
      user.caller ? `${user.caller} at ${user.node}, read at ${clock(readAt())}` : '',
      user.token && button({ class: 'plain', onClick: signOut }, 'Sign out'),
    ),
  );

// Why the page may not show the present state of the cluster. A node that answers can still have a stale replica.
function ageWarning() {
  if (isOld()) {
    const others = (status?.members || []).filter(member => member.nodeId !== user.node && member.httpAddress);
    return [
      strong({}, 'This page is out of date.'),
      ` Node ${user.node} has not answered its reads since ${clock(readAt())}. `,
      others.length > 0 ? ['Try the console of another node:', others.map(consoleLink)] : "Check the node with 'holdfast status'.",
    ];
  }
  if (!status) {
    return null;
  }
  const silence = parseFloat(status.leaderContactAge) * SECOND;
  const copy = `This is the state of ${status.nodeId}${silence ? ` of ${Math.round(silence / SECOND)} s ago` : ''}.`;
  if (status.failedEntry) {
    return `This page is out of date, because ${status.nodeId} cannot apply a log entry.`;
  }
  if (!status.leaderId) {
    return `There is no leader, so nothing can change. ${copy}`;
  }
  return silence > OLD_AFTER && `The node has no contact with the leader. ${copy}`;
}

const consoleLink = ({ nodeId, httpAddress }) => [' ', a({ href: `//${httpAddress}/console${location.hash}` }, nodeId)];

function draw() {
  drawnAsOld = isOld();
  const warning = ageWarning();
  const view = user.caller ? VIEWS[current].view(data, user) : h(SignIn);
  render(
    div(
      { id: 'page' },
      h(Top),
      main({}, warning && p({ class: 'problem outdated', role: 'status' }, warning), div({ key: visits, class: drawnAsOld ? 'old' : undefined }, view)),
    ),
    document.body,
  );
}

// Digits open the views, `/` goes to the search field, and a button may name a key of its own.
function key(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog') || /INPUT|TEXTAREA|SELECT/.test(event.target.tagName)) {
    return;
  }
  const link = LINKS[Number(event.key) - 1];
  const search = document.querySelector('input[type=search]');
  const own = [...document.querySelectorAll('[aria-keyshortcuts]')].find(one => one.getAttribute('aria-keyshortcuts') === event.key);
  if (link) {
    location.hash = `#/${link[0]}`;
  } else if (own) {
    event.preventDefault();
    own.focus();
    own.click();
  } else if (event.key === '/' && search) {
    event.preventDefault();
    search.focus();
  }
}

async function begin() {
  try {
    user = await session.read();
  } catch (error) {
    user = { error };
  }
  if (!user.caller) {
    draw();
    return;
  }
  addEventListener('hashchange', open);
  addEventListener('keydown', key);
  await open();
  // The last status stays after an error, because it has the addresses of the other nodes.
  poll(
    () => call('ClusterService/Status'),
    found => {
      status = found || status;
      draw();
    },
    STATUS_EVERY,
  );
  setInterval(() => isOld() !== drawnAsOld && draw(), SECOND);
}

begin();
