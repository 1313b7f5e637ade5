/** Revises the changes of a run by comparing it with a healthy run. */

import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { likelihoodRatio, limitFor, MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { asStored } from '../../../logs/templates/fingerprint.ts';
import { makeExcerpt } from '../../read/excerpt.ts';
import { type Change, isError } from '../change.ts';
import { type LoggedKind, wholeKind } from '../logged-kinds.ts';
import { parseSample } from '../record-text.ts';
import type { RunComparison } from './compare-runs.ts';
import type { Profile, ProfileLine } from './profile.ts';

/**
 * Revises the changes of a run. A line that the baseline lacks is new, even at start-up or at a constant rate. What the
 * baseline shows about as often is steady.
 */
export function againstBaseline(
  ours: Profile,
  judged: ReadonlyMap<LoggedKind, readonly Change[]>,
  theirs: Profile,
  { comparison, shared }: RunComparison,
): Change[] {
  const keyOf = ({ template, level, detail = '' }: ProfileLine): string =>
    `${shared(template)} ${level} ${asStored(detail)}`;
  const known = groupBy(theirs.lines, keyOf);
  const lineOf = new Map(ours.lines.map((line) => [line.kind, line]));
  const scale = Math.max(1, comparison.scale);
  const revised = [...judged].flatMap(([kind, changes]): readonly Change[] => {
    const line = lineOf.get(kind);
    // It was logged only outside the requested time.
    if (line === undefined) return changes;
    const alike = known.get(keyOf(line)) ?? [];
    const whole = changes.find(({ untested }) => untested === 'steady') ?? wholeKind(kind);
    const usual = sumBy(alike, ({ count }) => count);
    const isSurge =
      whole.count >= MIN_FACTOR * scale * usual &&
      likelihoodRatio(whole.count, usual, scale / (1 + scale)) >= limitFor(judged.size);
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
    const theirChanges = alike.flatMap((other) => other.changes ?? []);
    return own.flatMap((one): Change[] => {
      if (one.change === 'new' && isSurge) return [{ ...one, change: 'surge', untested: undefined, value }];
      if (!isUsual(one, theirChanges, scale)) return [one];
      return one.change === 'stopped' ? [] : [{ ...one, untested: 'steady', versusBaseline: 'same' }];
    });
  });
  const find = ({ lines }: Profile, template: string): Change[] =>
    lines
      .filter((line) => shared(line.template) === template)
      .slice(0, 1)
      .map((line) => ({ ...wholeLine(line), startMs: undefined, endMs: undefined, severity: 'plain' }));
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

/** All records of a profile line as one change. A stored line has no record, so its template is quoted. */
function wholeLine({
  kind,
  file,
  line,
  template,
  count,
}: ProfileLine): Omit<Change, 'startMs' | 'endMs' | 'severity'> {
  if (kind) return wholeKind(kind);
  const sample = { ...parseSample(makeExcerpt(file, line, undefined, template)), message: template };
  return { change: 'new', sample, nodes: [], count, templateId: undefined, detail: '' };
}

/** Whether a change is usual, given the baseline's. A line that it has only at start-up is still new later on. */
function isUsual(
  { change, untested, count }: Change,
  theirs: NonNullable<ProfileLine['changes']>,
  scale: number,
): boolean {
  if (untested === 'steady' || untested === 'startup') return true;
  if (change === 'new') return theirs.length === 0 || theirs.some((other) => other.change !== 'startup');
  return theirs.some((other) => other.change === change && other.count * scale * MIN_FACTOR >= count);
}
