/** What a search has learned about the failures that it saw. */

import { maxBy } from '#common/collections';
import { increment } from '#common/counting';
import { type Action, type Fault, formatFault } from '#common/fault';
import type { Failures } from '#common/statistics/fisher';
import { isDelay } from '../faults/actions.ts';
import type { Failure, Run } from '../run.ts';
import { isCertain, isProved } from '../verdicts/found.ts';
import type { Confirmation } from './confirm.ts';
import type { Entry, History } from './history.ts';
import { shows } from './inquiry.ts';

/** How often a failure is confirmed in the hope of faults that make it certain. */
const MAX_CONFIRMATIONS = 3;

export interface Found extends Confirmation {
  readonly failure: Failure;
  /** A run that shows it. */
  readonly example: Run;
  /** The subfolder of its runs. */
  readonly group: string;
}

export interface Intolerance {
  readonly action: Action;
  readonly failure: string;
  count: number;
}

/** A failure that came under some faults, or under none, with its rate and the folder of one such run. */
export interface Occurrence extends Failures {
  readonly failure: string;
  readonly faults: readonly Fault[];
  readonly folder: string;
}

export class Findings {
  readonly #history: History;
  /** By `causeOf`. */
  readonly #found = new Map<string, Found>();
  readonly #intolerant = new Map<string, Intolerance & { readonly kind: string }>();
  readonly #confirmations = new Map<string, number>();
  #groups = 0;

  constructor(history: History) {
    this.#history = history;
  }

  /** A failure that has since come by itself needs the stronger proof after all. */
  get found(): Found[] {
    return [...this.#found.values()].filter((found) => this.#stands(found));
  }

  get intolerant(): Intolerance[] {
    return Array.from(this.#intolerant.values(), ({ action, failure, count }) => ({
      action,
      failure,
      count,
    }));
  }

  /** The wanted failures that came under a fault and have no explanation, each with its likeliest faults. */
  get unconfirmed(): Occurrence[] {
    const explained = new Set(
      [...this.found.map(({ failure }) => failure), ...this.#intolerant.values()].map(({ kind }) => kind),
    );
    const faulted = this.#history.entries.filter(({ fired }) => fired.length > 0);
    const sets = [...Map.groupBy(faulted, ({ fired }) => fired.map(formatFault).sort().join()).values()];
    const kinds = new Set(faulted.flatMap(({ failure }) => (failure?.isWanted ? failure.kind : [])));
    return [...kinds.difference(explained)].flatMap(
      (kind) =>
        maxBy(
          sets.flatMap((entries) => occurrenceIn(entries, kind) ?? []),
          ({ failed, runs, faults }) => failed / runs + failed - faults.length,
        ) ?? [],
    );
  }

  /** The failures that came without a fault, the most frequent first. */
  get flaky(): Occurrence[] {
    const { plain } = this.#history;
    const kinds = new Set(plain.flatMap(({ failure }) => failure?.kind ?? []));
    return [...kinds].flatMap((kind) => occurrenceIn(plain, kind) ?? []).sort((a, b) => b.failed - a.failed);
  }

  /** Whether a failure that came with one of some causes needs no further runs. Without them, whether any does. */
  isSettled(causes: Iterable<string> = this.#found.keys()): boolean {
    return Iterator.from(causes).some((key) => {
      const found = this.#found.get(key);
      const isExhausted = (this.#confirmations.get(key) ?? 0) >= MAX_CONFIRMATIONS;
      return found !== undefined && this.#stands(found) && (isCertain(found.under) || isExhausted);
    });
  }

  intoleranceOf(kind: string, actions: readonly Action[]): Intolerance | undefined {
    return actions.flatMap((action) => this.#intolerant.get(`${action} ${kind}`) ?? [])[0];
  }

  addIntolerance({ kind, line }: Failure, action: Action, count: number): void {
    this.#intolerant.set(`${action} ${kind}`, { kind, action, failure: line, count });
  }

  /** Keeps a result, unless an earlier one for the same failure repeats better. @returns it if it was kept */
  add(confirmed: Confirmation, kind: string, traced: Run | undefined): Found | undefined {
    const { faults, trials, under } = confirmed;
    const key = causeOf(kind, faults[0]?.action ?? 'hold');
    increment(this.#confirmations, key);
    const earlier = this.#found.get(key);
    const rate = ({ failed, runs }: Failures): number => failed / runs;
    // The run with the fewest messages has the least beside the race.
    const example =
      traced ??
      maxBy(
        trials.filter((run) => shows(run, kind)),
        ({ events }) => -events.length,
      );
    if (!example?.failure || (earlier && this.#stands(earlier) && rate(earlier.under) >= rate(under)))
      return undefined;
    const found = { ...confirmed, example, failure: example.failure, group: `failure-${++this.#groups}` };
    this.#found.set(key, found);
    return found;
  }

  #stands(found: Found): boolean {
    return isProved(found, this.#history.isFlaky(found.failure.kind));
  }
}

/** One text can have two causes, such as a delay and a cut. A pause holds its process's messages, so all delays are one. */
export function causeOf(kind: string, action: Action): string {
  return `${isDelay(action) ? 'delay' : action} ${kind}`;
}

/** @param entries with the same faults */
function occurrenceIn(entries: readonly Entry[], kind: string): Occurrence | undefined {
  const failed = entries.filter(({ failure }) => failure?.kind === kind);
  const [{ failure, fired = [], folder } = {}] = failed;
  return (
    failure &&
    folder && {
      failure: failure.line,
      faults: fired,
      failed: failed.length,
      runs: entries.length,
      folder: folder.path,
    }
  );
}
