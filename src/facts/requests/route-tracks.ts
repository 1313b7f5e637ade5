import { isDigit } from '../../logs/formats/text/chars.ts';
import type { ServedRequest } from '../../logs/requests/served-request.ts';
import { RequestTrack } from './request-track.ts';

/** The routes that begin alike. */
interface Branch {
  route: string;
  below: Map<string, Branch>;
  track: RequestTrack | undefined;
}

const ANY = '*';
/** More names than these in one place of a path are those of things (articles, users), not of routes. */
const MAX_NAMES = 24;
const MAX_BRANCHES = 256;
/** The method, and so many parts of the path. */
const MAX_DEPTH = 7;
/** A word, a version of an interface, or a framework's own placeholder. What else stands in a path may be an id or a secret. */
const NAME = /^(?:[A-Za-z_.:{}<>-]{1,24} ?|v\d\d?)$/;

/** The requests for one service by their routes: method and path, with `*` for what varies (`GET /books/*`). */
export class RouteTracks {
  readonly tracks = new Map<string, RequestTrack>();
  readonly #root: Branch = { route: '', below: new Map(), track: undefined };
  #branches = 0;
  readonly #room: { branches: number };

  /** `room`: how many more beginnings of routes all services of a log may have together; it is counted down. */
  constructor(room: { branches: number }) {
    this.#room = room;
  }

  /** The track of a request's route. A path that was only ever rejected is none: scanners ask for thousands. */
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
