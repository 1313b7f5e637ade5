import type { Node } from '../../nodes/node-directory.ts';
import { distinct, listNames, overlap } from '../hypothesis.ts';
import type { Ranked } from './rank.ts';

/** Each instance comes upon it with its next call. */
const NEXT_CALL_MS = 15_000;

/** Members of a cluster tell these of each other in their own words. */
const ECHOED = new Set(['disk-full', 'membership-flapping']);

/** What all instances of an application state of themselves from one time on is one fault, and of none of them alone: its key. */
export function instancesWith(
  one: Ranked,
  all: readonly Ranked[],
  nodes: readonly Node[],
): string | undefined {
  const [node, ...others] = one.hypothesis.culprits;
  if (node === undefined || others.length > 0 || node.kind !== undefined) return undefined;
  if (ECHOED.has(one.hypothesis.pattern)) return undefined;
  const isAlike = (other: Ranked): boolean =>
    other.causedBy === undefined &&
    !other.hypothesis.background &&
    harmOf(other) === harmOf(one) &&
    other.hypothesis.culprits.every(({ cluster: family }) => family === node.cluster) &&
    Math.abs(other.hypothesis.startMs - one.hypothesis.startMs) <= NEXT_CALL_MS &&
    overlap(other.hypothesis, one.hypothesis, NEXT_CALL_MS);
  const struck = distinct(all.filter(isAlike).flatMap(({ hypothesis }) => hypothesis.culprits));
  const isOfAll = nodes.every((other) => other.cluster !== node.cluster || struck.includes(other));
  return isOfAll && struck.length > 1 && isAlike(one) ? `${all.findIndex(isAlike)}` : undefined;
}

/** The peers that the title of a partition lists, which differ from node to node. */
const PEERS = /(?<=partitioned) from [^\s,;]+(?:(?:, [^\s,;]+){0,2} and (?:\d+ others|[^\s,;]+))?/;

/** What it says, of whomever and with whatever numbers. */
export function harmOf({ hypothesis: { pattern, title, culprits } }: Ranked): string {
  return `${pattern} ${title
    .replace(PEERS, '')
    .replace(listNames(culprits), '')
    .replace(/[\d.]+/g, '')}`;
}
