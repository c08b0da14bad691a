// The page: finds the view that the address names, and draws it again whenever its data changes.
import { h, render } from './preact.js';
import { call, session } from './api.js';
import { problem, tags } from './parts.js';
import * as overview from './overview.js';
import * as endpoint from './endpoint.js';
import * as plan from './plan.js';
import * as pools from './pools.js';
import * as audit from './audit.js';
import * as drift from './drift.js';
import * as zones from './zones.js';
const { a, button, div, form, h1, header, img, input, label, main, nav, p, span } = tags;

// By the first part of the address after `#/`.
const VIEWS = { '': overview, endpoint, plan, pools, audit, drift, zones };
const LINKS = [['', 'Overview'], ['endpoint', 'Endpoints'], ['plan', 'Plans'], ['pools', 'Pools'], ['audit', 'Audit'], ['drift', 'Drift'], ['zones', 'Zones']];

const LOOK_EVERY = 3000;

let data = {};
let user = {};
let stop = () => {};
let current = '';
let status;

function address() {
  const [name = '', ...rest] = location.hash.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
  return { name: VIEWS[name] ? name : '', subject: rest.join('/') };
}

// Views keep their data in one object, and change it only with `set`.
function open() {
  stop();
  const { name, subject } = address();
  const own = {};
  data = own;
  current = name;
  stop = VIEWS[name].start(subject, change => {
    Object.assign(own, change);
    if (data === own) {
      draw();
    }
  });
  document.title = `${subject || LINKS.find(([link]) => link === name)[1]} – Holdfast`;
  draw();
}

const SignIn = () => form({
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
p({}, 'Sign in with a token, or open this page with a client certificate.'),
label({}, 'Token ', input({ name: 'token', type: 'password', autocomplete: 'off', required: true })),
button({}, 'Sign in'),
problem(user.error));

async function signOut() {
  await session.end();
  location.reload();
}

const Top = () => header({},
  span({ class: 'product' }, img({ src: '/console/icon.svg', alt: '' }), 'Holdfast'),
  nav({ 'aria-label': 'Views' }, LINKS.map(([link, text]) =>
    a({ href: '#/' + link, 'aria-current': link === current ? 'page' : undefined }, text))),
  span({ class: 'user' }, user.caller ? `${user.caller} at ${user.node}` : '',
    user.token && button({ class: 'plain', onClick: signOut }, 'Sign out')));

// Without a quorum the views go on with what the node holds.
const Age = () => status && !status.leaderId && p({ class: 'problem', role: 'status' },
  `There is no leader, so nothing can change. This is the state of ${status.nodeId}`,
  status.leaderContactAge ? ` of ${Math.round(parseFloat(status.leaderContactAge))} s ago.` : '.');

function draw() {
  const view = user.caller ? VIEWS[current].view(data, user) : h(SignIn);
  render(div({ id: 'page' }, h(Top), main({}, h(Age), view)), document.body);
}

// Digits open the views, and `/` goes to the search field.
function key(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog') || /INPUT|TEXTAREA|SELECT/.test(event.target.tagName)) {
    return;
  }
  const link = LINKS[Number(event.key) - 1];
  const search = document.querySelector('input[type=search]');
  if (link) {
    location.hash = '#/' + link[0];
  } else if (event.key === '/' && search) {
    event.preventDefault();
    search.focus();
  }
}

async function look() {
  try {
    status = await call('ClusterService/Status');
    draw();
  } catch (error) {
    // The view shows the error of its own calls.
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
  open();
  look();
  setInterval(look, LOOK_EVERY);
}

begin();
