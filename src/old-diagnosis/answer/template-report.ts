/** The `templates` of an answer: the changes again, by template. */

import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { contains } from '../../common/interval.ts';
import { iso } from '../../common/iso.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { TemplateMiner } from '../../logs/templates/template-miner.ts';
import { type Change, inTimeOrder, isError } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { countRecords, lastTimeOf, nodeBuckets, splitAtGaps, wholeKind } from '../changes/logged-kinds.ts';
import { SUSTAINED_MS } from '../read/time-scales.ts';
import { bucketsOf } from '../summary/summary.ts';
import type { TemplateBurst, TemplateRow } from './answer-schema.ts';
import { stripJsonHeader } from './explain/findings.ts';
import type { Analysis } from './types.ts';

const MAX_ROWS = 24;
const RARE_COUNT = 2;
const MAX_SPELLS = 5;

/**
 * The templates that are rare, surged or are absent from the baseline.
 * @param changes the most important first
 * @param isDetailed whether to add each one's first line and its bursts
 */
export function templateReport(
  { kinds, span, baseline }: ChangeList,
  changes: readonly Change[],
  miner: TemplateMiner,
  isDetailed: boolean,
): Analysis['templates'] {
  const texts = new Map(miner.templates().map(({ id, text }) => [id, text]));
  const kindsOf = groupBy(kinds, ({ templateId }): number | undefined => templateId);
  const rising = changes.filter(
    (one) => (one.change === 'new' || one.change === 'surge') && (one.untested !== 'startup' || isError(one)),
  );
  const [rare, surging]: [TemplateRow[], TemplateRow[]] = [[], []];
  for (const [id, own] of groupBy(rising, ({ templateId }) => templateId)) {
    const [first] = own.toSorted(inTimeOrder);
    const list = own.some(({ untested, count }) => untested === undefined && count > RARE_COUNT)
      ? surging
      : rare;
    if (id === undefined || first === undefined || list.length >= MAX_ROWS) continue;
    const alike = kindsOf.get(id) ?? [];
    const writers = alike.flatMap((kind) => kind.writers);
    const count = sumBy(
      writers,
      ({ series }) =>
        countRecords(bucketsOf(series).filter(({ startMs }) => contains(span, startMs))) +
        (series.untimed?.count ?? 0),
    );
    if (list === rare && count > RARE_COUNT * countRecords(own)) continue;
    const buckets = isDetailed ? nodeBuckets(writers).filter(({ startMs }) => contains(span, startMs)) : [];
    const [origin = first] = alike.map(wholeKind).sort(inTimeOrder);
    const { sample } = contains(span, origin.startMs ?? span.startMs) ? origin : first;
    const details = isDetailed && {
      text:
        sample.quote.line === sample.line ? stripJsonHeader(sample.quote.text).trimStart() : sample.message,
      ...(sample.trace && { error: sample.trace.cause }),
    };
    list.push({
      template: texts.get(id) ?? '',
      count,
      first: { file: sample.file, line: sample.line, ...details },
      ...(sample.timeMs !== undefined && { start: iso(sample.timeMs) }),
      ...(isDetailed && count > 1 && buckets.length > 0 && { spells: spellsOf(buckets) }),
      nodes: distinct(writers.map(({ node }) => node.name)),
    });
  }
  return {
    total: texts.size,
    ...(rare.length > 0 && { rare }),
    ...(surging.length > 0 && { surging }),
    ...(baseline !== undefined && baseline.added.length > 0 && { new_since_baseline: baseline.added }),
  };
}

/** Splits buckets into bursts, to tell a long fault from an intermittent one. If too many, the closest are merged. */
function spellsOf(buckets: readonly Bucket[], gapMs = SUSTAINED_MS): TemplateBurst[] {
  const runs = splitAtGaps(buckets, gapMs);
  if (runs.length > MAX_SPELLS) return spellsOf(buckets, 2 * gapMs);
  return runs.map((run) => ({
    start: iso(run[0]?.startMs ?? 0),
    end: iso(lastTimeOf(run)),
    count: countRecords(run),
  }));
}
