import type { ServedRequest } from '../../logs/requests/served-request.ts';
import { groupBy } from '../../statistics/collections.ts';
import type { Spot } from '../excerpt.ts';
import type { BadRequestsFact, BadRouteFact } from '../fact.ts';
import { isPlausibleTime } from '../time-bins.ts';
import { badRequestsOf, type ServiceTracks } from './bad-requests-of.ts';
import { badRoutesOf } from './bad-routes-of.ts';
import { RequestSpans } from './request-spans.ts';
import { RequestTrack, type UsualRequest } from './request-track.ts';
import { RouteTracks } from './route-tracks.ts';

type Tracks = ServiceTracks & { routes: RouteTracks };

/** Services and servers of one stream beyond so many are not followed one by one; nor are its routes. */
const MAX_TRACKS = 2_000;

/** The requests that one stream served or passed on, by service, by server and by route, in bounded memory. */
export class RequestLog {
  /** Some of those that it served itself. */
  readonly spans = new RequestSpans();
  readonly #services = new Map<string | undefined, Tracks>();
  #merged: Tracks[] = [];
  #tracks = 0;
  readonly #roomForRoutes = { branches: MAX_TRACKS };

  add(request: ServedRequest, event: Spot, file: string): void {
    const { timeMs } = event;
    if (timeMs === undefined || !isPlausibleTime(timeMs)) return;
    const { service, upstream } = request;
    if (service === undefined) this.spans.add(request, timeMs);
    let tracks = this.#services.get(service);
    if (tracks === undefined) {
      if (++this.#tracks > MAX_TRACKS) return;
      tracks = {
        service,
        all: new RequestTrack(),
        servers: new Map(),
        routes: new RouteTracks(this.#roomForRoutes),
      };
      this.#services.set(service, tracks);
    }
    tracks.all.add(request, timeMs, event, file);
    tracks.routes.trackOf(request)?.add(request, timeMs, event, file);
    if (upstream === undefined) return;
    if (!tracks.servers.has(upstream) && ++this.#tracks <= MAX_TRACKS)
      tracks.servers.set(upstream, new RequestTrack());
    tracks.servers.get(upstream)?.add(request, timeMs, event, file);
  }

  /** Joins what another saw of the same stream, in any order. */
  merge(other: RequestLog): void {
    this.#merged = [...this.#merged, ...other.#all()];
    this.spans.merge(other.spans);
  }

  /** The times in which requests went far worse than usual. */
  facts(stream: string): (BadRequestsFact | BadRouteFact)[] {
    const services = groupBy(this.#all(), ({ service }) => service);
    return [...services].flatMap(([service, parts]) => [
      ...badRequestsOf(stream, parts),
      ...badRoutesOf(
        stream,
        service,
        parts.map(({ routes }) => routes.tracks),
      ),
    ]);
  }

  /** The usual one of the requests that it served itself, by the piece of its log that holds most. */
  usual(): UsualRequest | undefined {
    const own = this.#all().flatMap(({ service, all }) => (service === undefined ? (all.usual ?? []) : []));
    return own.sort((a, b) => b.count - a.count)[0];
  }

  /** Whether it served any itself. */
  get serves(): boolean {
    return this.#all().some(({ service }) => service === undefined);
  }

  /** The services that it called or passed requests on to, as it names them. */
  services(): string[] {
    return [...new Set(this.#all().flatMap(({ service }) => service ?? []))];
  }

  #all(): Tracks[] {
    return [...this.#services.values(), ...this.#merged];
  }
}
