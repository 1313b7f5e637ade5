import { median, quantile } from '../statistics/quantile.ts';
import type { IdLink } from './compare-streams.ts';
import { episodesOf } from './episodes.ts';
import type { KindReference, MissingAnswerFact } from './fact.ts';
import { failedIds, rareIdsOf } from './failed-ids.ts';
import { isIdName } from './field-role.ts';
import { pairIds } from './id-pairs.ts';
import { excerptsOfIds } from './id-set.ts';
import type { IdEntry } from './id-table.ts';

const MIN_MISSING = 3;
/** Outside the time of trouble nearly every id is answered. */
const USUAL_SHARE = 0.97;
const MIN_USUAL = 10;
const MIN_SHARE_WITHIN = 0.1;
const MAX_PART = 0.7;
const CALM_MS = 10_000;
const MAX_FACTS = 12;

interface Candidate {
  from: IdLink;
  to: IdLink;
  /** Ids without an answer, one list for each time of trouble. */
  episodes: IdEntry[][];
  scale: number;
}

/**
 * Ids of one kind of record that, for a time, do not come in the kind that usually follows soonest. `all`: where else they
 * may have come.
 */
export function missingAnswers(
  links: readonly IdLink[],
  all: readonly IdLink[] = links,
): MissingAnswerFact[] {
  const candidates: (Candidate & { ofSender: boolean })[] = [];
  const failed = failedIds(all);
  for (const to of links) {
    const compared = sendersOf(to, links).flatMap(({ from }) => compare(from, to, all, failed) ?? []);
    const [nearest] = compared;
    // Instances of one service each send their share.
    const senders = compared.filter(
      ({ from }) => from.templateId === nearest?.from.templateId && from.field === nearest.from.field,
    );
    const ofSender = senders.some(({ episodes }) => episodes.length === 0);
    candidates.push(...senders.map((sender) => ({ ...sender, ofSender })));
  }
  const facts: MissingAnswerFact[] = [];
  for (const candidate of candidates) {
    const { from, to, scale } = candidate;
    for (const missing of candidate.episodes) {
      facts.push({
        kind: 'missing-answer',
        stream: to.stream.stream,
        startMs: missing[0]?.firstMs ?? 0,
        endMs: missing.at(-1)?.firstMs ?? 0,
        excerpts: excerptsOfIds(missing, 8),
        field: from.field,
        sent: referenceTo(from),
        answered: referenceTo(to),
        missing: missing.length * scale,
        ofSender: candidate.ofSender,
      });
    }
  }
  return facts.sort((a, b) => b.missing - a.missing).slice(0, MAX_FACTS);
}

const MAX_SENDERS = 12;

