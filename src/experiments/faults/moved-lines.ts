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
  /** For each fault, the selectors that need no further look. One that has kept its line has `undefined`. */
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
   * @param events of a run under `faults`. One that has failed may have ended before a line, so nothing moves after it.
   * @returns whether the next run can hit what this one missed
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

/** Whether tracing may find this line behind an event: one of the project, or a further one of its library. */
function mayHide({ isInLibrary, libraries = [] }: Event, at: string): boolean {
  return isInLibrary === true || libraries.some((line) => line.startsWith(`${at.split('/', 1)[0]}/`));
}

/**
 * The nearest line of the same file, and of two the later, since a fix usually adds lines. If that file no longer has the
 * operation, the one line of another file that has it.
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
