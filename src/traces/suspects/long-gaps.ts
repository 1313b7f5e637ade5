import type { Profile, WorkProfile } from '../profile.ts';
import { median } from '../statistics.ts';
import { FLOOR_MS, milliseconds, type Reason, strongest } from './reason.ts';

/** Transit time that is suspicious without a baseline, if it is also ten times that of other calls. */
const LONG_GAP_MS = 100;

/**
 * Finds calls with far more transit time than other calls. The baseline is ignored, because the fault may predate
 * it.
 */
export function longGaps(during: Profile): Reason[] {
  const gaps: { work: WorkProfile; middle: number }[] = [];
  for (const work of during.work.values())
    if (work.callee !== undefined && work.count >= 2) gaps.push({ work, middle: median(work.local.values) });
  if (gaps.length < 4) return [];
  const usual = median(gaps.map(({ middle }) => middle));
  const reasons: Reason[] = [];
  for (const { work, middle } of gaps) {
    if (middle < LONG_GAP_MS || middle < 10 * usual || !during.services.has(work.callee ?? '')) continue;
    const words = `calls from ${work.service} (${work.operation}) spend ${milliseconds(middle)} in transit; other calls spend ${milliseconds(usual)}`;
    reasons.push({
      service: work.callee ?? '',
      weight: 0.3 * Math.min(1, Math.log2(middle / (usual + FLOOR_MS)) / 8),
      why: words,
    });
  }
  return strongest(reasons);
}
