/**
 * Records which attempts and points a search has tried, in a form that can be saved. A resumed search makes new plain
 * runs, so the keys are digests of faults and selectors, and not event numbers. A fault is unmasked if it fired in a
 * run where no other fault can have hidden its effect.
 */

import { increment } from '#common/counting';
import type { Attempt, Candidate } from './candidates.ts';
import { digest } from './digest.ts';
import type { Point } from './point.ts';
import type { Progress } from './progress.ts';

type SavedLedger = Progress['ledger'];
type Fate = SavedLedger['attempts'][string];

export interface Fates {
  get(attempt: Attempt): Fate | undefined;
  set(attempt: Attempt, fate: Fate): void;
}

export class Ledger {
  readonly #attempts: Map<string, Fate>;
  /** The faults that have fired where no other can have masked them, and the points that count as tried by that. */
  readonly #unmasked: Set<string>;
  readonly #tried: Set<string>;
  /** The scale of the longest scattered delay that each point, or its reply, has had. */
  readonly #scattered: Map<string, number>;
  readonly #keys = new Map<Point, string>();

  constructor(saved?: SavedLedger) {
    this.#attempts = new Map(Object.entries(saved?.attempts ?? {}));
    this.#unmasked = new Set(saved?.unmasked);
    this.#tried = new Set(saved?.tried);
    this.#scattered = new Map(Object.entries(saved?.scattered ?? {}));
  }

  get saved(): SavedLedger {
    return {
      attempts: Object.fromEntries(this.#attempts),
      unmasked: [...this.#unmasked],
      tried: [...this.#tried],
      scattered: Object.fromEntries(this.#scattered),
    };
  }

  /** Gives a key to each point of a run: its selector, and its position among the points with that selector. */
  enter(points: readonly Point[]): void {
    const counts = new Map<string, number>();
    for (const point of points) {
      const selector = JSON.stringify([
        point.selector,
        !point.event.kind.canBeHeld,
        ...(point.isTiming ? ['timing'] : []),
      ]);
      increment(counts, selector);
      this.#keys.set(point, digest([selector, counts.get(selector)]));
    }
  }

  /** @param round tells a new try of the same attempts from the earlier ones */
  fatesIn(round: number): Fates {
    // The length of a quiet period is measured anew in each plain run.
    const keyOf = (attempt: Attempt): string =>
      digest([round, attempt.map(({ fault }) => ({ ...fault, quiet_ms: fault.quiet_ms !== undefined }))]);
    return {
      get: (attempt) => this.#attempts.get(keyOf(attempt)),
      set: (attempt, fate) => void this.#attempts.set(keyOf(attempt), fate),
    };
  }

  isUnmasked(candidate: Candidate): boolean {
    return this.#unmasked.has(this.#variantOf(candidate));
  }

  noteUnmasked(candidate: Candidate): void {
    this.#unmasked.add(this.#variantOf(candidate));
  }

  isTried(point: Point): boolean {
    return this.#tried.has(this.#keys.get(point) ?? '');
  }

  noteTried(point: Point): void {
    this.#tried.add(this.#keys.get(point) ?? '');
  }

  scatteredMs(point: Point, isReply: boolean): number {
    return this.#scattered.get(this.#sideOf(point, isReply)) ?? 0;
  }

  noteScattered(point: Point, isReply: boolean, ms: number): void {
    this.#scattered.set(this.#sideOf(point, isReply), Math.max(ms, this.scatteredMs(point, isReply)));
  }

  #sideOf(point: Point, isReply: boolean): string {
    return `${this.#keys.get(point)}${isReply ? ' reply' : ''}`;
  }

  /** A key that is equal for faults at one point if trying one of them makes the others needless. */
  #variantOf({ point, fault: { action, reply, target, until } }: Candidate): string {
    // A test may end before a step that is held until the system is quiet, so such a hold does not replace one with
    // `until`.
    return digest([
      this.#keys.get(point),
      action,
      reply,
      target,
      ...(point.isTiming && until ? [until] : []),
    ]);
  }
}
