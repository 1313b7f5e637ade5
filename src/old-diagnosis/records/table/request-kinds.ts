import { withoutIds } from '../../../logs/requests/routes.ts';
import type { ServedRequest } from '../../../logs/requests/served-request.ts';

/** What many requests have in common: all but their duration and the ids in their target. */
export type RequestKind = Omit<ServedRequest, 'durationMs'>;

/** Numbers the kinds of requests, so that a row holds its request as one number and a duration. */
export class RequestKinds {
  readonly all: RequestKind[] = [];
  readonly #byTarget = new Map<string | undefined, Map<string | undefined, number[]>>();

  idOf(served: ServedRequest): number {
    const { status, service, upstream, failure, isLoggedAtEnd } = served;
    const target = served.target && withoutIds(served.target);
    let byUpstream = this.#byTarget.get(target);
    if (byUpstream === undefined) {
      byUpstream = new Map();
      this.#byTarget.set(target, byUpstream);
    }
    const server = service === undefined ? upstream : `${service} ${upstream}`;
    let ids = byUpstream.get(server);
    if (ids === undefined) {
      ids = [];
      byUpstream.set(server, ids);
    }
    for (const id of ids) {
      const kind = this.all[id];
      if (kind && kind.status === status && kind.failure === failure && kind.isLoggedAtEnd === isLoggedAtEnd)
        return id;
    }
    ids.push(this.all.length);
    return this.all.push({ status, target, service, upstream, failure, isLoggedAtEnd }) - 1;
  }
}
