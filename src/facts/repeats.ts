import { median } from '../statistics/quantile.ts';
import type { Column } from './column.ts';
import { episodesOf } from './episodes.ts';
import { contrastsOf } from './excerpt.ts';
import type { DuplicateFact, SameBeforeFact, SequenceHoleFact } from './fact.ts';
import { isIdName } from './field-role.ts';
import { excerptsOfIds } from './id-set.ts';
import type { IdEntry } from './id-table.ts';
import type { Hole, Sequence } from './sequence.ts';
import type { ValueChain } from './value-chain.ts';

/** So many ids must have come once before the first repeat. */
const MIN_UNIQUE_BEFORE = 10;
const MIN_IDS = 2;
/** Of the ids while it lasts, so many are repeated. */
const MIN_SHARE = 0.05;
const MIN_EXPECTED = 5;
const MAX_DELAY_MS = 120_000;
/** Whoever comes again with so many new things is a customer of theirs, and no message that comes twice. */
const OTHER_EVENTS = 0.7;
const MAX_EPISODES = 4;
const MIN_SEEN = 30;
const MIN_DENSITY = 0.6;
const MIN_CALM_SHARE = 0.25;
/** What comes more often than that is handed out again and again; it weighs no more. */
const MANY_TIMES = 3;

/** Ids that a kind of record usually holds once, and for a time again and again. */
export function duplicatesOf(stream: string, templateId: number, column: Column): DuplicateFact[] {
  const ids = column.ids;
  if (ids === undefined) return [];
  const all = [...ids.ids.values()];
  const repeated = all.filter((entry) => entry.count > 1);
  if (repeated.length < MIN_IDS) return [];
  // A count whose first number comes again began anew.
  if (column.sequence !== undefined && repeated[0] === all[0]) return [];
  let startMs = Number.POSITIVE_INFINITY;
  let endMs = Number.NEGATIVE_INFINITY;
  let extra = 0;
  for (const entry of repeated) {
    startMs = Math.min(startMs, entry.againMs);
    endMs = Math.max(endMs, entry.lastMs);
    extra += entry.count - 1;
  }
  if (!isIdName(column.name) && ids.againWithNew >= extra * OTHER_EVENTS) return [];
  if (median(repeated.map((entry) => entry.againMs - entry.firstMs)) > MAX_DELAY_MS) return [];
  if (!isEpisode(all, repeated, startMs, endMs)) return [];
  // Ids are thinned by a mask of n bits: one in 2^n is kept.
  const scale = ids.mask + 1;
  return timesOf(repeated)
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_EPISODES)
    .map((entries) => ({
      kind: 'duplicate',
      stream,
      templateId,
      startMs: entries[0]?.againMs ?? startMs,
      endMs: Math.max(...entries.map(({ lastMs }) => lastMs)),
      excerpts: entries[0]?.againMs === startMs ? ids.again.slice(0, 8) : excerptsOfIds(entries, 8),
      contrasts: contrastsOf(
        entries.map(({ seen }) => [
          { seen, stream },
          { seen: seen?.again, stream },
        ]),
      ),
      field: column.label,
      ids: entries.length * scale,
      extra: entries.reduce((sum, { count }) => sum + count - 1, 0) * scale,
      total: all.length * scale,
    }));
}

const APART_MS = 60_000;

/** Repeated ids by the time of trouble in which they came again. */
function timesOf(repeated: readonly IdEntry[]): IdEntry[][] {
  const times: IdEntry[][] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const entry of repeated.toSorted((a, b) => a.againMs - b.againMs)) {
    if (entry.againMs - lastMs > APART_MS) times.push([]);
    times.at(-1)?.push(entry);
    lastMs = Math.max(lastMs, entry.lastMs);
  }
  return times;
}

