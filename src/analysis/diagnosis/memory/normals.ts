/**
 * Applies what memories (notes on past investigations) say is normal for the analyzed system: a stored
 * baseline, which summarizes a healthy run, and warnings or errors that are expected. A system is recognized
 * by its usual templates, which are the ordinary lines that it logs from the start.
 */

import { distinct, maxBy, memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import { isSameSystem, type KnownNormal, templateTest } from '#formats/logs/templates/fingerprint';
import type { Baseline } from '../changes/baseline.ts';
import type { Observed } from '../observed.ts';
import type { NodeLog, Run } from '../run/run.ts';
import { withExpected } from './expected.ts';
import { readExpected } from './expected-line.ts';
import { rememberedBaseline } from './stored-baseline.ts';
import { allTemplates, nodeDigest, usualTemplates } from './templates.ts';

/** The share of a run's usual templates that a baseline must have. With less, whole services would look new. */
const MIN_COVERED = 0.7;
const SOURCES_NAMED = 2;

/**
 * @param normals the last changed first
 * @param given the caller's own baseline, which no memory replaces
 */
export async function applyNormals(
  read: Run,
  normals: readonly KnownNormal[],
  given: Baseline | undefined,
): Promise<{ run: Run; baseline: Baseline | undefined }> {
  if (normals.length === 0) return { run: read, baseline: given };
  const usual = usualTemplates(read);
  const has = templateTest(allTemplates(read));
  const isSame = memoize(({ system }: KnownNormal) => isSameSystem(system, has, usual));
  const digestOf = memoize(nodeDigest);
  const expectations = normals
    .filter((normal) => normal.expected.length > 0 && isSame(normal) !== false)
    .flatMap((normal) => {
      const seen = normal.nodes && new Set(normal.nodes);
      const holdsFor = (node: NodeLog): boolean => seen?.has(digestOf(node)) ?? true;
      return normal.expected.map((text) => ({ ...readExpected(text), source: nameOf(normal), holdsFor }));
    });
  const run = await withExpected(read, expectations);
  if (given !== undefined) return { run, baseline: given };

  const covered = ({ baseline }: KnownNormal): number =>
    usual.filter(templateTest(baseline?.lines.map(({ template }) => template) ?? [])).length / usual.length;
  const fitting = normals.filter((one) => one.baseline && isSame(one) && covered(one) >= MIN_COVERED);
  const chosen = maxBy(fitting, ({ isShared }) => Number(!isShared));
  return {
    run,
    baseline: chosen?.baseline && { ...rememberedBaseline(run, chosen.baseline), source: nameOf(chosen) },
  };
}

function nameOf({ id, isShared }: KnownNormal): string {
  return isShared ? `shared memory ${id}` : id;
}

/** The sentences that say which memories shaped a result, without full stops. */
export function describeNormals({ baseline, changes }: Observed): string[] {
  const expected = changes.filter(({ behavior }) => behavior === 'expected');
  const lines = counted(
    sumBy(expected, ({ rows }) => rows.length),
    'line',
  );
  const sources = distinct(expected.flatMap(({ log }) => log.expectedBy ?? []));
  return [
    ...(sources.length > 0
      ? [`Set aside: ${lines} expected by ${listAndCount(sources, SOURCES_NAMED)}`]
      : []),
    ...(baseline?.source === undefined ? [] : [`Compared with the baseline in ${baseline.source}`]),
  ];
}
