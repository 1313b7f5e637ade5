import { groupBy } from '../statistics/collections.ts';
import type { IdLink } from './compare-streams.ts';
import type { HandedBackFact } from './fact.ts';
import { isPartName } from './field-role.ts';
import type { ServiceOf } from './flows/steps-of.ts';
import { IdSet } from './id-set.ts';
import type { IdEntry } from './id-table.ts';

/** So often each of the two has the same thing in hand. */
const TIMES = 6;
/** The same of two in different roles: more than a few steps that are tried twice. */
const ROUNDS = 8;
/** One that hands on gets the thing back as often as it gave it away. */
const BALANCE = 0.6;
const MIN_DURATION_MS = 3_000;
/** Elsewhere a piece of work comes so often at most. */
const FEW = 3;
const NEW_WORK = 5;

/** One side of a handing back: an instance, or all instances of a service as if they were one. */
interface Side extends IdLink {
  instances: readonly IdLink[];
}

/**
 * Work that two streams, or two services, hand to each other again and again: ids that each of them records by turns in one
 * kind of record, while elsewhere each id comes once or twice. `restless`: fields whose ids come again and again; `calm`: those
 * whose ids mostly do not.
 */
export function handedBack(
  restless: readonly IdLink[],
  calm: readonly IdLink[],
  serviceOf: ServiceOf,
): HandedBackFact[] {
  const service = ({ stream }: IdLink): string => serviceOf(stream.stream);
  const links = [...restless, ...calm];
  const steps = groupBy(links, (link) => `${service(link)} ${link.templateId} ${link.field}`);
  const alone = links.map((link) => ({ ...link, instances: [link] })).filter(comesOften);
  const pooled = [...steps.values()].flatMap(pool).filter(comesOften);
  const brief = new Set([...alone, ...pooled].filter(wasBrief));
  const isRestless = ({ instances }: Side): boolean => instances.every((link) => restless.includes(link));
  // Two services need not call the id alike: in plain text a field is named after the word before it.
  return [
    ...pairsOf(alone).filter(([a, b]) => service(a) === service(b) && a.field === b.field),
    ...pairsOf(pooled).filter(([a, b]) => service(a) !== service(b)),
  ].flatMap(([a, b]) => {
    const areAlike = a.templateId === b.templateId && isRestless(a) && isRestless(b);
    if (!areAlike && !brief.has(a) && !brief.has(b)) return [];
    return compare(a, b, calm, areAlike ? TIMES : ROUNDS) ?? [];
  });
}

/** Whichever instance is free gets the next round. */
function pool(instances: readonly IdLink[]): Side[] {
  const [first, ...others] = instances;
  if (first === undefined) return [];
  if (others.length === 0) return [{ ...first, instances }];
  const set = new IdSet();
  for (const link of instances) set.merge(link.set);
  return [{ ...first, set, instances }];
}

function comesOften({ set }: IdLink): boolean {
  for (const { count } of set.ids.values()) if (count >= TIMES) return true;
  return false;
}

function pairsOf(sides: readonly Side[]): [Side, Side][] {
  return sides.flatMap((a, i) =>
    sides
      .slice(i + 1)
      .filter((b) => a.stream !== b.stream && !isPartName(a.field) && !isPartName(b.field))
      .map((b): [Side, Side] => [a, b]),
  );
}

const FIRST_PIECES = 8;

/**
 * Whether the first pieces of work took few records each. Two in different roles, an author and a reviewer, may always
 * speak of one piece many times.
 */
function wasBrief({ set, stream, templateId }: IdLink): boolean {
  const first = [...set.ids.values()].sort((a, b) => a.firstMs - b.firstMs).slice(0, FIRST_PIECES);
  const level = stream.kinds.get(templateId)?.level ?? 'info';
  return level === 'info' && first.length === FIRST_PIECES && first.every(({ count }) => count <= FEW);
}

function compare(a: Side, b: Side, calm: readonly IdLink[], least: number): HandedBackFact | undefined {
  const hashes: number[] = [];
  const all: IdEntry[] = [];
  for (const [hash, entry] of a.set.ids) {
    const other = b.set.ids.get(hash);
    if (other === undefined || !isByTurns(entry, other, least)) continue;
    if (!calm.some((link) => isWorkOf(link, hash, Math.min(entry.firstMs, other.firstMs)))) continue;
    hashes.push(hash);
    all.push(entry, other);
  }
  // That work goes round shows in the records of one piece. They are kept of some ids only.
  const keptBy = (hash: number): number => [a, b].filter(({ set }) => set.ids.get(hash)?.seen).length;
  const [quoted = 0] = hashes.toSorted((one, other) => keptBy(other) - keptBy(one));
  const [given, returned] = [partsIn(a, hashes, quoted), partsIn(b, hashes, quoted)];
  const [first] = given;
  if (first === undefined) return undefined;
  return {
    kind: 'handed-back',
    stream: first.stream,
    sides: [given, returned],
    templateId: a.templateId,
    startMs: Math.min(...all.map((entry) => entry.firstMs)),
    endMs: Math.max(...all.map((entry) => entry.lastMs)),
    excerpts: first.excerpts,
    ids: hashes.length,
    times: all.reduce((sum, { count }) => sum + count, 0),
  };
}

/** The instances of a side that had some of these ids in hand, each with its first two records of the one that is `quoted`. */
function partsIn(
  { instances }: Side,
  hashes: readonly number[],
  quoted: number,
): HandedBackFact['sides'][number] {
  return instances
    .filter(({ set }) => hashes.some((hash) => set.ids.get(hash) !== undefined))
    .map(({ stream: { stream }, set }) => {
      const seen = set.ids.get(quoted)?.seen;
      return { stream, excerpts: [seen, seen?.again].flatMap((one) => one ?? []) };
    });
}

/** Whether an id comes hardly ever in a kind of record, and new ones went on coming: shards are dealt out at once. */
function isWorkOf({ set }: IdLink, hash: number, fromMs: number): boolean {
  if ((set.ids.get(hash)?.count ?? Number.POSITIVE_INFINITY) > FEW) return false;
  let later = 0;
  for (const { firstMs } of set.ids.values()) if (firstMs > fromMs + MIN_DURATION_MS) later++;
  return later >= NEW_WORK;
}

/** Whether two have one thing in hand equally often and at the same time. */
function isByTurns(a: IdEntry, b: IdEntry, times: number): boolean {
  const least = Math.min(a.count, b.count);
  const fromMs = Math.max(a.firstMs, b.firstMs);
  const toMs = Math.min(a.lastMs, b.lastMs);
  const wholeMs = Math.max(a.lastMs, b.lastMs) - Math.min(a.firstMs, b.firstMs);
  return (
    least >= times &&
    least >= BALANCE * Math.max(a.count, b.count) &&
    toMs - fromMs >= MIN_DURATION_MS &&
    toMs - fromMs >= BALANCE * wholeMs
  );
}