/** Repeats are an episode where ids came once before, many repeat while it lasts, and it does not last all the time. */
function isEpisode(
  all: readonly IdEntry[],
  repeated: readonly IdEntry[],
  startMs: number,
  endMs: number,
): boolean {
  let before = 0;
  let after = 0;
  let records = 0;
  let firstMs = Number.POSITIVE_INFINITY;
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const entry of all) {
    records += Math.min(entry.count, MANY_TIMES);
    if (entry.firstMs < startMs) before++;
    else if (entry.firstMs > endMs) after++;
    firstMs = Math.min(firstMs, entry.firstMs);
    lastMs = Math.max(lastMs, entry.lastMs);
  }
  if (before - Math.min(repeated.length, before / 2) < MIN_UNIQUE_BEFORE) return false;
  const within = Math.max(1, all.length - before - after);
  // Where no new ids come, a fixed set of them is gone through again and again.
  if (within < repeated.length / 2 && before + after < 4 * repeated.length) return false;
  if (repeated.length / within < MIN_SHARE) return false;
  // Where so few would have come in the calm at that rate, it may be the usual one.
  if (((before + after) * repeated.length) / within < MIN_EXPECTED) return false;
  // Of a few things that are named again and again (customers, accounts) all are new only at the beginning.
  return (before + after) / records >= MIN_CALM_SHARE || endMs - startMs <= (lastMs - firstMs) / 2;
}

/** A sequence with holes all the time is counted by several, or leaps by itself. */
const MAX_HOLEY = 0.75;

/** Values missing from a sequence that is otherwise without holes, whichever kind of record they may stand in. */
export function sequenceHolesOf(
  stream: string,
  templateId: number,
  field: string,
  sequence: Sequence,
): SequenceHoleFact[] {
  if (sequence.overflown || sequence.seen < MIN_SEEN) return [];
  const { holes, density } = sequence.holes();
  if (density < MIN_DENSITY) return [];
  const facts: SequenceHoleFact[] = [];
  let within = 0;
  for (const episode of episodesOf(holes, (hole) => hole.toMs)) {
    const first = episode[0];
    const last = episode.at(-1);
    if (first === undefined || last === undefined || episode.length < MIN_IDS) continue;
    let missing = 0;
    for (const hole of episode) missing += hole.to - hole.from + 1;
    const excerpts = episode
      .flatMap((hole) => (hole.after === undefined ? [] : { ...hole.after, note: lacking(hole) }))
      .slice(0, 8);
    const shared = {
      startMs: Math.min(first.fromMs, first.toMs),
      endMs: last.toMs,
      excerpts,
      field,
      missing,
      seen: sequence.seen,
    };
    facts.push({ kind: 'sequence-hole', stream, templateId, ...shared });
    within += last.to - first.from + 1;
  }
  if (within > (sequence.seen / density) * MAX_HOLEY) return [];
  return facts.slice(0, MAX_EPISODES);
}

/** Updates that overwrote each other. Where their records bear no time, they lie at `untimedMs`. */
export function sameBeforeOf(
  stream: string,
  templateId: number,
  chain: ValueChain | undefined,
  untimedMs: number,
): SameBeforeFact[] {
  if (chain === undefined || chain.clashes < MIN_IDS || !chain.isSure()) return [];
  if (chain.unbroken < 2 * chain.clashes && chain.unbroken < MIN_SEEN) return [];
  const isTimed = chain.firstMs <= chain.lastMs;
  return [
    {
      kind: 'same-before',
      stream,
      templateId,
      startMs: isTimed ? chain.firstMs : untimedMs,
      endMs: isTimed ? chain.lastMs : untimedMs,
      excerpts: chain.excerpts.slice(0, 8),
      contrasts: contrastsOf(
        chain.pairs.map(([a, b]) => [
          { seen: a, stream },
          { seen: b, stream },
        ]),
      ),
      keyField: chain.keyField,
      beforeField: chain.beforeField,
      afterField: chain.afterField,
      clashes: chain.clashes,
    },
  ];
}

function lacking({ from, to }: Hole): string {
  return `${from === to ? from : `${from} to ${to}`} missing before it`;
}
