/**
 * Follows the `at` of a fault to the line that its operation has moved to, as after a fix. Only the end of a run shows
 * that a line has no such event, so the run is then made again.
 */

import { distinct, maxBy, soleItem } from '#common/collections';
import { type Selector, splitLine, untilOf } from '#common/fault';
import { type Event, isUnasked } from '../events/event.ts';
import type { Fault } from './actions.ts';
import type { PlannedFault } from './firing.ts';
import { isAt, isSameFile, loadCompiler, testOf } from './matcher.ts';

type Moves = NonNullable<PlannedFault['moved']>;

export class MovedLines {
  /** Whether the preloads must find the project's line behind every call, which `fetch` and gRPC hide. */
  needsTrace = false;
  readonly #given: readonly Fault[];
  /** For each fault, the selectors that are settled, with their new lines. An unmoved line is `undefined`. */
  readonly #moves: readonly Moves[];

  constructor(given: readonly Fault[]) {
    this.#given = given;
    this.#moves = given.map(() => ({}));
  }

  /** The faults for the next run. */
  get faults(): PlannedFault[] {
    return this.#given.map((fault, i) => {
      const moved = this.#moves[i] ?? {};
      return (moved.at ?? moved.until) ? { ...fault, moved: { ...moved } } : fault;
    });
  }

  /**
   * Looks for the moved lines in a finished run. A failed run may have ended before it reached a line, so no line is
   * moved after a failed run.
   * @param events the events of a run under `faults`
   * @returns whether the next run can hit what this run missed
   */
  async learn(events: readonly Event[], hasFailed: boolean): Promise<boolean> {
    const compile = await loadCompiler(this.#given);
    const wasTraced = this.needsTrace;
    let hasMoved = false;
    for (const [i, fault] of this.#given.entries()) {
      const moves = this.#moves[i] ?? {};
      const selectors: [keyof Moves, Selector][] = [
        ['at', fault],
        ['until', untilOf(fault) ?? {}],
      ];
      for (const [key, { at, ...anywhere }] of selectors) {
        if (at === undefined || key in moves) continue;
        const matches = events.filter(isUnasked).filter(testOf(anywhere, compile));
        if (matches.some((event) => isAt(at, event))) moves[key] = undefined;
        else if (hasFailed) continue;
        else if (!wasTraced && matches.some((event) => mayHide(event, at))) this.needsTrace = true;
        else {
          const line = nearestLine(at, matches, anywhere.on !== undefined);
          if (line !== undefined) [moves[key], hasMoved] = [line, true];
        }
      }
    }
    return hasMoved || this.needsTrace !== wasTraced;
  }
}

/** Whether tracing may find the line `at` behind an event, as a line of the project or a further line of a library. */
function mayHide({ isInLibrary, libraries = [] }: Event, at: string): boolean {
  return isInLibrary === true || libraries.some((line) => line.startsWith(`${at.split('/', 1)[0]}/`));
}

/**
 * Returns the nearest line of the same file that has the operation. In a tie the later line wins, since a fix usually
 * adds lines. If the file no longer has the operation, and exactly one line elsewhere has it, returns that line.
 */
function nearestLine(at: string, matches: readonly Event[], hasWords: boolean): string | undefined {
  const { file = '', line = 0 } = splitLine(at) ?? {};
  const inFile = distinct(matches.flatMap(({ site = '', libraries = [] }) => [site, ...libraries])).flatMap(
    (site) => {
      const place = splitLine(site);
      return place && isSameFile(place.file, file) ? { site, offset: place.line - line } : [];
    },
  );
  const nearest = maxBy(inFile, ({ offset }) => Number(offset > 0) - 2 * Math.abs(offset));
  return nearest?.site ?? (hasWords ? soleItem(distinct(matches.map(({ site }) => site))) : undefined);
}
