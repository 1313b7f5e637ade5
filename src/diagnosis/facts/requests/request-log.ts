import { isDigit } from '../../../common/chars.ts';
import { groupBy } from '../../../common/collections.ts';
import type { LogEvent } from '../../../logs/event.ts';
import type { RequestReader, ServedRequest } from '../../../logs/requests/served-request.ts';
import type { RecordRef } from '../excerpt.ts';
import type { BadRequestsFact, BadRouteFact } from '../fact.ts';
import { isPlausibleTime } from '../time-bins.ts';
import { findBadRequests, findBadRoutes, type ServiceTracks } from './bad-requests.ts';
import { RequestTrack } from './request-track.ts';

/** A node in the trie of routes. */
interface Branch {
  route: string;
  below: Map<string, Branch>;
  track: RequestTrack | undefined;
}

const ANY = '*';
/** More distinct names than this at one path position are entities (articles, users), not routes. */
const MAX_NAMES = 24;
const MAX_BRANCHES = 256;
/** The number of segments, counting the method. */
const MAX_DEPTH = 7;
/** A word, an API version or a framework's placeholder. Any other segment may be an id or a secret. */
const NAME = /^(?:[A-Za-z_.:{}<>-]{1,24} ?|v\d\d?)$/;

/** Groups a service's requests by route: the method and path, with `*` for variable segments (`GET /books/*`). */
export class RouteTracks {
  readonly tracks = new Map<string, RequestTrack>();
  readonly #root: Branch = { route: '', below: new Map(), track: undefined };
  #branches = 0;
  readonly #room: { branches: number };

  /** @param room the budget of trie nodes shared by all services of a log; it is decremented */
  constructor(room: { branches: number }) {
    this.#room = room;
  }

  /**
   * The track for a request's route. A 4xx response does not create a route, because scanners request thousands of
   * paths.
   */
  trackOf({ target, status }: ServedRequest): RequestTrack | undefined {
    if (target === undefined) return undefined;
    const mayBeNew = status < 400 || status >= 500;
    let branch: Branch | undefined = this.#root;
    for (let from = 0, depth = 0; branch && from < target.length && depth < MAX_DEPTH; depth++) {
      const slash = target.indexOf('/', from);
      const to = slash < 0 ? target.length : slash;
      if (to > from)
        branch = this.#below(
          branch,
          isDigit(target.charCodeAt(from)) ? ANY : target.slice(from, to),
          mayBeNew,
        );
      from = to + 1;
    }
    if (branch !== undefined && branch.track === undefined && mayBeNew) {
      branch.track = new RequestTrack();
      this.tracks.set(branch.route, branch.track);
    }
    return branch?.track;
  }

  #below({ route, below }: Branch, part: string, mayBeNew: boolean): Branch | undefined {
    const known = below.get(part);
    if (known !== undefined) return known;
    const name = below.size < MAX_NAMES && NAME.test(part) ? part : ANY;
    let branch = below.get(name);
    if (branch === undefined && mayBeNew && this.#branches++ < MAX_BRANCHES && this.#room.branches-- > 0) {
      const joined = route === '' ? `${name}/` : route.endsWith('/') ? route + name : `${route}/${name}`;
      branch = { route: joined, below: new Map(), track: undefined };
      below.set(name, branch);
    }
    return branch;
  }
}

type Tracks = ServiceTracks & { routes: RouteTracks };

/** The limit on the services and servers tracked for one stream, and separately on its routes. */
const MAX_TRACKS = 2_000;

/** The requests that one stream served or proxied, by service, server and route, in bounded memory. */
export class RequestLog {
  readonly #services = new Map<string | undefined, Tracks>();
  #merged: Tracks[] = [];
  #tracks = 0;
  readonly #roomForRoutes = { branches: MAX_TRACKS };
  #stride: number;

  /** @param stride one in this many requests is read, a power of two. The counts in facts are then estimates. */
  constructor(stride = 1) {
    this.#stride = stride;
  }

  /** Adds the request that a record logs, if it is in the sample. */
  offer(read: RequestReader, event: LogEvent, file: string): void {
    // Not every nth: a proxy takes its servers in turn.
    const isSampled = ((Math.imul(event.line, 0x9e3779b1) >>> 16) & (this.#stride - 1)) === 0;
    const request = isSampled ? read(event) : undefined;
    const { timeMs } = event;
    if (request === undefined || timeMs === undefined || !isPlausibleTime(timeMs)) return;
    this.#track(request, timeMs, event, file);
  }

  #track(request: ServedRequest, timeMs: number, event: RecordRef, file: string): void {
    const { service, upstream } = request;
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

  /** Merges another chunk of the same stream, in any order. */
  merge(other: RequestLog): void {
    for (const part of other.#all()) this.#merged.push(part);
    this.#stride = Math.max(this.#stride, other.#stride);
  }

  /** The intervals with far more bad requests than at baseline. */
  facts(stream: string): (BadRequestsFact | BadRouteFact)[] {
    const services = groupBy(this.#all(), ({ service }) => service);
    const facts = [...services].flatMap(([service, parts]) => [
      ...findBadRequests(stream, parts),
      ...findBadRoutes(
        stream,
        service,
        parts.map(({ routes }) => routes.tracks),
      ),
    ]);
    return this.#stride === 1 ? facts : facts.map((fact) => scaled(fact, this.#stride));
  }

  /** Whether the stream served any requests itself. */
  get serves(): boolean {
    return this.#all().some(({ service }) => service === undefined);
  }

  /** The services that the stream called or proxied to, by its own names for them. */
  services(): string[] {
    return [...new Set(this.#all().flatMap(({ service }) => service ?? []))];
  }

  #all(): Tracks[] {
    return [...this.#services.values(), ...this.#merged];
  }
}

function scaled(fact: BadRequestsFact | BadRouteFact, by: number): BadRequestsFact | BadRouteFact {
  const counts = { count: fact.count * by, among: fact.among * by, retried: fact.retried * by };
  return fact.kind === 'bad-route'
    ? { ...fact, ...counts, expected: fact.expected * by }
    : { ...fact, ...counts };
}
