/**
 * Finds and describes changes of state in metrics. A state is a column with words instead of numbers, such as
 * an interface's `up` or `down`. There is one change for each subject (a node with its labels). A state with
 * a `kind` shows a failure without changing: a `report` holds error messages, and a `lasting` state is bad
 * from its first value. `harm` is the weight in the ranking of suspects.
 */

import { distinct, firstOfEach } from '#common/collections';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { HARM, harmOfValue } from '#telemetry/series/read/state-words';
import type { State, StateValue } from '#telemetry/series/series';
import type { TimeWindow } from '#telemetry/series/signal';
import type { Difference } from '../requests/difference.ts';
import { formatTime } from './describe.ts';

/** What some devices put before each value of an enumeration: `im-state-` in `im-state-up`. */
const VALUE_PREFIX = /^.{0,60}(?:state|status)[-_](?=.)/i;
const MAX_CHARS = 80;
const MAX_REPORT_CHARS = 200;
/** How many changes of one column, and columns of one subject, are spelled out. The rest are counted. */
const SHOWN = { changes: 3, columns: 3 };

export interface StateChange {
  readonly node: string | undefined;
  /** The node and the labels: `leaf4 eth0`. It may be empty. */
  readonly subject: string;
  /** The worst first. Of the columns that change alike, only the one with the shortest name. */
  readonly states: readonly [State, ...State[]];
  /** The first change of the first state, or the first cell of a failure. */
  readonly first: StateValue;
  /** Undefined if the first state is not back at a sound value. */
  readonly end: number | undefined;
  /** 0 unless a state turns to a word of failure. */
  readonly harm: number;
}

/** The worst first. */
export function findStateChanges(all: readonly State[], window: TimeWindow): StateChange[] {
  const asked = all.map((state) => within(state, window));
  const subjectOf = ({ node, of }: State): string => distinct([node ?? [], of].flat()).join(' ');
  const subjects = Map.groupBy(
    asked.filter(({ kind, values }) => !kind && values.length > 1),
    subjectOf,
  );
  const failures = asked.flatMap((state): StateChange | [] => {
    const {
      node,
      kind,
      values: [first],
    } = state;
    const end = kind === 'report' ? state.values.at(-1)?.time : undefined;
    const subject = quoteLine(subjectOf(state));
    return kind && first
      ? { node, subject, states: [state], first, end, harm: HARM[kind === 'report' ? 'report' : 'broken'] }
      : [];
  });
  return [...subjects]
    .flatMap(([subject, subjectStates]): StateChange | [] => {
      subjectStates.sort((a, b) => harmOf(b) - harmOf(a) || a.name.length - b.name.length);
      const [state, ...others] = firstOfEach(subjectStates, ({ values }) =>
        values.map(({ value, time }, i) => `${value} ${i && time}`).join(),
      );
      const [first, last] = [state?.values[1], state?.values.at(-1)];
      if (state === undefined || first === undefined || last === undefined) return [];
      const end = harmOfValue(state.name, last.value) === 0 ? last.time : undefined;
      const states = [state, ...others] as const;
      return { node: state.node, subject: quoteLine(subject), states, first, end, harm: harmOf(state) };
    })
    .concat(failures)
    .sort((a, b) => b.harm - a.harm || a.first.time - b.first.time);
}

/** The values of a state within a window, beginning with the one that holds when the window starts. */
function within(state: State, { sinceMs = -Infinity, untilMs = Infinity }: TimeWindow): State {
  if (state.clock !== 'epoch') return state;
  const values = state.values.filter(
    ({ time }, i) =>
      time <= untilMs &&
      (state.kind === 'report' ? time : (state.values[i + 1]?.time ?? Infinity)) >= sinceMs,
  );
  return { ...state, values };
}

/** A turn from one word of failure to another does no further harm. */
function harmOf({ name, values }: State): number {
  const harms = values.map(({ value }) => harmOfValue(name, value));
  return harms.reduce((most, harm, i) => (harms[i - 1] === 0 ? Math.max(most, harm) : most), 0);
}

/**
 * `state up, then admin-down at 17:41:29`
 * @param at words a time since the epoch
 */
export function describeStates({ states }: StateChange, at?: (timeMs: number) => string): string {
  const describe = (state: State, i: number): string => {
    const { value = '', file = '' } = state.values[1] ?? {};
    // Two tables may each have a column `state`.
    const isRepeated = states.findIndex(({ name }) => name === state.name) < i;
    const name = isRepeated
      ? (VALUE_PREFIX.exec(value)?.[0].slice(0, -1) ?? `${state.name} (${file})`)
      : state.name;
    const wordOf = ({ value }: StateValue): string => quoteLine(value.replace(VALUE_PREFIX, ''), MAX_CHARS);
    const when = ({ time }: StateValue): string =>
      at && state.clock === 'epoch' ? at(time) : formatTime(time, state);
    const [first, last] = [state.values[0], state.values.at(-1)];
    if (first && last && state.kind === 'report') {
      const [count, isVaried] = [
        state.values.length,
        state.values.some((held) => held.value !== first.value),
      ];
      const times = count > 1 ? `${count} times from ${when(first)} to` : 'at';
      return `${quoteLine(name)} ${isVaried ? 'like ' : ''}"${quoteLine(first.value, MAX_REPORT_CHARS)}" ${times} ${when(last)}`;
    }
    if (first && state.kind === 'lasting') {
      const { peers = [] } = state;
      const words = listAndCount(distinct(peers), SHOWN.changes, (value) => wordOf({ ...first, value }));
      const others = peers.length > 0 ? `, against ${words} on ${counted(peers.length, 'other node')}` : '';
      return `${quoteLine(name)} ${wordOf(first)} from its first value at ${when(first)}${others}`;
    }
    const steps = state.values.map((held, step) =>
      step === 0 ? wordOf(held) : `${wordOf(held)} at ${when(held)}`,
    );
    const further = steps.length - 1 - SHOWN.changes;
    const rest = further > 0 ? `, and ${counted(further, 'more change')}, last to ${steps.at(-1)}` : '';
    const failures = firstOfEach(state.values, ({ value }) => value)
      .filter((held) => harmOfValue(state.name, held.value) > 0 && held.value !== last?.value)
      .filter((held) => !state.values.slice(0, SHOWN.changes + 1).includes(held));
    const between = listAndCount(failures, SHOWN.changes, (held) => `${wordOf(held)} at ${when(held)}`);
    return `${quoteLine(name)} ${steps.slice(0, SHOWN.changes + 1).join(', then ')}${rest}${failures.length > 0 ? ` (in between ${between})` : ''}`;
  };
  const further = states.length - SHOWN.columns;
  const rest = further > 0 ? [`${counted(further, 'more column')} changed`] : [];
  return [...states.slice(0, SHOWN.columns).map(describe), ...rest].join('; ');
}

/** `leaf4 eth0: state up, then admin-down at 17:41:29` */
export function describeStateChange(change: StateChange, at?: (timeMs: number) => string): string {
  return [change.subject, describeStates(change, at)].filter(Boolean).join(': ');
}

export function stateRow(change: StateChange): Difference {
  const { node = '', first, end, harm } = change;
  return {
    measure: change.states[0].kind === 'report' ? 'errors' : 'uptime',
    component: node,
    service: node,
    harm,
    scope: 'own',
    period: { startMs: first.time, endMs: end },
    file: first.file,
    line: first.line,
    why: describeStateChange(change),
  };
}
