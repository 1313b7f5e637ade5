import type { Failure } from '../../logs/requests/served-request.ts';

/** Requests that a stream served or passed on went far worse than otherwise, for a time. */
export interface BadRequests {
  kind: 'bad-requests';
  /** Why they got no answer; or that it was a server error, late, or a client error. */
  trouble: Failure | 'error' | 'slow' | 'rejected';
  /** The status of most of them, where one has the majority. */
  status: number;
  /** As the stream calls the group of servers, those of them that had the trouble, and those in use that had not. */
  service: string | undefined;
  servers: string[];
  spared: string[];
  /** Bad requests, all of that time, and bad ones that another server answered. */
  count: number;
  among: number;
  retried: number;
  /** Of all other requests for the service; undefined where there are hardly any. */
  usualShare: number | undefined;
  /** Median duration of the service's requests, and geometric mean of the bad ones'. */
  usualMs: number | undefined;
  tookMs: number;
}

/** The same of the requests for one route. */
export interface BadRoute extends Omit<BadRequests, 'kind'> {
  kind: 'bad-route';
  /** `GET /books/*`. */
  route: string;
  /** Other routes of its service that were in use then, and had no trouble. */
  wellRoutes: number;
  /** How many requests for it that time would have had at their mean pace. */
  due: number;
}
