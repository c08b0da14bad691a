// When plans were opened, sealed, made live and cleaned up, drawn along one axis.
import { LOCAL, stream } from './api.js';
import { clock, duration, planLink, tags } from './parts.js';

const { circle, div, li, line, ol, p, span, svg, text, title } = tags;

const AGES = [60, 3600, 86400, 7 * 86400];
const STEPS = ['opened', 'sealed', 'made live', 'cleaned up'];

const age = at => Math.max(0, (Date.now() - new Date(at)) / 1000);

// Follows the audit log until the returned function is called. `changed` gets the time at which each plan became live first, by
// generation.
export function followMadeLive(changed, failed) {
  const times = {};
  let afterSequence;
  return stream(
    'AuditService/StreamAudit',
    () => ({ follow: true, afterSequence, read: LOCAL }),
    ({ entries = [], lastSequence }) => {
      const fresh = entries.filter(({ enactedPlan, unchanged }) => enactedPlan && !unchanged && !times[enactedPlan]);
      fresh.forEach(({ enactedPlan, at }) => {
        times[enactedPlan] ||= at;
      });
      if (fresh.length > 0 || !afterSequence) {
        changed(times);
      }
      afterSequence = lastSequence || afterSequence;
    },
    error => {
      // The store may no longer keep the next entry.
      afterSequence = undefined;
      failed(error);
    },
  );
}

const mark = (step, x) =>
  step === 'cleaned up'
    ? line({ class: 'ended', x1: x, x2: x, y1: 2, y2: 14 })
    : circle({ class: step.replace(' ', '-'), cx: x, cy: 8, r: step === 'made live' ? 5 : 3.5 });

const legend = () =>
  p(
    { class: 'quiet', 'aria-hidden': true },
    STEPS.map(step => span({ class: 'key' }, svg({ class: 'lane' }, mark(step, 8)), step)),
  );

// Each plan has a lane. The axis is logarithmic, because recent steps lie closer together.
export function timeline(plans, live) {
  const oldest = Math.max(60, ...plans.map(plan => age(plan.openedAt)));
  const place = seconds => `${100 - (100 * Math.log1p(seconds)) / Math.log1p(oldest)}%`;
  const lane = ({ generation, live: isLive, openedAt, sealedAt, cleanedAt }) => {
    const steps = [openedAt, sealedAt, live[generation], cleanedAt].map((at, i) => [STEPS[i], at]).filter(([, at]) => at);
    const words = steps.map(([step, at]) => `${step} at ${clock(at)}`).join(', ');
    return li(
      {},
      planLink(generation),
      svg(
        { class: 'lane', role: 'img', 'aria-label': words },
        title({}, words),
        line({ class: isLive > 0 && 'live', x1: place(age(openedAt)), x2: cleanedAt ? place(age(cleanedAt)) : '100%', y1: 8, y2: 8 }),
        steps.map(([step, at]) => mark(step, place(age(at)))),
      ),
    );
  };
  return div(
    {},
    legend(),
    ol(
      { class: 'timeline' },
      plans.map(lane),
      li(
        { 'aria-hidden': true },
        span({}, 'age'),
        svg(
          { class: 'lane' },
          AGES.filter(seconds => seconds < oldest / 2).map(seconds => text({ x: place(seconds), y: 12 }, duration(seconds))),
          text({ x: '100%', y: 12 }, 'now'),
        ),
      ),
    ),
  );
}
