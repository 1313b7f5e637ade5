import { median } from '../../../common/statistics/quantile.ts';
import { isIdName } from '../../../logs/fields/names.ts';
import { toContrasts } from '../excerpt.ts';
import type { DuplicateFact } from '../fact.ts';
import type { Column } from './column.ts';
import type { IdEntry } from './id-set.ts';
import { excerptsOfIds } from './id-set.ts';

/** The number of unique ids required before the first repeat. */
const MIN_UNIQUE_BEFORE = 10;
const MIN_IDS = 2;
/** The share of the spell's ids that must repeat. */
const MIN_SHARE = 0.05;
const MIN_EXPECTED = 5;
const MAX_DELAY_MS = 120_000;
/** An id that mostly recurs alongside new values is an entity such as a customer, not a duplicated message. */
const MAX_WITH_NEW_SHARE = 0.7;
const MAX_SPELLS = 4;
const MIN_BASELINE_SHARE = 0.25;
/** Caps the weight of an id that is redelivered many times. */
const MAX_COUNTED_REPEATS = 3;

/** Finds spells of repeated ids in a field whose ids are normally unique. */
export function findDuplicates(stream: string, templateId: number, column: Column): DuplicateFact[] {
  const ids = column.ids;
  if (ids === undefined) return [];
  const all = [...ids.ids.values()];
  const repeated = all.filter((entry) => entry.count > 1);
  if (repeated.length < MIN_IDS) return [];
  // If the first value of a sequence repeats, the sequence was reset.
  if (column.sequence !== undefined && repeated[0] === all[0]) return [];
  let startMs = Number.POSITIVE_INFINITY;
  let endMs = Number.NEGATIVE_INFINITY;
  let extra = 0;
  for (const entry of repeated) {
    startMs = Math.min(startMs, entry.againMs);
    endMs = Math.max(endMs, entry.lastMs);
    extra += entry.count - 1;
  }
  if (!isIdName(column.name) && ids.repeatsWithNewValue >= extra * MAX_WITH_NEW_SHARE) return [];
  if (median(repeated.map((entry) => entry.againMs - entry.firstMs)) > MAX_DELAY_MS) return [];
  if (!isSpell(all, repeated, startMs, endMs)) return [];
  // A mask of n bits samples one id in 2^n.
  const scale = ids.mask + 1;
  return groupRepeats(repeated)
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_SPELLS)
    .map((entries) => ({
      kind: 'duplicate',
      stream,
      templateId,
      startMs: entries[0]?.againMs ?? startMs,
      endMs: Math.max(...entries.map(({ lastMs }) => lastMs)),
      excerpts: entries[0]?.againMs === startMs ? ids.again.slice(0, 8) : excerptsOfIds(entries, 8),
      contrasts: toContrasts(
        entries.map(({ excerpt }) => [
          { excerpt, stream },
          { excerpt: excerpt?.again, stream },
        ]),
      ),
      field: column.label,
      ids: entries.length * scale,
      extra: entries.reduce((sum, { count }) => sum + count - 1, 0) * scale,
    }));
}

const APART_MS = 60_000;

/** Groups repeated ids into spells by the time of their repeats. */
function groupRepeats(repeated: readonly IdEntry[]): IdEntry[][] {
  const times: IdEntry[][] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const entry of repeated.toSorted((a, b) => a.againMs - b.againMs)) {
    if (entry.againMs - lastMs > APART_MS) times.push([]);
    times.at(-1)?.push(entry);
    lastMs = Math.max(lastMs, entry.lastMs);
  }
  return times;
}

/** Repeats form a spell if ids were unique before, many repeat during it, and it does not span the entire log. */
function isSpell(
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
    records += Math.min(entry.count, MAX_COUNTED_REPEATS);
    if (entry.firstMs < startMs) before++;
    else if (entry.firstMs > endMs) after++;
    firstMs = Math.min(firstMs, entry.firstMs);
    lastMs = Math.max(lastMs, entry.lastMs);
  }
  if (before - Math.min(repeated.length, before / 2) < MIN_UNIQUE_BEFORE) return false;
  const within = Math.max(1, all.length - before - after);
  // Without new ids, this is a loop over a fixed set.
  if (within < repeated.length / 2 && before + after < 4 * repeated.length) return false;
  if (repeated.length / within < MIN_SHARE) return false;
  // If the spell's rate predicts this few repeats outside it, that rate may be normal.
  if (((before + after) * repeated.length) / within < MIN_EXPECTED) return false;
  // In a small set of recurring entities (customers, accounts), all ids look unique at the start.
  return (before + after) / records >= MIN_BASELINE_SHARE || endMs - startMs <= (lastMs - firstMs) / 2;
}
