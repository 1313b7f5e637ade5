import { isProgressName, isWaitName } from '../../facts/field-role.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type NodeFact } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { type Growth, pilesOf } from '../services/piles.ts';
import { clock } from '../wording.ts';

type Span = Pick<NodeFact, 'startMs' | 'endMs'>;

const LASTING_MS = 10_000;
/** A node that writes less than this share of what it did does less; one that writes that many times as much has more to do. */
const SLOWED = 0.6;
const BUSIER = 1.5;
/** Fewer records tell no pace. */
const PACE_RECORDS = 15;

/**
 * What numbers and rates show without a line of complaint. A queue grows where less leaves it or more comes (Little 1961):
 * the first is a fault, the second only where it is not worked off.
 */
export function throughput(model: ClusterModel): Hypothesis[] {
  const { input } = model;
  const backlogs = pilesOf(input, 'backlog');
  const lulls = dropsOf(input).filter((drop) => !backlogs.some((pile) => overlap(pile, drop)));
  return [
    ...backlogs.flatMap((pile) => backlog(model, pile)),
    ...pilesOf(input, 'handles').flatMap((pile) => leak(input, pile)),
    ...lulls.flatMap((drop) => lull(model, drop)).slice(0, 1),
  ];
}

function backlog({ input, isExcused }: ClusterModel, pile: Growth): Hypothesis[] {
  const signs = [
    ...factsOf(input, 'latency-shift').filter(({ field }) => !isWaitName(field)),
    ...dropsOf(input),
  ].filter((fact) => overlap(fact, pile));
  const slowed = input.nodes.filter(
    (node) =>
      paceOf(input, node, pile) < SLOWED ||
      signs.some((fact) => fact.node === node && fact.kind !== 'latency-shift'),
  );
  if (pile.fellBack && slowed.every((node) => isExcused(node, (pile.startMs + pile.endMs) / 2))) return [];
  // Those further down do less as well, for want of work; each piece takes them no longer.
  const labouring = slowed.filter((node) =>
    signs.some((fact) => fact.node === node && fact.kind === 'latency-shift'),
  );
  const culprits = labouring.length > 0 ? labouring : slowed;
  const base = factBase(pile, slowed.length > 0 ? 0.7 : 0.5);
  const own = signs.filter(({ node }) => culprits.includes(node));
  return [
    {
      ...base,
      pattern: 'throughput-collapse',
      culprits: culprits.length > 0 ? culprits : base.culprits,
      nodes: distinct(slowed, [pile.node]),
      endMs: pile.fellBack ? pile.endMs : undefined,
      title:
        slowed.length > 0
          ? `a backlog built up while throughput of ${listNames(culprits)} dropped`
          : `${pile.node.name} reports a growing backlog`,
      summary: `${riseOf(pile)} ${slowed.length > 0 ? `Meanwhile ${listNames(slowed)} logged much less work than before.` : "No log shows lower throughput: load may exceed capacity, or the consumer's log is missing."}`,
      proofs: [
        ...base.proofs,
        ...own.flatMap((fact) =>
          factBase(fact, 0)
            .proofs.slice(0, 1)
            .map((proof) => ({
              ...proof,
              note:
                fact.kind === 'latency-shift'
                  ? 'slow during the backlog'
                  : 'routine activity before the stall',
            })),
        ),
      ],
      structural: true,
    },
  ];
}

/** Connections or files that grow in number while nobody has more to do. */
function leak(input: Case, pile: Growth): Hypothesis[] {
  const paces = input.nodes.map((node) => paceOf(input, node, pile)).filter((pace) => !Number.isNaN(pace));
  if (paces.length === 0 || paces.some((pace) => pace > BUSIER)) return [];
  return [
    {
      ...factBase(pile, 0.55),
      pattern: 'connection-exhaustion',
      title: `${pile.node.name} reports a growing number of open connections or files`,
      summary: `${riseOf(pile)} No log shows more load than before, so they may be leaking.`,
    },
  ];
}

/** Less work, and no word of why: as likely less demand, so that it is only mentioned. */
function lull({ input, isExcused }: ClusterModel, drop: ReturnType<typeof dropsOf>[number]): Hypothesis[] {
  const { node, startMs, endMs } = drop;
  // Of many kinds of records one is always rare for a while.
  if (drop.kind === 'rate-drop' && !(paceOf(input, node, drop) < SLOWED)) return [];
  const isTold = input.observations.some(
    ({ tone, timeMs }) => tone === 'bad' && timeMs >= startMs - LASTING_MS && timeMs <= endMs + LASTING_MS,
  );
  if (isTold || input.nodes.some((each) => isExcused(each, startMs))) return [];
  const what =
    drop.kind === 'value-shift'
      ? `${drop.field} fell from ${drop.from} to ${drop.to}`
      : `The rate of one log message fell from ${Math.round(drop.usualPerMinute)} to ${Math.round(drop.lowPerMinute)} per minute`;
  return [
    {
      ...factBase(drop, 0.35),
      pattern: 'throughput-collapse',
      title: `throughput of ${node.name} dropped sharply`,
      summary: `${what} between ${clock(startMs)} and ${clock(endMs)}. No log shows errors or a backlog, so demand may have dropped.`,
      background: true,
    },
  ];
}

/** Kinds of records that nearly stopped, and counts of work done that fell away. */
function dropsOf(input: Case) {
  const counts = factsOf(input, 'value-shift').filter(
    ({ field, from, to }) => to < from && isProgressName(field),
  );
  return [...counts, ...factsOf(input, 'rate-drop')].filter(
    ({ startMs, endMs }) => endMs - startMs >= LASTING_MS,
  );
}

/** How fast a node wrote in a time, against as long before it; NaN where it wrote too little to tell. */
function paceOf(input: Case, node: Node, { startMs, endMs }: Span): number {
  const activity = input.activity.get(node);
  if (activity === undefined) return Number.NaN;
  // A start is talkative.
  const fromMs = Math.max(startMs - (endMs - startMs), activity.firstMs + LASTING_MS);
  const before = activity.count(fromMs, startMs);
  if (before < PACE_RECORDS) return Number.NaN;
  return activity.count(startMs, endMs) / (endMs - startMs) / (before / (startMs - fromMs));
}

function riseOf({ field, node, from, to, startMs, endMs }: Growth): string {
  return `${field} in the log of ${node.name} rose from ${from} to ${to} between ${clock(startMs)} and ${clock(endMs)}.`;
}

function overlap(a: Span, b: Span): boolean {
  return a.startMs < b.endMs && b.startMs < a.endMs;
}
