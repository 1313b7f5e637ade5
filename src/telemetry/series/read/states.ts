/**
 * Follows the states in tables. A state is a column of text that describes a moment, such as `up` or `leader`.
 * tables/table.ts adds the cells, and `readMetricsFiles` returns three kinds of result for the analysis: states
 * that change, states that show a failure throughout (`lasting`), and cells with the text of an error (`report`).
 */

import type { Series, State, StateValue } from '../series.ts';
import { formatLabels, isOwnerKey, type Labels, normalKey, ownerOf } from './labels.ts';
import type { Origin } from './origins.ts';
import { HARM, harmOfValue, isErrorText } from './state-words.ts';
import { isStateName, isStateWord } from './tables/dimensions.ts';

/** Bounds the memory of all states. */
const MAX_STRETCHES = 200_000;
/**
 * A part that is down throughout stands out only if that happens on one node, or on at most this share of the
 * nodes: 3 of 12. On more nodes it is normal, as with a spare port.
 */
const MAX_FAILING_NODE_SHARE = 0.25;

/** The file that is being read. */
interface StateInput {
  readonly file: { readonly name: string };
  readonly origin: Origin;
  warn(problem: string): void;
  lack(problem: string): void;
}

/** Consecutive rows of one file with one value. */
interface Stretch extends StateValue {
  time: number;
  line: number;
  lastTime: number;
}

/** One column for one combination of labels. */
export interface StateTrack {
  readonly name: string;
  readonly labels: Labels;
  readonly clock: Series['clock'];
  /** The file in which the state first occurred. */
  readonly input: StateInput;
  /** Whether the column is also a label, so that several values at one time are no surprise. */
  readonly isLabel: boolean;
  /** Set for cells that report a failure: their text with each number replaced by 0. */
  readonly wording?: string;
  readonly stretches: Stretch[];
}

export class StateStore {
  readonly #tracks = new Map<string, StateTrack>();
  #size = 0;

  /**
   * The track of a state, created on first use. A state that names its instance and has real times has one track
   * for all files.
   */
  open(identity: Omit<StateTrack, 'stretches'>): StateTrack {
    const { name, labels, clock, input, wording = '' } = identity;
    const isShared = clock === 'epoch' && ownerOf(labels).instance !== undefined;
    const key = `${isShared ? '' : input.origin.files[0]?.name}\n${name}${formatLabels(labels)}${wording}`;
    const track = this.#tracks.get(key) ?? { ...identity, stretches: [] };
    if (this.#size < MAX_STRETCHES) this.#tracks.set(key, track);
    return track;
  }

  /** Records the value of a state in one row. Rows may come oldest or newest first. */
  add(
    { stretches, wording }: StateTrack,
    value: string,
    time: number,
    input: StateInput,
    line: number,
  ): void {
    const [last, file] = [stretches.at(-1), input.file.name];
    if (wording === undefined && last?.value === value && last.file === file) {
      if (time < last.time) [last.time, last.line] = [time, line];
      last.lastTime = Math.max(last.lastTime, time);
    } else if (this.#size++ < MAX_STRETCHES)
      // A copy, since a slice of the input would keep its whole chunk in memory.
      stretches.push({ value: Buffer.from(value).toString(), time, lastTime: time, file, line });
    else input.lack('has too many changes of state; only the first were read. Export a shorter time');
  }

  /** Keeps a cell that reports a failure. Cells that differ only in their numbers share a track. */
  report(identity: Omit<StateTrack, 'stretches'>, text: string, time: number, line: number): void {
    const track = this.open({ ...identity, wording: text.replace(/\d+/g, '0') });
    this.add(track, text, time, identity.input, line);
  }

  /**
   * The states that change or fail. A state whose labels name no node gets the node of the series in the same file.
   */
  finish(series: readonly Series[]): State[] {
    const nodeOfFile = new Map(series.map(({ file, node }) => [file, node]));
    const all = [...this.#tracks.values()].flatMap((track): State | [] => {
      const { name, labels, clock, input, wording, isLabel, stretches } = track;
      const { instance, group } = ownerOf(labels);
      const node = instance ?? group ?? nodeOfFile.get(input.file.name);
      const of = [...labels].flatMap(([key, value]) =>
        isOwnerKey(key) ? [] : /^\d+$/.test(value) ? `${key} ${value}` : value,
      );
      const state = { name, node, group, of, clock, values: wording === undefined ? valuesOf(track) : [] };
      if (state.values.length > 0) return state;
      const values = stretches.filter(({ value }) => wording ?? (!isLabel && isErrorText(name, value)));
      return values.length > 0
        ? { ...state, kind: 'report', values: values.sort((a, b) => a.time - b.time) }
        : [];
    });
    const columns = Map.groupBy(
      all.filter(({ kind }) => !kind),
      ({ name }) => name,
    );
    return [
      ...all.filter(({ kind, values }) => kind || values.length > 1),
      ...[...columns.values()].flatMap(findLastingFailures),
    ];
  }
}

/**
 * Finds the states of one column that show the same failure throughout and are worth reporting. The node itself may
 * be broken or have the text of an error, or a part such as a port may be broken while the same part is healthy on
 * other nodes.
 */
function findLastingFailures(column: readonly State[]): State[] {
  const firstOf = ({ values }: State): string => values[0]?.value ?? '';
  const harmOf = (state: State): number => harmOfValue(state.name, firstOf(state));
  const bad = column.filter((state) => state.values.length === 1 && harmOf(state) > 0);
  if (bad.length === 0) return [];
  const badNodes = new Set(bad.map(({ node }) => node));
  const isRare =
    badNodes.size <= Math.max(1, MAX_FAILING_NODE_SHARE * new Set(column.map(({ node }) => node)).size);
  const healthy = Map.groupBy(
    column.filter((state) => !badNodes.has(state.node) && harmOf(state) === 0),
    ({ of }) => of.join(),
  );
  return bad.flatMap((state): State | [] => {
    const { name, of } = state;
    const peers = (healthy.get(of.join()) ?? []).map(firstOf);
    const isNamed = isStateName(normalKey(name));
    const standsOut =
      isRare && peers.length > Math.min(1, of.length) && (isNamed || peers.every(isStateWord));
    const isBroken = harmOf(state) === HARM.broken && (isNamed || peers.some(isStateWord));
    const isOfNode = of.length === 0 && (isBroken || isErrorText(name, firstOf(state)));
    return standsOut || isOfNode ? { ...state, kind: 'lasting', peers } : [];
  });
}

/** The successive values of a state. Empty if two values hold at the same time. */
function valuesOf({ name, stretches, input, isLabel }: StateTrack): StateValue[] {
  const values: StateValue[] = [];
  let end = -Infinity;
  for (const { lastTime, ...stretch } of stretches.sort((a, b) => a.time - b.time)) {
    if (values.at(-1)?.value !== stretch.value) {
      if (stretch.time < end || (isLabel && stretch.time === end)) {
        if (!isLabel)
          input.warn(`column '${name}' has several values at a time, so its changes are not listed`);
        return [];
      }
      values.push(stretch);
    }
    end = Math.max(end, lastTime);
  }
  return values;
}
