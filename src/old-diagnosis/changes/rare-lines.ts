/** The single occurrences of lines that are logged now and then, such as a reload, a migration or a flag. */

import { distinct, groupBy, memoize } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import { contains, lengthOf, spanOf } from '../../common/interval.ts';
import { once } from '../../common/once.ts';
import { MAX_QUOTE_CHARS } from '../../common/safety/quote-line.ts';
import { hasPeriod } from '../../common/statistics/change-test.ts';
import { AFTERMATH_MS, REACTION_MS, TIMEOUT_MS } from '../read/time-scales.ts';
import type { RecordSample } from '../records/stores/record-sample.ts';
import type { Change, ChangeInput, NodeLog } from './change.ts';
import { isAtStartup } from './line-behavior.ts';
import type { LoggedKind, NodeBucket } from './logged-kinds.ts';
import { lastTimeOf, nodeBuckets, splitAtGaps, wholeKind } from './logged-kinds.ts';
import { areReplicas } from './node-logs.ts';
import { parseKeptSample } from './record-text.ts';
import type { Recount } from './recount.ts';

/** One occurrence of a line, on all nodes that logged it together. */
export interface RareLine {
  readonly change: Change;
  /** How often it occurs in the input, and whether on a timer. */
  readonly occurrences: number;
  readonly isPeriodic: boolean;
  /** The other instances of its service that were logging then, and did not log it. */
  readonly lacking: readonly string[];
  /** It opens the log of an instance that began long after another of its service. */
  readonly isNewInstance: boolean;
  /** Set if it reports the start of a job that was not over at the end of the period: when that ended, if ever. */
  readonly job: { readonly endMs: number | undefined } | undefined;
}

/** A line with more records on one node is part of its work. */
const MAX_RECORDS = 200;
/** Each occurrence has its own values, and the last need not be the one that matters. */
const LAST_OCCURRENCES = 2;
const BEGINS = /\b(?:start(?:ed|ing)|beg(?:in|an|inning))\b/i;
const WORD = /\p{L}{3,30}/gu;

/** Returns a function that gives the last occurrences of each rare line in a period. */
export function rareLines(
  kinds: readonly LoggedKind[],
  input: ChangeInput,
  recount: Recount,
): (period: Period) => RareLine[] {
  const { nodes, span } = input;
  const services = groupBy(nodes, ({ service }) => service);
  const isLate = ({ startMs = 0 }: NodeLog): boolean => startMs > span.startMs + AFTERMATH_MS;
  const isReplicaOf = memoize((node: NodeLog) => memoize((other: NodeLog) => areReplicas(other, node)));
  const rare = once(() =>
    [...groupBy(kinds, ({ family }) => family).values()].flatMap((alike) => {
      const writers = alike.flatMap((kind) => kind.writers);
      if (writers.some(({ series }) => series.count > MAX_RECORDS)) return [];
      const all = nodeBuckets(writers);
      const later = all.filter((bucket) => !isAtStartup(bucket) || isLate(bucket.node));
      return { alike, all, runs: splitAtGaps(later, REACTION_MS, REACTION_MS) };
    }),
  );

  /** For each node, the rare lines that may end a job. */
  const endings = once(() =>
    groupBy(
      rare().flatMap(({ alike: [kind], all }) => {
        const message = kind?.sample.message ?? '';
        const words = wordsOf(message);
        const byNode = BEGINS.test(message) ? [] : [...groupBy(all, ({ node }) => node)];
        return byNode.map(([node, buckets]) => ({ node, words, buckets }));
      }),
      ({ node }) => node,
    ),
  );

  /** The start of a job, and the first later line of its node that shares most of its other words. */
  const jobOf = ({ sample }: Change, { node, startMs }: NodeBucket, period: Period): RareLine['job'] => {
    const isStart =
      isAtStartup({ node, endMs: startMs }) || node.restarts.some((one) => contains(one, startMs));
    const words = wordsOf(sample.message.replace(BEGINS, ''));
    if (isStart || !BEGINS.test(sample.message) || words.length === 0) return undefined;
    const ends = (endings().get(node) ?? []).flatMap((line) => {
      const isEnd = line.words.filter((word) => words.includes(word)).length >= Math.min(2, words.length / 2);
      return (isEnd && line.buckets.find((one) => one.endMs >= startMs)?.endMs) || [];
    });
    const endMs = Math.min(...ends);
    return endMs <= period.endMs ? undefined : { endMs: Number.isFinite(endMs) ? endMs : undefined };
  };

  const linesIn = (period: Period): RareLine[] =>
    rare().flatMap(({ alike, all, runs }) =>
      runs
        .filter(([first]) => first && contains(period, first.startMs))
        .slice(-LAST_OCCURRENCES)
        .flatMap((run): RareLine | [] => {
          const [first] = run;
          const kind = alike.find(({ writers }) => writers.some(({ series }) => series === first?.series));
          if (!first || !kind || lengthOf(spanOf(run)) > TIMEOUT_MS) return [];
          const { node, startMs } = first;
          const change = recount({
            ...wholeKind(kind),
            sample: recordAt(first, input),
            startMs,
            endMs: lastTimeOf(run),
            nodes: distinct(run.map((one) => one.node.name)),
            service: node.service,
            untested: 'rare',
          });
          if (change === undefined) return [];
          const logged = new Set(
            all.flatMap((one) => (contains(one, startMs, AFTERMATH_MS) ? one.node : [])),
          );
          const peers = (services.get(node.service) ?? []).filter(
            (one) =>
              one !== node &&
              (one.startMs ?? Infinity) < startMs &&
              (one.endMs ?? 0) > startMs &&
              isReplicaOf(node)(one),
          );
          const starts = runs.map(([one]) => ({ from: one?.startMs ?? 0, to: one?.startMs ?? 0, count: 1 }));
          const isNewInstance =
            isAtStartup(first) && (services.get(node.service) ?? []).some((one) => !isLate(one));
          return {
            change,
            occurrences: runs.length,
            isPeriodic: hasPeriod(starts),
            lacking: isAtStartup(first) ? [] : peers.flatMap((one) => (logged.has(one) ? [] : one.name)),
            isNewInstance,
            job: jobOf(change, first, period),
          };
        }),
    );
  const known = memoize((startMs: number) => memoize((endMs: number) => linesIn({ startMs, endMs })));
  return ({ startMs, endMs }) => known(startMs)(endMs);
}

function wordsOf(text: string): string[] {
  return distinct(text.slice(0, MAX_QUOTE_CHARS).toLowerCase().match(WORD) ?? []);
}

/** The first record of a bucket, with its own values. The summary has only some samples of a line. */
function recordAt({ series, node, startMs }: NodeBucket, { scan }: ChangeInput): RecordSample {
  const sample = scan.sampleFrom(series, startMs);
  if (sample.timeMs === startMs) return sample;
  for (const { table, rows } of node.templates.get(series.kind.templateId) ?? []) {
    const row = rows.find((one) => table.timeOf(one) === startMs);
    if (row !== undefined) return parseKeptSample(table.record(row));
  }
  return sample;
}
