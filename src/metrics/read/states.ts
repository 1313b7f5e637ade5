/** Follows the columns of a table that hold a state, such as `up` or `leader`, and keeps those that change. */

import type { Series, State, StateValue } from '../series.ts';
import { formatLabels, isOwnerKey, type Labels, ownerOf } from './labels.ts';
import type { Origin } from './origins.ts';

/** Bounds the memory of all states. */
const MAX_STRETCHES = 200_000;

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
  /** The file in which it first occurred. */
  readonly input: StateInput;
  /** Whether the column is also a label, so that several values at one time are no surprise. */
  readonly isLabel: boolean;
  readonly stretches: Stretch[];
}

export class StateStore {
  readonly #tracks = new Map<string, StateTrack>();
  #size = 0;

  /** A state that names its instance and has real times is the same in whatever file it occurs. */
  open(identity: Omit<StateTrack, 'stretches'>): StateTrack {
    const { name, labels, clock, input } = identity;
    const isShared = clock === 'epoch' && ownerOf(labels).instance !== undefined;
    const key = `${isShared ? '' : input.origin.files[0]?.name}\n${name}${formatLabels(labels)}`;
    const track = this.#tracks.get(key) ?? { ...identity, stretches: [] };
    if (this.#size < MAX_STRETCHES) this.#tracks.set(key, track);
    return track;
  }

  /** Rows may come oldest or newest first. */
  add({ stretches }: StateTrack, value: string, time: number, input: StateInput, line: number): void {
    const [last, file] = [stretches.at(-1), input.file.name];
    if (last?.value === value && last.file === file) {
      if (time < last.time) [last.time, last.line] = [time, line];
      last.lastTime = Math.max(last.lastTime, time);
    } else if (this.#size++ < MAX_STRETCHES)
      // A copy, since a slice of the input would keep its whole chunk in memory.
      stretches.push({ value: Buffer.from(value).toString(), time, lastTime: time, file, line });
    else input.lack('has too many changes of state; only the first were read. Export a shorter time');
  }

  /** The states that change. Where no label names the node, it is that of the series in the same file. */
  finish(series: readonly Series[]): State[] {
    const nodeOfFile = new Map(series.map(({ file, node }) => [file, node]));
    return [...this.#tracks.values()].flatMap((track): State | [] => {
      const { name, labels, clock, input } = track;
      const values = valuesOf(track);
      if (values.length < 2) return [];
      const { instance, group } = ownerOf(labels);
      const node = instance ?? group ?? nodeOfFile.get(input.file.name);
      const of = [...labels].flatMap(([key, value]) =>
        isOwnerKey(key) ? [] : /^\d+$/.test(value) ? `${key} ${value}` : value,
      );
      return { name, node, group, of, clock, values };
    });
  }
}

/** The successive values. None if two of them hold at the same time. */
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
