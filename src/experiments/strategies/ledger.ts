/** What has become of the attempts and the points of a search. A resumed search has other plain runs, and knows them again by their faults. */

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

  /** Takes all points of a run, in their order. Each is known as the nth with its selector. */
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

  /** The same for the faults at one point that make each other needless. */
  #variantOf({ point, fault: { action, reply, target, until } }: Candidate): string {
    // A test may end before a step that is held until things are quiet, so that does not stand in for an order.
    return digest([
      this.#keys.get(point),
      action,
      reply,
      target,
      ...(point.isTiming && until ? [until] : []),
    ]);
  }
}
