/** A healthy run as more data on what is normal. */

import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { likelihoodRatio, limitFor, MIN_FACTOR } from '../../common/statistics/change-test.ts';
import type { Run } from '../baseline/compare-runs.ts';
import { shareTemplates } from '../baseline/compare-runs.ts';
import type { BaselineComparison } from '../types.ts';
import type { Change } from './change.ts';
import { isError } from './change.ts';
import type { LineKind } from './line-kinds.ts';
import { wholeKind } from './line-kinds.ts';

/** The lines of a run, judged by themselves. */
export interface JudgedRun {
  readonly run: Run;
  readonly lines: ReadonlyMap<LineKind, readonly Change[]>;
}

/**
 * Revises the changes of a run. A line that the baseline lacks is new, even at start-up or at a constant rate. What the
 * baseline shows about as often is steady.
 */
export function againstBaseline(
  ours: JudgedRun,
  theirs: JudgedRun,
  comparison: BaselineComparison,
): Change[] {
  const { sharedId, text } = shareTemplates(ours.run, theirs.run);
  const keyOf = ({ run }: JudgedRun, { variant }: LineKind): string =>
    `${sharedId(run, variant.templateId)} ${variant.level} ${variant.detail}`;
  const known = groupBy(theirs.lines.keys(), (kind) => keyOf(theirs, kind));
  const scale = Math.max(1, comparison.scale);
  const revised = [...ours.lines].flatMap(([kind, changes]): Change[] => {
    const alike = known.get(keyOf(ours, kind)) ?? [];
    const whole = changes.find(({ untested }) => untested === 'steady') ?? wholeKind(kind);
    const usual = sumBy(alike, (other) => wholeKind(other).count);
    const isSurge =
      whole.count >= MIN_FACTOR * scale * usual &&
      likelihoodRatio(whole.count, usual, scale / (1 + scale)) >= limitFor(ours.lines.size);
    const own = changes.length > 0 || !isSurge ? changes : [whole];
    if (usual === 0)
      return own.map((one) => ({
        ...one,
        untested: isSurge
          ? undefined
          : one.untested === 'startup' && !isError(one)
            ? 'startup'
            : one.untested && 'rare',
        versusBaseline: 'new',
      }));
    const value = { field: 'lines', before: String(Math.ceil(usual * scale)), during: String(whole.count) };
    const theirChanges = alike.flatMap((other) => theirs.lines.get(other) ?? []);
    return own.flatMap((one): Change[] => {
      if (one.change === 'new' && isSurge) return [{ ...one, change: 'surge', untested: undefined, value }];
      if (!isUsual(one, theirChanges, scale)) return [one];
      return one.change === 'stopped' ? [] : [{ ...one, untested: 'steady', versusBaseline: 'same' }];
    });
  });
  const find = (side: JudgedRun, template: string): Change[] =>
    [...side.lines.keys()]
      .filter(({ variant }) => text(sharedId(side.run, variant.templateId) ?? -1) === template)
      .slice(0, 1)
      .map((kind) => ({ ...wholeKind(kind), startMs: undefined, endMs: undefined, severity: 'plain' }));
  const slower = (comparison.latencies ?? []).flatMap(
    ({ template, nodes, field, p50_ms, baseline_p50_ms }) => {
      const value = { field, before: `${baseline_p50_ms}ms`, during: `${p50_ms}ms` };
      return find(ours, template).map(
        (one): Change => ({ ...one, change: 'value', nodes, value, versusBaseline: 'median' }),
      );
    },
  );
  const missing = (comparison.gone ?? []).flatMap(({ template, expected }) => {
    const value = { field: 'lines', before: String(Math.round(expected)), during: '0' };
    return find(theirs, template).map(
      (one): Change => ({
        ...one,
        change: 'stopped',
        templateId: undefined,
        count: 0,
        value,
        versusBaseline: 'gone',
      }),
    );
  });
  return [...revised, ...slower, ...missing];
}

/** A healthy run elects a leader at start-up, but a later election is still new. */
function isUsual({ change, untested, count }: Change, theirs: readonly Change[], scale: number): boolean {
  if (untested === 'steady' || untested === 'startup') return true;
  if (change === 'new') return theirs.length === 0 || theirs.some((other) => other.untested !== 'startup');
  return theirs.some((other) => other.change === change && other.count * scale * MIN_FACTOR >= count);
}
