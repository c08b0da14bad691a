// Deletes record sets and names in one step. The dialog shows what still depends on them.

import { prepare } from './actions.js';
import { call, PERMISSION_DENIED, readForm } from './api.js';
import { conflict, planFilesNote, precondition, readName } from './live-name.js';
import { counted, cut, duration, endpointLink, problem, tags } from './parts.js';
import { Component, h } from './preact.js';
import { undoOf } from './rollback.js';

const { div, h3, li, p, span, strong, ul } = tags;

const MINUTES = 15;

// Each name's queries take a call to all nodes.
const NAMES_WITH_QUERIES = 10;

// The types for whose sake other records point to a name.
const TARGET_TYPES = ['A', 'AAAA', 'CNAME', 'DNAME', 'NS', 'PTR'];

const reference =
  owner =>
  ({ name, type, kind, target }) =>
    li(
      {},
      endpointLink(name),
      ` ${kind === 'REFERENCE_KIND_ALIAS' ? 'ALIAS' : type}`,
      target !== owner && span({ class: 'quiet' }, `, which points to ${target}`),
    );

// Records that go with the deletion do not count.
const remaining = ({ recordSets = [], ...rest }, keys) => ({
  ...rest,
  recordSets: recordSets.filter(set => !keys.some(({ name, type = set.type }) => name === set.name && type === set.type)),
});

const referenceList = ({ name, recordSets = [], more, hidden }) => [
  recordSets.length > 0 && [p({}, strong({ class: 'removed' }, 'These records point to it:')), ul({}, recordSets.map(reference(name)))],
  cut(more, `The first ${recordSets.length} are shown.`),
  hidden && p({}, strong({ class: 'removed' }, 'Records that you may not read point to it.')),
  recordSets.length === 0 && !hidden && !more && p({}, 'No record in the store points to it.'),
];

function queryCount({ nameQueries = 0, estimated, nodes = [] }) {
  const counting = nodes.filter(({ state }) => state === 'TRAFFIC_STATE_COUNTED');
  if (counting.length === 0) {
    return undefined;
  }
  const period = `in the last ${duration(Math.max(1, ...counting.map(({ covered }) => parseFloat(covered) || 0)))}`;
  const count = Number(nameQueries);
  const isPartial = estimated || counting.length < nodes.length;
  if (count === 0) {
    return p({}, isPartial ? `The traffic statistics have no query for it ${period}, but they are incomplete.` : `It got no queries ${period}.`);
  }
  return p({}, strong({}, `It got ${isPartial ? 'at least ' : ''}${count.toLocaleString('en')} ${count === 1 ? 'query' : 'queries'} ${period}.`));
}

// The preview does not wait for these reads, because the traffic statistics take seconds if a node hangs.
class Dependents extends Component {
  state = { traffic: {} };

  componentDidMount() {
    const { names } = this.props;
    call('RecordSetService/GetRecordSets', { names, withReferences: true }).then(
      ({ references }) => this.setState({ references }),
      error => this.setState({ error }),
    );
    for (const name of names.slice(0, NAMES_WITH_QUERIES)) {
      call('TrafficService/ReadTraffic', { name, minutes: MINUTES })
        .then(queryCount, error => error.code !== PERMISSION_DENIED && p({ class: 'quiet' }, `Its queries are unknown: ${error.message}`))
        .then(line => this.setState(({ traffic }) => ({ traffic: { ...traffic, [name]: line || false } })));
    }
  }

  render({ names, keys }, { references, error, traffic }) {
    const searching = text => p({ class: 'quiet' }, text);
    return div(
      { class: 'dependents', role: 'status', 'aria-label': 'What depends on it' },
      problem(error && { message: `The search for records that point here has failed: ${error.message}` }),
      names.map((name, i) =>
        div(
          {},
          h3({}, `What depends on ${name}`),
          references ? referenceList(remaining(references[i], keys)) : !error && searching('Searching for records that point to it.'),
          i < NAMES_WITH_QUERIES && (traffic[name] ?? searching('Searching for its recent queries.')),
        ),
      ),
      cut(names.length > NAMES_WITH_QUERIES, `Queries are shown for the first ${NAMES_WITH_QUERIES} names.`),
    );
  }
}

// What depends on those of the names `bases` that the deletion of `keys` empties, or makes useless as a target.
export function dependents(bases, keys) {
  const names = bases
    .filter(({ name, recordSets = [] }) => {
      const types = keys.filter(key => key.name === name).map(({ type }) => type);
      return types.some(type => !type || TARGET_TYPES.includes(type)) || (types.length > 0 && recordSets.every(({ type }) => types.includes(type)));
    })
    .map(({ name }) => name);
  return names.length > 0 && h(Dependents, { key: names.join(), names, keys });
}

// `keys` are the record sets to delete; one without a type stands for its whole name. `before` has the versions of the names that the person
// has seen last, if somebody has changed them since. `more` has further extras of `prepare`.
export async function deleteStep(keys, before = [], more = {}) {
  const names = [...new Set(keys.map(({ name }) => name))];
  const [{ changeable }, ...bases] = await Promise.all([readForm('controls', { names }), ...names.map(readName)]);
  const denied = names.filter(name => !changeable.includes(name));
  if (denied.length > 0) {
    const which = denied.length > 1 ? `${counted(denied.length, 'name')}, such as ${denied[0]}` : denied[0];
    return {
      title: 'Delete',
      preview: problem({ message: `You cannot delete ${which} because you lack the role writer there. Ask an operator of that name.` }),
    };
  }
  const conflicts = bases.map(
    (now, i) => before[i] && before[i].generation !== now.generation && conflict(before[i], now, { advice: 'The preview below is for the live version.' }),
  );
  return prepare(
    { delete: { keys, preconditions: bases.map(precondition) } },
    {
      intro: [conflicts, planFilesNote(...bases)],
      outro: dependents(bases, keys),
      deleted: names,
      isDestructive: true,
      overtaken: () => deleteStep(keys, bases),
      undo: undoOf(bases, keys.length === 1 ? keys[0].type : undefined),
      ...(!conflicts.some(Boolean) && more),
    },
  );
}
