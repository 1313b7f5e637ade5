import type { IdLink } from './compare-speakers.ts';
import type { HandedBackFact } from './fact.ts';
import { isPartName } from './field-role.ts';
import { sightingsOfIds } from './id-set.ts';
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

/**
 * Work that two speakers hand to each other again and again: ids that each of them records by turns in one kind of
 * record, while elsewhere each id comes once or twice. `restless`: fields whose ids come again and again; `calm`: those
 * whose ids mostly do not.
 */
export function handedBack(restless: readonly IdLink[], calm: readonly IdLink[]): HandedBackFact[] {
  const facts: HandedBackFact[] = [];
  const links = [
    ...restless,
    ...calm.filter(({ set }) => [...set.ids.values()].some(({ count }) => count >= TIMES)),
  ];
  const brief = new Set(links.filter(wasBrief));
  for (let i = 0; i < links.length; i++) {
    for (let j = i + 1; j < links.length; j++) {
      const a = links[i];
      const b = links[j];
      if (a === undefined || b === undefined || a.speaker === b.speaker) continue;
      if (a.field !== b.field || isPartName(a.field)) continue;
      const areAlike = a.templateId === b.templateId && j < restless.length;
      if (!areAlike && !brief.has(a) && !brief.has(b)) continue;
      const fact = compare(a, b, calm, areAlike ? TIMES : ROUNDS);
      if (fact !== undefined) facts.push(fact);
    }
  }
  return facts;
}

const FIRST_PIECES = 8;

/**
 * Whether the first pieces of work took few records each. Two in different roles, an author and a reviewer, may always
 * speak of one piece many times.
 */
function wasBrief({ set, speaker, templateId }: IdLink): boolean {
  const first = [...set.ids.values()].sort((a, b) => a.firstMs - b.firstMs).slice(0, FIRST_PIECES);
  const level = speaker.kinds.get(templateId)?.level ?? 'info';
  return level === 'info' && first.length === FIRST_PIECES && first.every(({ count }) => count <= FEW);
}

function compare(a: IdLink, b: IdLink, calm: readonly IdLink[], least: number): HandedBackFact | undefined {
  const given: IdEntry[] = [];
  const returned: IdEntry[] = [];
  for (const [hash, entry] of a.set.ids) {
    const other = b.set.ids.get(hash);
    if (other === undefined || !isByTurns(entry, other, least)) continue;
    if (!calm.some((link) => isWorkOf(link, hash, Math.min(entry.firstMs, other.firstMs)))) continue;
    given.push(entry);
    returned.push(other);
  }
  if (given.length === 0) return undefined;
  const all = [...given, ...returned];
  let times = 0;
  for (const entry of all) times += entry.count;
  return {
    kind: 'handed-back',
    speaker: a.speaker.speaker,
    other: b.speaker.speaker,
    templateId: a.templateId,
    field: a.field,
    startMs: Math.min(...all.map((entry) => entry.firstMs)),
    endMs: Math.max(...all.map((entry) => entry.lastMs)),
    sightings: [...sightingsOfIds(given, 4), ...sightingsOfIds(returned, 4)],
    ids: given.length,
    times,
  };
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
