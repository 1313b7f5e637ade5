import { sumBy } from '../../../common/counting.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Excerpt } from '../excerpt.ts';
import type { OutOfOrderFact, SequenceHoleFact } from '../fact.ts';
import { groupSpells } from '../time-bins.ts';
import type { LateArrival, Sequence } from './sequence.ts';

const MIN_VALUES = 30;
const MIN_LATE = 5;
/** The share of a spell's values that must be late. */
const MIN_LATE_SHARE = 0.1;
/** Adjacent values swap whenever two are processed concurrently. */
const MIN_PLACES = 2;
/** The share of late values that must fall into spells. If they are scattered, the order is not meaningful. */
const MIN_IN_SPELLS = 0.7;
const MAX_SPELLS = 4;

/** Finds spells of reordering in a sequence that is normally in order. */
export function findLateArrivals(
  stream: string,
  templateId: number,
  field: string,
  sequence: Sequence,
): OutOfOrderFact[] {
  const { late } = sequence;
  if (sequence.isUnusable || sequence.count < MIN_VALUES || late.length < MIN_LATE) return [];
  const facts: OutOfOrderFact[] = [];
  let inSpells = 0;
  for (const spell of groupSpells(late, ({ timeMs }) => timeMs)) {
    const fact = reordering(spell);
    if (fact === undefined) continue;
    inSpells += spell.length;
    facts.push({ kind: 'out-of-order', stream, templateId, field, ...fact });
  }
  const elsewhere = sequence.count - sumBy(facts, (fact) => fact.among);
  if (inSpells < late.length * MIN_IN_SPELLS || elsewhere < MIN_VALUES / 2) return [];
  return facts.sort((a, b) => b.late - a.late).slice(0, MAX_SPELLS);
}

function reordering(
  spell: readonly LateArrival[],
): Pick<OutOfOrderFact, 'startMs' | 'endMs' | 'excerpts' | 'late' | 'among' | 'places'> | undefined {
  const first = spell[0];
  const last = spell.at(-1);
  if (first === undefined || last === undefined || spell.length < MIN_LATE) return undefined;
  const among = Math.max(spell.length, last.passedBy - Math.min(first.value, first.passedBy) + 1);
  const places = median(spell.map(({ value, passedBy }) => passedBy - value));
  if (places < MIN_PLACES || spell.length < among * MIN_LATE_SHARE) return undefined;
  return {
    startMs: first.timeMs,
    endMs: last.timeMs,
    excerpts: spell
      .slice(0, 8)
      .map(({ excerpt, value, passedBy }) => ({ ...excerpt, note: { kind: 'overtaken', value, passedBy } })),
    late: spell.length,
    among,
    places,
  };
}

/** If holes span more than this share of a sequence, it has several writers or skips values by design. */
const MAX_HOLEY = 0.75;
const MIN_HOLES = 2;
const MIN_DENSITY = 0.6;

/** Finds spells of missing values in an otherwise contiguous sequence, across all templates that log it. */
export function findSequenceHoles(
  stream: string,
  templateId: number,
  field: string,
  sequence: Sequence,
): SequenceHoleFact[] {
  if (sequence.isUnusable || sequence.count < MIN_VALUES) return [];
  const { holes, density } = sequence.holes();
  if (density < MIN_DENSITY) return [];
  const facts: SequenceHoleFact[] = [];
  let within = 0;
  for (const spell of groupSpells(holes, (hole) => hole.toMs)) {
    const first = spell[0];
    const last = spell.at(-1);
    if (first === undefined || last === undefined || spell.length < MIN_HOLES) continue;
    let missing = 0;
    for (const hole of spell) missing += hole.to - hole.from + 1;
    const excerpts = spell
      .flatMap(({ after, from, to }): Excerpt[] =>
        after ? [{ ...after, note: { kind: 'after-hole', from, to } }] : [],
      )
      .slice(0, 8);
    const shared = {
      startMs: Math.min(first.fromMs, first.toMs),
      endMs: last.toMs,
      excerpts,
      field,
      missing,
      received: sequence.count,
    };
    facts.push({ kind: 'sequence-hole', stream, templateId, ...shared });
    within += last.to - first.from + 1;
  }
  if (within > (sequence.count / density) * MAX_HOLEY) return [];
  return facts.slice(0, MAX_SPELLS);
}
