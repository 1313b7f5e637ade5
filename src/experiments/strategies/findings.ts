/**
 * Keeps what a search has learned about each failure that it saw. A failure is found if a proof has tied it to some
 * faults, intolerant if only a long delay or nearly any delay causes it, and otherwise unconfirmed. Its kind is a
 * digest of its text without numbers and ids, and its cause is the kind together with the fault's action.
 */

import { maxBy } from '#common/collections';
import { increment } from '#common/counting';
import { type Action, formatFault } from '#common/fault';
import type { Failures } from '#common/statistics/fisher';
import { isDelay, isPartition } from '../faults/actions.ts';
import type { Failure, Run } from '../run.ts';
import { isCertain, isProved } from '../verdicts/found.ts';
import type { Confirmation } from './confirm.ts';
import type { Entry, History } from './history.ts';
import { shows } from './inquiry.ts';
import type { Progress } from './progress.ts';

/** A failure is proved up to three times, in the hope of finding faults that repeat it more reliably. */
const MAX_CONFIRMATIONS = 3;

export interface Found extends Confirmation {
  readonly failure: Failure;
  /** A run that shows it. */
  readonly example: Run;
  /** The subfolder of its runs. */
  readonly group: string;
  /** The runs among which it was proved. In a suite they are those of its test alone. */
  readonly history: History;
}

export type Intolerance = Omit<Progress['intolerant'][number], 'kind'>;

/** A failure that came under some faults, or under none, with its rate and the folder of one such run. */
export type Occurrence = Progress['unconfirmed'][number];

export class Findings {
  readonly #history: History;
  /** By `causeOf`. */
  readonly #found = new Map<string, Found>();
  readonly #intolerant = new Map<string, Progress['intolerant'][number]>();
  readonly #confirmations = new Map<string, number>();
  /** What the search that this one resumes has proved. */
  readonly #earlier: Progress['proved'];
  #groups = 0;

  constructor(history: History, earlier?: Progress) {
    this.#history = history;
    this.#earlier = earlier?.proved ?? [];
    for (const one of earlier?.intolerant ?? [])
      this.#intolerant.set(`${one.action} ${one.kind}`, { ...one });
  }

