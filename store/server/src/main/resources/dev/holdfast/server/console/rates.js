// DNS queries per second, from the counters of all nodes.
import { call } from './api.js';
import { poll } from './polling.js';

const SAMPLES = 60;

const sum = codes => Object.values(codes).reduce((total, rate) => total + rate, 0);

// By response code. A node that has restarted counts from 0 again.
const perSecond = (before = [], after = [], seconds) =>
  Object.fromEntries(after.map(({ rcode, count }) => [rcode, Math.max(0, count - (before.find(one => one.rcode === rcode)?.count || 0)) / seconds]));

function next(last, status) {
  const at = Date.now();
  if (!last?.status) {
    return { at, status, totals: [] };
  }
  const seconds = (at - last.at) / 1000;
  const codes = perSecond(last.status.dnsReplies, status.dnsReplies, seconds);
  const earlier = new Map((last.status.zoneReplies || []).map(({ zone, replies }) => [zone, replies]));
  const zones = new Map((status.zoneReplies || []).map(({ zone, replies }) => [zone, perSecond(earlier.get(zone), replies, seconds)]));
  return { at, status, codes, zones, totals: [...last.totals, sum(codes)].slice(-SAMPLES) };
}

// `done` gets, for each node, either `error` or its rates: `codes`, `zones`, and the last `totals`.
export function followRates(request, done) {
  let nodes = {};
  return poll(async () => {
    const { members = [], nodeId: own } = await call('ClusterService/Status');
    nodes = Object.fromEntries(
      await Promise.all(
        members.map(async ({ nodeId: id }) => [
          id,
          await call('ClusterService/Status', request, id === own ? '' : id).then(
            status => next(nodes[id], status),
            error => ({ error }),
          ),
        ]),
      ),
    );
    return nodes;
  }, done).stop;
}

// The rates of one zone at all nodes together; undefined if no node counts it.
export function zoneRates(nodes, zone) {
  const counted = Object.values(nodes).flatMap(node => Object.entries(node.zones?.get(zone) || {}));
  const codes = {};
  for (const [code, rate] of counted) {
    codes[code] = (codes[code] || 0) + rate;
  }
  return counted.length > 0 ? codes : undefined;
}

export const rateText = codes =>
  Object.entries(codes)
    .filter(([, rate]) => rate > 0)
    .map(([code, rate]) => `${code}\u00a0${rate.toFixed(rate < 10 ? 1 : 0)}/s`)
    .join(', ') || 'no queries';
