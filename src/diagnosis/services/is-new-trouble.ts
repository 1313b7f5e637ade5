import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { onePerRecord } from '../complaints.ts';
import { countOf } from '../stated-fault.ts';

/** At the pace of the trouble, so many records would have come in the time before: that none did is then no chance. */
const EXPECTED = 5;
/** Such a share of them may be there all the time. */
const USUAL = 0.2;
/** Who wrote less may have had nothing to do. */
const AT_WORK = 5;
/** Everyday errors come in clumps: a short time before one says little. */
const LEAST_BEFORE_MS = 600_000;

/**
 * Whether nodes were at work before a time, for long enough to show it, and did not state then what they state since.
 * `told`: the records since then, in order of time; `signals`: what counts as the same trouble.
 */
export function isNewTrouble(
  input: Case,
  signals: readonly string[],
  told: readonly Observation[],
  sinceMs: number,
): boolean {
  const lastsMs = (told.at(-1)?.timeMs ?? 0) - (told[0]?.timeMs ?? 0);
  const nodes = [...new Set(told.map(({ observer }) => observer))];
  const firstMs = Math.min(...nodes.map((node) => input.activity.get(node)?.firstMs ?? sinceMs));
  const fromMs = Math.max(firstMs, sinceMs - Math.max(lastsMs, LEAST_BEFORE_MS));
  const expected = (countOf(told) * (sinceMs - fromMs)) / Math.max(1, lastsMs);
  const kinds = new Set(told.map(({ templateId }) => templateId));
  const before = [input.observations, input.steady()]
    .flatMap((observations) => observationsOf({ observations }, signals, { fromMs, toMs: sinceMs - 1 }))
    .filter(({ observer, templateId }) => nodes.includes(observer) && kinds.has(templateId));
  const isAtWork = (node: Node): boolean =>
    (input.activity.get(node)?.count(fromMs, sinceMs) ?? 0) >= AT_WORK;
  return expected >= EXPECTED && countOf(onePerRecord(before)) <= expected * USUAL && nodes.some(isAtWork);
}
