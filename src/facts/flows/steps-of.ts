import { isProblem } from '../../logs/event.ts';
import { groupBy } from '../../statistics/collections.ts';
import type { IdLink } from '../compare-streams.ts';
import type { Excerpt } from '../excerpt.ts';

/** The service of which a stream is an instance. */
export type ServiceOf = (stream: string) => string;

/** The first record of a message in one step. */
export interface Visit {
  timeMs: number;
  stream: string;
  /** Kept of some messages only. */
  seen: Excerpt | undefined;
}

/** What the instances of one service log of each message in records of one kind. */
export interface Step {
  service: string;
  field: string;
  /** Whether its records are warnings or errors. */
  isProblem: boolean;
  /** One for each instance. */
  links: readonly IdLink[];
  /** Of its ids only those are known whose hash has none of these bits. */
  mask: number;
  /** By the hash of the id, in order of time. */
  visits: ReadonlyMap<number, Visit>;
}

/** Comparing grows with the square of this. */
const MAX_STEPS = 160;
const MAX_VISITS = 16_384;

/** Joins the links of the instances of each service. */
export function stepsOf(links: readonly IdLink[], serviceOf: ServiceOf): Step[] {
  const alike = groupBy(links, (link) => `${serviceOf(link.stream.stream)} ${link.templateId} ${link.field}`);
  const totalOf = (own: readonly IdLink[]): number => own.reduce((sum, { set }) => sum + set.total, 0);
  const largest = [...alike.values()].sort((a, b) => totalOf(b) - totalOf(a)).slice(0, MAX_STEPS);
  return largest.flatMap((own) => {
    const mask = maskOf(own);
    const [first] = own;
    if (first === undefined) return [];
    return {
      service: serviceOf(first.stream.stream),
      field: first.field,
      isProblem: isProblem(first.stream.kinds.get(first.templateId)?.level),
      links: own,
      mask,
      visits: visitsOf(own, mask),
    };
  });
}

/** When a step is first logged. */
export function beginOf({ visits }: Step): number {
  return visits.values().next().value?.timeMs ?? 0;
}

/** The instances that log a step, in order of name. */
export function streamsOf({ links }: Step): string[] {
  return links.map(({ stream }) => stream.stream).sort();
}

/** The sample that all instances have kept, or a thinner one where they are many. */
function maskOf(links: readonly IdLink[]): number {
  const ids = links.reduce((sum, { set }) => sum + set.ids.size * (set.mask + 1), 0);
  let mask = links.reduce((bits, { set }) => bits | set.mask, 0);
  while (ids / (mask + 1) > MAX_VISITS) mask = mask * 2 + 1;
  return mask;
}

function visitsOf(links: readonly IdLink[], mask: number): Map<number, Visit> {
  const all: [number, Visit][] = [];
  for (const { stream, set } of links)
    for (const [hash, { firstMs, seen }] of set.ids)
      if ((hash & mask) === 0) all.push([hash, { timeMs: firstMs, stream: stream.stream, seen }]);
  const visits = new Map<number, Visit>();
  for (const [hash, visit] of all.sort((a, b) => a[1].timeMs - b[1].timeMs))
    if (!visits.has(hash)) visits.set(hash, visit);
  return visits;
}
