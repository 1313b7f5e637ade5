import { memoizeWeakly } from '../../../common/collections.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';
import { isProblem } from '../../../logs/event.ts';
import { isIdName } from '../../../logs/fields/names.ts';
import type { MissingAnswerFact } from '../fact.ts';
import type { FactCollector } from '../fact-collector.ts';
import { excerptsOfIds, hashId, type IdEntry } from '../fields/id-set.ts';
import { identifiersOf } from '../fields/values.ts';
import type { TemplateStats } from '../template-stats.ts';
import { groupSpells } from '../time-bins.ts';
import { type IdSource, pairIds } from './id-sources.ts';

const MIN_MISSING = 3;
/** The share of ids that must be answered outside the spells. */
const USUAL_SHARE = 0.97;
const MIN_USUAL = 10;
const MIN_SHARE_WITHIN = 0.1;
const MAX_AFFECTED_SHARE = 0.7;
const MIN_BASELINE_MS = 10_000;
const MAX_FACTS = 12;

interface Candidate {
  from: IdSource;
  to: IdSource;
  /** The unanswered ids, one list per spell. */
  spells: IdEntry[][];
  scale: number;
}

/**
 * Finds spells in which the ids of one template do not appear in the template that normally follows it most
 * closely. `all` are the other sources where they may have appeared.
 */
export function missingAnswers(
  sources: readonly IdSource[],
  all: readonly IdSource[] = sources,
): MissingAnswerFact[] {
  const candidates: (Candidate & { isSenderSpecific: boolean })[] = [];
  const failed = failedIds(all);
  for (const to of sources) {
    const compared = findSenders(to, sources).flatMap(({ from }) => compare(from, to, all, failed) ?? []);
    const [nearest] = compared;
    // The instances of a service each send a share of the ids.
    const senders = compared.filter(
      ({ from }) => from.templateId === nearest?.from.templateId && from.field === nearest.from.field,
    );
    const isSenderSpecific = senders.some(({ spells }) => spells.length === 0);
    candidates.push(...senders.map((sender) => ({ ...sender, isSenderSpecific })));
  }
  const facts: MissingAnswerFact[] = [];
  for (const candidate of candidates) {
    const { from, to, scale } = candidate;
    for (const missing of candidate.spells) {
      facts.push({
        kind: 'missing-answer',
        stream: to.collector.stream,
        startMs: missing[0]?.firstMs ?? 0,
        endMs: missing.at(-1)?.firstMs ?? 0,
        excerpts: excerptsOfIds(missing, 8),
        field: from.field,
        sent: { stream: from.collector.stream, ids: from.set.ids.size * (from.set.mask + 1) },
        missing: missing.length * scale,
        isSenderSpecific: candidate.isSenderSpecific,
      });
    }
  }
  return facts.sort((a, b) => b.missing - a.missing).slice(0, MAX_FACTS);
}

const MAX_SENDERS = 12;

/** The sources that log the ids of `to` before it does, the closest in time first. */
function findSenders(to: IdSource, sources: readonly IdSource[]): { from: IdSource; delayMs: number }[] {
  return sources
    .flatMap((from) => {
      const pairs = from !== to && mayAnswer(from, to) ? pairIds(from, to) : undefined;
      return pairs
        ? {
            from,
            delayMs: median(pairs.matched.map(({ a, b }) => b.firstMs - a.firstMs)),
          }
        : [];
    })
    .filter(({ delayMs }) => delayMs >= 0)
    .sort((a, b) => a.delayMs - b.delayMs)
    .slice(0, MAX_SENDERS);
}

/**
 * Templates of one stream often share entity names. Only message ids and the like imply that one record follows
 * another.
 */
function mayAnswer(from: IdSource, to: IdSource): boolean {
  return from.collector !== to.collector || (from.templateId !== to.templateId && isIdName(from.field));
}