  get saved(): Pick<Progress, 'proved' | 'intolerant' | 'unconfirmed'> {
    return { proved: this.proved, intolerant: this.#standing, unconfirmed: this.unconfirmed };
  }

  /** The causes of `found`, and those that were proved before the search was resumed. */
  get proved(): Progress['proved'] {
    const own = [...this.#found].filter(([, found]) => this.#stands(found));
    return [
      ...this.#earlier,
      ...own.map(([cause]) => ({ cause, kind: cause.slice(cause.indexOf(' ') + 1) })),
    ];
  }

  /**
   * The proved failures. A failure that has since occurred without a fault stays only if it meets the stricter rule of
   * proof.
   */
  get found(): Found[] {
    return [...this.#found.values()].filter((found) => this.#stands(found));
  }

  get intolerant(): Intolerance[] {
    const proved = new Set(this.proved.map(({ cause }) => cause));
    return this.#standing
      .filter(({ kind, action }) => !proved.has(causeOf(kind, action)))
      .map(({ kind: _kind, ...intolerance }) => intolerance);
  }

  /**
   * The intolerances that still hold. If a failure has since occurred without a fault, the delays may not have caused
   * it.
   */
  get #standing(): Progress['intolerant'] {
    return [...this.#intolerant.values()].filter(
      ({ kind, action }) => isPartition(action) || !this.#history.isFlaky(kind),
    );
  }

  /**
   * The failures that are neither proved nor intolerant, each with the faults likeliest to cause it. Wanted failures
   * come first. A failure that has occurred without a fault is listed without faults.
   */
  get unconfirmed(): Occurrence[] {
    const proved = new Set(this.proved.map(({ kind }) => kind));
    const intolerant = new Set(this.#standing.map(({ kind }) => kind));
    const entries = this.#history.allEntries;
    const kinds = new Set(
      entries.flatMap(({ failure, fired }) => {
        if (failure === undefined || proved.has(failure.kind)) return [];
        const isOfDelays = fired.length > 0 && fired.every(({ action }) => isDelay(action));
        return isOfDelays && intolerant.has(failure.kind) ? [] : failure.kind;
      }),
    );
    if (kinds.size === 0) return [];
    const byFaults = Map.groupBy(entries, ({ fired }) => fired.map(formatFault).sort().join());
    const likeliestOf = (kind: string): Occurrence | undefined =>
      occurrenceIn(byFaults.get('') ?? [], kind) ??
      maxBy(
        [...byFaults.values()].flatMap((some) => occurrenceIn(some, kind) ?? []),
        ({ failed, runs, faults }) => failed / runs + failed - faults.length,
      );
    return [...kinds]
      .flatMap((kind) => likeliestOf(kind) ?? [])
      .sort((a, b) => Number(b.isWanted) - Number(a.isWanted));
  }

  /** The failures that came without a fault, the most frequent first. */
  get flaky(): Occurrence[] {
    const plain = this.#history.allEntries.filter(({ fired }) => fired.length === 0);
    const kinds = new Set(this.#history.plain.flatMap(({ failure }) => failure?.kind ?? []));
    return [...kinds].flatMap((kind) => occurrenceIn(plain, kind) ?? []).sort((a, b) => b.failed - a.failed);
  }

  /**
   * Whether any of the causes is proved well enough to need no further runs. By default, all proved causes are checked.
   */
  isSettled(causes: Iterable<string> = this.proved.map(({ cause }) => cause)): boolean {
    return Iterator.from(causes).some((key) => {
      if (this.#earlier.some(({ cause }) => cause === key)) return true;
      const found = this.#found.get(key);
      const isExhausted = (this.#confirmations.get(key) ?? 0) >= MAX_CONFIRMATIONS;
      return found !== undefined && this.#stands(found) && (isCertain(found.under) || isExhausted);
    });
  }

  intoleranceOf(kind: string, actions: readonly Action[]): Intolerance | undefined {
    return actions.flatMap((action) => this.#intolerant.get(`${action} ${kind}`) ?? [])[0];
  }

  addIntolerance(kind: string, intolerance: Intolerance): void {
    this.#intolerant.set(`${intolerance.action} ${kind}`, { kind, ...intolerance });
  }

  /**
   * Takes over a failure that the search of a single test has proved.
   * @param kind the kind of that failure in the suite
   */
  adopt(found: Found, kind: string): Found {
    const key = causeOf(kind, found.faults[0]?.action ?? 'hold');
    const own = { ...found, group: `failure-${++this.#groups}` };
    this.#found.set(key, own);
    this.#confirmations.set(key, MAX_CONFIRMATIONS);
    return own;
  }

  /**
   * Keeps a proof, unless an earlier proof of the same failure repeats at least as well.
   * @returns the finding, if it was kept
   */
  add(confirmed: Confirmation, kind: string, traced: Run | undefined): Found | undefined {
    const { faults, trials, under } = confirmed;
    const key = causeOf(kind, faults[0]?.action ?? 'hold');
    increment(this.#confirmations, key);
    const earlier = this.#found.get(key);
    const rate = ({ failed, runs }: Failures): number => failed / runs;
    // The run with the fewest events makes the clearest example.
    const example =
      traced ??
      maxBy(
        trials.filter((run) => shows(run, kind)),
        ({ events }) => -events.length,
      );
    if (!example?.failure || (earlier && this.#stands(earlier) && rate(earlier.under) >= rate(under)))
      return undefined;
    const found = {
      ...confirmed,
      example,
      failure: example.failure,
      group: `failure-${++this.#groups}`,
      history: this.#history,
    };
    this.#found.set(key, found);
    return found;
  }

  #stands(found: Found): boolean {
    return isProved(found, found.history.isFlaky(found.failure.kind));
  }
}

/**
 * Names the cause of a failure. The same text can have two causes, such as a delay and a cut. All delays count as one
 * cause, since a pause also holds the messages of its process.
 */
export function causeOf(kind: string, action: Action): string {
  return `${isDelay(action) ? 'delay' : action} ${kind}`;
}

/** @param entries with the same faults */
function occurrenceIn(entries: readonly Entry[], kind: string): Occurrence | undefined {
  const failed = entries.filter(({ failure }) => failure?.kind === kind);
  const [{ failure, fired = [], folder, timeoutMs } = {}] = failed;
  return (
    failure &&
    folder && {
      kind,
      isWanted: failure.isWanted,
      failure: failure.line,
      test: failure.test,
      faults: [...fired],
      timeoutMs,
      failed: failed.length,
      // In a suite, a run has an entry for each test that failed.
      runs: new Set(entries.map((entry) => entry.folder)).size,
      folder: folder.path,
    }
  );
}
