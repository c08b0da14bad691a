// The DNS queries of the last minutes at all nodes. Any client can choose a name, so names are only ever shown as text.
import { call } from './api.js';
import { absolute, field, filterForm, filters, nameField } from './filters.js';
import { badge, cut, grid, loaded, part, problem, tags } from './parts.js';
import { poll } from './polling.js';

const { a, div, h1, span } = tags;

const EVERY = 5000;
const SHOWN = 15;

export function start(_, set) {
  const read = () => {
    const { zone, minutes } = filters();
    return call('TrafficService/ReadTraffic', { zone: zone && absolute(zone), minutes, limit: SHOWN });
  };
  const { refresh, stop } = poll(read, (traffic, error) => set({ traffic, error }), EVERY);
  set({ refresh });
  return stop;
}

const figures = ({ queries = 0, perSecond = 0 }) => [String(queries), perSecond.toFixed(1)];

const list = (title, column, counts = [], show = key => key) =>
  part(
    title,
    grid(
      title,
      [column, 'queries', 'QPS'],
      counts.map(count => [show(count.key), ...figures(count)]),
      'No queries',
    ),
  );

const zoneLink = zone => (zone ? a({ href: `#/traffic?${new URLSearchParams({ ...filters(), zone })}` }, zone) : '(no zone)');

const nodeRow = node =>
  node.problem ? [node.nodeId, badge('bad', 'missing'), '', ''] : [node.nodeId, `${Math.round(parseFloat(node.covered))} s`, ...figures(node)];

const lists = ({ nodes, responseCodes, zones, names, clientNetworks, estimated, partial }) => [
  nodes.map(node => node.problem && problem({ message: node.problem })),
  cut(partial, 'The statistics cover only the zones and names that you may read.'),
  cut(estimated, 'The counts are estimates, and rare entries may be missing.'),
  div(
    { class: 'traffic' },
    part('Nodes', grid('Nodes', ['node', 'covers', 'queries', 'QPS'], nodes.map(nodeRow))),
    list('Responses', 'response', responseCodes),
    list('Zones', 'zone', zones, zoneLink),
    list('Client networks', 'network', clientNetworks),
    list('Names', 'name', names, name => span({}, name)),
  ),
];

export const view = ({ traffic, error, refresh }) => [
  h1({}, 'Traffic'),
  filterForm('Show', refresh, nameField('Zone', 'zone'), field('Minutes', 'minutes', { type: 'number', min: 1, max: 15, placeholder: '5' })),
  loaded(traffic, error, lists),
];