/** Finds the ids of `from` that `to` lacks, provided that `to` follows `from` and normally has every id. */
function compare(
  from: IdSource,
  to: IdSource,
  all: readonly IdSource[],
  failed: ReadonlySet<number>,
): Candidate | undefined {
  const pairs = pairIds(from, to);
  if (pairs === undefined) return undefined;
  const delays = pairs.matched.map(({ a, b }) => b.firstMs - a.firstMs);
  if (quantile(delays, 0.1) < -1000) return undefined;
  // Messages sent just before the receiver's log ends are still in flight.
  const begin = to.collector.activity.firstMs ?? 0;
  const end = (to.collector.activity.lastMs ?? 0) - Math.max(1000, 3 * quantile(delays, 0.9));
  const outcomes = all.filter(
    ({ collector, templateId }) =>
      collector === to.collector && templateId !== to.templateId && templateId !== from.templateId,
  );
  const peers = all.filter(
    (source) =>
      source.collector !== from.collector &&
      source !== to &&
      source.templateId === to.templateId &&
      source.field === to.field &&
      pairIds(source, to) === undefined,
  );
  const wentToPeer = ({ hash }: { hash: number }): boolean =>
    peers.some(({ set }) => (hash & set.mask) !== 0 || set.ids.has(hash));
  const missing = pairs
    .alone()
    .filter((entry) => !wentToPeer(entry))
    .filter(
      (entry) =>
        entry.firstMs > begin &&
        entry.firstMs < end &&
        !hasOtherOutcome(entry, outcomes, to) &&
        !failed.has(entry.hash) &&
        !idsInRareTemplates(to.collector).has(entry.hash),
    );
  const shared = { from, to, scale: (from.set.mask | to.set.mask) + 1 };
  const spells = groupSpells(missing, (entry) => entry.firstMs).filter(
    (entries) => entries.length >= MIN_MISSING,
  );
  if (spells.length === 0) return { ...shared, spells };
  let lost = 0;
  let within = 0;
  for (const entries of spells) {
    const startMs = entries[0]?.firstMs ?? 0;
    const endMs = entries.at(-1)?.firstMs ?? 0;
    lost += entries.length;
    for (const { a } of pairs.matched) if (a.firstMs >= startMs && a.firstMs <= endMs) within++;
  }
  const startMs = spells[0]?.[0]?.firstMs ?? 0;
  const before = pairs.matched.filter(({ a }) => a.firstMs < startMs);
  if (before.length < MIN_USUAL || lost > 2 * pairs.matched.length) return undefined;
  // If no answer had arrived before the spell, there is no baseline to compare with.
  if (before.every(({ b }) => b.firstMs > startMs)) return undefined;
  // Ids that are missing for nearly the entire log went to another receiver.
  if (within > pairs.matched.length * MAX_AFFECTED_SHARE && startMs - begin < MIN_BASELINE_MS)
    return undefined;
  const outside = pairs.matched.length - within;
  const stray = missing.length - lost;
  if (outside < MIN_USUAL || outside < USUAL_SHARE * (outside + stray)) return undefined;
  if (lost < MIN_SHARE_WITHIN * (lost + within)) return undefined;
  const own = pairs.matched.map(({ a }) => a);
  return {
    ...shared,
    spells: spells.filter((entries) => fallsShort(entries, own, pairs.alone().filter(wentToPeer))),
  };
}

/**
 * For receivers that share the work: whether the missing ids mostly account for this one falling below its usual
 * share.
 */
function fallsShort(lost: readonly IdEntry[], own: readonly IdEntry[], others: readonly IdEntry[]): boolean {
  const isDuring = ({ firstMs }: IdEntry): boolean =>
    firstMs >= (lost[0]?.firstMs ?? 0) && firstMs <= (lost.at(-1)?.firstMs ?? 0);
  const [got, went] = [own.filter(isDuring).length, others.filter(isDuring).length];
  const usualShare = (own.length - got) / (own.length - got + others.length - went);
  return usualShare * (got + went + lost.length) - got >= (lost.length * (1 + usualShare)) / 2 - 1;
}

/**
 * Whether the receiver logged an id in another template: later than it was sent, or at any time if that template
 * replaces the usual one.
 */
function hasOtherOutcome(
  { hash, firstMs }: IdEntry & { hash: number },
  outcomes: readonly IdSource[],
  usual: IdSource,
): boolean {
  return outcomes.some((outcome) => {
    const entry = outcome.set.ids.get(hash);
    return entry !== undefined && (entry.lastMs > firstMs || pairIds(outcome, usual) === undefined);
  });
}

/** Templates this rare have no id columns. */
const RARE_RECORDS = 10;

/**
 * The hashes of the ids that any stream logs in a warning or error. These failed visibly and were not silently
 * lost.
 */
function failedIds(sources: readonly IdSource[]): Set<number> {
  const streams = [...new Set(sources.map(({ collector }) => collector))];
  const often = sources.filter(({ collector, templateId }) =>
    isProblem(collector.templates.get(templateId)?.level),
  );
  return new Set([
    ...often.flatMap(({ set }) => [...set.ids.keys()]),
    ...streams.flatMap(({ templates }) =>
      rareTemplateIds([...templates.values()].filter(({ level }) => isProblem(level))),
    ),
  ]);
}

/** The ids in a stream's rare templates. Each failure mode tends to have its own template. */
const idsInRareTemplates = memoizeWeakly(
  ({ templates }: FactCollector) => new Set(rareTemplateIds([...templates.values()])),
);

function rareTemplateIds(templates: readonly TemplateStats[]): number[] {
  return templates
    .flatMap(({ count, kept }) => (count <= RARE_RECORDS ? kept : []))
    .flatMap((record) => [...identifiersOf(record).values()])
    .filter((value) => typeof value === 'string')
    .map(hashId);
}