/** The links that have the ids of one shortly before it, the nearest first. */
function sendersOf(to: IdLink, links: readonly IdLink[]): { from: IdLink; delayMs: number }[] {
  return links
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

/** Records of one stream share the names of things; that one comes for each other is said only of messages and their like. */
function mayAnswer(from: IdLink, to: IdLink): boolean {
  return from.stream !== to.stream || (from.templateId !== to.templateId && isIdName(from.field));
}

/** The ids of `from` that `to` lacks, where `to` follows `from` and usually has every id. */
function compare(
  from: IdLink,
  to: IdLink,
  all: readonly IdLink[],
  failed: ReadonlySet<number>,
): Candidate | undefined {
  const pairs = pairIds(from, to);
  if (pairs === undefined) return undefined;
  const delays = pairs.matched.map(({ a, b }) => b.firstMs - a.firstMs);
  if (quantile(delays, 0.1) < -1000) return undefined;
  // What was sent just before the logs of the other end is still on its way.
  const begin = to.stream.activity.firstMs ?? 0;
  const end = (to.stream.activity.lastMs ?? 0) - Math.max(1000, 3 * quantile(delays, 0.9));
  const outcomes = all.filter(
    ({ stream, templateId }) =>
      stream === to.stream && templateId !== to.templateId && templateId !== from.templateId,
  );
  const fellows = all.filter(
    (link) =>
      link.stream !== from.stream &&
      link !== to &&
      link.templateId === to.templateId &&
      link.field === to.field &&
      pairIds(link, to) === undefined,
  );
  const isOfFellow = ({ hash }: { hash: number }): boolean =>
    fellows.some(({ set }) => (hash & set.mask) !== 0 || set.ids.has(hash));
  const missing = pairs
    .alone()
    .filter((entry) => !isOfFellow(entry))
    .filter(
      (entry) =>
        entry.firstMs > begin &&
        entry.firstMs < end &&
        !cameElsewhere(entry, outcomes, to) &&
        !failed.has(entry.hash) &&
        !rareIdsOf(to.stream).has(entry.hash),
    );
  const shared = { from, to, scale: (from.set.mask | to.set.mask) + 1 };
  const episodes = episodesOf(missing, (entry) => entry.firstMs).filter(
    (entries) => entries.length >= MIN_MISSING,
  );
  if (episodes.length === 0) return { ...shared, episodes };
  let lost = 0;
  let within = 0;
  for (const entries of episodes) {
    const startMs = entries[0]?.firstMs ?? 0;
    const endMs = entries.at(-1)?.firstMs ?? 0;
    lost += entries.length;
    for (const { a } of pairs.matched) if (a.firstMs >= startMs && a.firstMs <= endMs) within++;
  }
  const startMs = episodes[0]?.[0]?.firstMs ?? 0;
  const before = pairs.matched.filter(({ a }) => a.firstMs < startMs);
  if (before.length < MIN_USUAL || lost > 2 * pairs.matched.length) return undefined;
  // What had never followed until then was not missed.
  if (before.every(({ b }) => b.firstMs > startMs)) return undefined;
  // What lacks nearly from the beginning to the end is the share of another receiver.
  if (within > pairs.matched.length * MAX_PART && startMs - begin < CALM_MS) return undefined;
  const outside = pairs.matched.length - within;
  const stray = missing.length - lost;
  if (outside < MIN_USUAL || outside < USUAL_SHARE * (outside + stray)) return undefined;
  if (lost < MIN_SHARE_WITHIN * (lost + within)) return undefined;
  const own = pairs.matched.map(({ a }) => a);
  return {
    ...shared,
    episodes: episodes.filter((entries) => fallsShort(entries, own, pairs.alone().filter(isOfFellow))),
  };
}

/** Where receivers share the work: whether this one fell short of its usual share by most of what was lost. */
function fallsShort(lost: readonly IdEntry[], own: readonly IdEntry[], others: readonly IdEntry[]): boolean {
  const isThen = ({ firstMs }: IdEntry): boolean =>
    firstMs >= (lost[0]?.firstMs ?? 0) && firstMs <= (lost.at(-1)?.firstMs ?? 0);
  const [got, went] = [own.filter(isThen).length, others.filter(isThen).length];
  const usualShare = (own.length - got) / (own.length - got + others.length - went);
  return usualShare * (got + went + lost.length) - got >= (lost.length * (1 + usualShare)) / 2 - 1;
}

/**
 * Whether an id was handled with another outcome: it came in another kind of record of the same stream, later, or at any
 * time where that kind comes in place of the usual one.
 */
function cameElsewhere(
  { hash, firstMs }: IdEntry & { hash: number },
  outcomes: readonly IdLink[],
  usual: IdLink,
): boolean {
  return outcomes.some((outcome) => {
    const entry = outcome.set.ids.get(hash);
    return entry !== undefined && (entry.lastMs > firstMs || pairIds(outcome, usual) === undefined);
  });
}

function referenceTo(link: IdLink): KindReference {
  return {
    stream: link.stream.stream,
    templateId: link.templateId,
    ids: link.set.ids.size * (link.set.mask + 1),
  };
}
