import type { ServedRequest } from '../../logs/requests/served-request.ts';
import { hashOfId } from '../id-set.ts';

/** When a request was in the hands of a service, in milliseconds since the epoch. */
export interface Span {
  startMs: number;
  endMs: number;
}

const MOST = 256;
/** One request may call a service several times. */
const MOST_EACH = 4;

/** A sample of the requests that one stream served, by the hashes of their ids: all streams keep the same ids. */
export class RequestSpans {
  readonly byId = new Map<number, Span[]>();
  /** Ids whose hash has none of these bits are kept. */
  #mask = 0;

  /** `timeMs`: that of its record. */
  add({ id, durationMs, isLoggedAtEnd }: ServedRequest, timeMs: number): void {
    if (id === undefined || durationMs === undefined) return;
    const hash = hashOfId(id);
    if ((hash & this.#mask) !== 0) return;
    const startMs = isLoggedAtEnd ? timeMs - durationMs : timeMs;
    this.#keep(hash, [{ startMs, endMs: startMs + durationMs }]);
    this.#bound();
  }

  /** Joins what another saw of the same stream, in any order. */
  merge(other: RequestSpans): void {
    for (const [hash, spans] of other.byId) this.#keep(hash, spans);
    this.#thin(this.#mask | other.#mask);
    this.#bound();
  }

  #keep(hash: number, spans: readonly Span[]): void {
    const all = [...(this.byId.get(hash) ?? []), ...spans];
    this.byId.set(hash, all.sort((a, b) => a.startMs - b.startMs).slice(0, MOST_EACH));
  }

  #bound(): void {
    while (this.byId.size > MOST) this.#thin(this.#mask * 2 + 1);
  }

  #thin(mask: number): void {
    this.#mask = mask;
    for (const hash of this.byId.keys()) if ((hash & mask) !== 0) this.byId.delete(hash);
  }
}
