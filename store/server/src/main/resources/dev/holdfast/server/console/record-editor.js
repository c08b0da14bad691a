// The form of one record set. The node says which fields each type has, and finds the problems in them.

import { ApiError, readForm } from './api.js';
import { capitalized, checkbox, textField } from './fields.js';
import { policyOf, recordSetOf } from './live-name.js';
import { allValues, policyLines, tags } from './parts.js';
import { Component } from './preact.js';

const { button, div, fieldset, label, legend, optgroup, option, p, select } = tags;

const COMMON_TYPES = ['A', 'AAAA', 'CNAME', 'MX', 'TXT', 'SRV', 'CAA', 'NS', 'PTR', 'HTTPS'];
const USUAL_TTL = '300';

// The fields that hold a few characters, and examples for those whose label is not enough.
const NARROW = ['preference', 'priority', 'weight', 'port', 'flags', 'tag', 'order'];
const EXAMPLES = {
  A: ['192.0.2.1'],
  AAAA: ['2001:db8::1'],
  CNAME: ['www.example.'],
  MX: ['10', 'mail.example.'],
  TXT: ['v=spf1 mx -all'],
  SRV: ['10', '5', '5060', 'sip.example.'],
  CAA: ['0', 'issue', 'letsencrypt.org'],
  NS: ['ns1.example.'],
  PTR: ['www.example.'],
  HTTPS: ['1 . alpn=h2,h3'],
};

let known;

// The record types with their fields.
export async function readTypes() {
  known ||= (await readForm('types')).types;
  return known;
}

// `own` is a type to offer even if the node does not list it.
export function typeOptions(types, own) {
  const rare = new Set([...types.map(({ type }) => type), own].filter(type => type && !COMMON_TYPES.includes(type)).sort());
  return [
    COMMON_TYPES.map(type => option({ value: type }, type)),
    optgroup(
      { label: 'Other types' },
      [...rare].map(type => option({ value: type }, type)),
    ),
  ];
}

const layoutOf = type => known.find(one => one.type === type) || { labels: ['value'] };

const emptyRow = type => ({ texts: layoutOf(type).labels.map(() => ''), weight: '1' });

// What the person has typed. It starts from `recordSet`, which is absent for a new one.
export async function newDraft(name, { type = 'A', ttlSeconds = 0, values = [], weights } = { ttlSeconds: USUAL_TTL }) {
  const [{ rows }] = await Promise.all([readForm('values', { type, values }), readTypes()]);
  return {
    name,
    type,
    ttl: String(ttlSeconds),
    rows: rows.length > 0 ? rows.map((texts, i) => ({ texts, weight: String(weights?.[i] ?? 1) })) : [emptyRow(type)],
    rowsOfOtherLayouts: {},
    isWeighted: Boolean(weights),
  };
}

// The record set of the API. Without `zone`, the draft's name is absolute. Without `withValues`, only name, type and TTL are read.
export async function readDraft(draft, zone, withValues) {
  const filled = draft.rows.filter(({ texts }) => texts.some(text => text.trim()));
  draft.rows = filled.length > 0 ? filled : draft.rows.slice(0, 1);
  const { name, type, ttl, isWeighted } = draft;
  const rows = withValues ? draft.rows : [];
  const weights = isWeighted && layoutOf(type).mayHaveWeights ? rows.map(({ weight }) => weight) : [];
  return (await readForm('record-set', { zone, name, type, ttl, values: rows.map(({ texts }) => texts), weights })).recordSet;
}

// Only the TTL changes, unless the person has chosen to replace the routing policy.
export const keepsPolicy = (draft, base) => Boolean(policyOf(base, draft.type)) && !draft.isStatic;

// What the form does not show stays as it is: the variants, and the answer of a routing policy, whose repetition changes only the TTL.
export function wanted(typed, draft, base) {
  const live = recordSetOf(base, typed.type);
  if (!keepsPolicy(draft, base)) {
    return { ...typed, variants: draft.dropsVariants ? undefined : live?.variants };
  }
  if (!live) {
    throw new ApiError({ message: 'The record set has no answer at present, so only its plan file can change its TTL.' });
  }
  return { ...live, name: typed.name, ttlSeconds: typed.ttlSeconds };
}

// Edits `draft`. `base` is the name as it was read. With a `zone`, the name can be typed. One of several editors in a form has a `prefix`
// for its fields, and changes neither the type nor the routing policy.
export class RecordEditor extends Component {
  static defaultProps = { prefix: '' };

  redraw = () => this.forceUpdate();

