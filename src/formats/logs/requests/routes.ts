/**
 * Groups request targets (`GET /books/32`) into routes (`GET /books/*`), so that requests can be compared by
 * endpoint. The routes are learned from the requests, and a name is a path segment that stays literal.
 */
import type { ServedRequest } from './served-request.ts';

/** A node in the trie of routes. */
interface Branch {
  route: string;
  below: Map<string, Branch>;
  /**
   * Set once a target had `*` in place of a segment below this branch. The hidden segment could be any name
   * seen later, whose route would then miss that request, so no new names are added.
   */
  isClosed?: true;
}

export const ANY = '*';
/** More distinct names than this at one path position are entities (articles, users), not routes. */
const MAX_NAMES = 24;
/** Bounds the memory for one service. */
const MAX_BRANCHES = 256;
/** The most segments in a route, counting the method. */
const MAX_DEPTH = 7;
/** A word, an API version or a framework's placeholder. Any other segment may be an id or a secret. */
const NAME = /^(?:[A-Za-z_.:{}<>-]{1,24} ?|v\d\d?)$/;

const VARIABLE_SEGMENT = /\/(?!v\d\d?(?:\/|$))[^/\d]{0,300}\d[^/]{0,300}/g;

/** A target with `0` for each segment that has a digit and is no API version. Its route stays the same. */
export function withoutIds(target: string): string {
  return target.replace(VARIABLE_SEGMENT, '/0');
}

const PROBE = /\b(?:GET|HEAD)\b.{0,40}\/(?:health|ready|readiness|live|liveness|ping|status|metrics)/;

/** Whether a route or a request line is a health check or a scrape of metrics, which is not real traffic. */
export function isProbe(text: string): boolean {
  return PROBE.test(text);
}

/** The routes of one service: the method and path, with `*` for variable segments (`GET /books/*`). */
export class Routes {
  readonly #root: Branch = { route: '', below: new Map() };
  #branches = 0;

  /** A 4xx response does not create a route, because scanners request thousands of paths. */
  routeOf({ target, status = 0 }: Pick<ServedRequest, 'target' | 'status'>): string | undefined {
    if (target === undefined) return undefined;
    const mayBeNew = status < 400 || status >= 500;
    let branch: Branch | undefined = this.#root;
    for (let from = 0, depth = 0; branch && from < target.length && depth < MAX_DEPTH; depth++) {
      const slash = target.indexOf('/', from);
      const to = slash < 0 ? target.length : slash;
      if (to > from) branch = this.#below(branch, target.slice(from, to), mayBeNew);
      from = to + 1;
    }
    return branch?.route;
  }

  #below(above: Branch, part: string, mayBeNew: boolean): Branch | undefined {
    const { route, below } = above;
    if (part.includes(ANY)) above.isClosed = true;
    const known = below.get(part);
    if (known !== undefined) return known;
    const name = below.size < MAX_NAMES && !above.isClosed && NAME.test(part) ? part : ANY;
    let branch = below.get(name);
    if (branch === undefined && mayBeNew && this.#branches++ < MAX_BRANCHES) {
      const joined = route === '' ? `${name}/` : route.endsWith('/') ? route + name : `${route}/${name}`;
      branch = { route: joined, below: new Map() };
      below.set(name, branch);
    }
    return branch;
  }
}