  // The arrow keys pass through other types on their way, so the rows of each layout are kept.
  changeType(type) {
    const { draft } = this.props;
    draft.rowsOfOtherLayouts[draft.rows[0].texts.length] = draft.rows;
    draft.rows = draft.rowsOfOtherLayouts[layoutOf(type).labels.length] || [emptyRow(type)];
    draft.type = type;
    this.outdate();
  }

  // Problems belong to positions, so they no longer fit after the rows have changed.
  outdate(focusedRow) {
    this.outdated = this.props.problems;
    this.forceUpdate(() => focusedRow !== undefined && document.getElementById(`field-${this.props.prefix}values.${focusedRow}.0`).focus());
  }

  row({ texts }, i, problems) {
    const { draft, prefix } = this.props;
    const { labels, mayHaveWeights } = layoutOf(draft.type);
    const remove = () => {
      draft.rows.splice(i, 1);
      this.outdate(Math.max(0, i - 1));
    };
    return div(
      { class: 'value', role: 'group', 'aria-label': `Value ${i + 1}` },
      labels.map((text, j) =>
        textField(capitalized(text), texts, j, {
          name: `${prefix}values.${i}.${j}`,
          problem: problems[`values.${i}.${j}`],
          width: NARROW.includes(text) ? 'narrow' : '',
          control: ['text', 'value'].includes(text) ? 'growing' : 'line',
          placeholder: EXAMPLES[draft.type]?.[j],
          first: i === 0 && j === 0 && !this.props.zone && !prefix,
        }),
      ),
      mayHaveWeights &&
        draft.isWeighted &&
        textField('Weight', draft.rows[i], 'weight', {
          name: `${prefix}weights.${i}`,
          problem: problems[`weights.${i}`],
          width: 'narrow',
          inputmode: 'numeric',
        }),
      draft.rows.length > 1 && button({ type: 'button', 'aria-label': `Remove value ${i + 1}`, onClick: remove }, 'Remove'),
    );
  }

  values(problems) {
    const { draft, base } = this.props;
    const { variants } = recordSetOf(base, draft.type) || {};
    const add = () => this.outdate(draft.rows.push(emptyRow(draft.type)) - 1);
    return [
      fieldset(
        {},
        legend({}, variants && !draft.dropsVariants ? 'Values of the default rule' : 'Values'),
        draft.rows.map((row, i) => this.row(row, i, problems)),
        div(
          { class: 'actions' },
          button({ type: 'button', onClick: add }, 'Add a value'),
          layoutOf(draft.type).mayHaveWeights && checkbox('Answer with one value, chosen by weight', draft, 'isWeighted', this.redraw),
        ),
      ),
      variants &&
        div(
          { class: 'aside' },
          p(
            {},
            draft.dropsVariants
              ? 'These variants are removed, so all clients get the values above:'
              : 'Some clients get these variants, which stay as they are:',
          ),
          div(
            { class: 'records' },
            allValues({ variants }).map(line => div({}, line)),
          ),
          checkbox('Remove the variants', draft, 'dropsVariants', this.redraw),
        ),
    ];
  }

  render({ draft, base, zone, prefix, problems: found }) {
    const problems = found === this.outdated ? {} : found;
    const onlyTtl = keepsPolicy(draft, base);
    return div(
      { class: 'editor' },
      div(
        { class: 'value' },
        zone &&
          textField('Name', draft, 'name', {
            problem: problems.name,
            hint: `Relative to ${zone} Leave it empty for the apex.`,
            placeholder: 'www',
            first: true,
          }),
        !prefix &&
          div(
            { class: 'field narrow' },
            label({ for: 'field-type' }, 'Type'),
            select({ id: 'field-type', value: draft.type, onChange: event => this.changeType(event.target.value) }, typeOptions(known, draft.type)),
          ),
        textField('TTL', draft, 'ttl', {
          name: `${prefix}ttl`,
          problem: problems.ttl,
          hint: !prefix && 'Seconds, or 1h',
          width: 'narrow',
          first: onlyTtl && !prefix,
          typed: () => {
            draft.isTtlTyped = true;
          },
        }),
      ),
      policyOf(base, draft.type) &&
        div(
          { class: 'aside' },
          p(
            {},
            onlyTtl
              ? 'This routing policy selects the values. It stays, and only the TTL changes:'
              : 'This routing policy is removed, so the record set no longer fails over:',
          ),
          div(
            { class: 'records' },
            policyLines(base.definition)
              .filter(line => line.startsWith(`${draft.type} `))
              .map(line => div({}, line)),
          ),
          !prefix && checkbox('Replace the routing policy with static values', draft, 'isStatic', this.redraw),
        ),
      !onlyTtl && this.values(problems),
    );
  }
}
