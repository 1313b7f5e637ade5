import type { Case } from '../case.ts';
import type { Hypothesis } from '../hypothesis.ts';

/** What a planned restart or a planned change of leader looks like where the words that announce it are missing. */
const MAY_BE_PLANNED = new Set([
  'node-crash',
  'process-pause',
  'network-partition',
  'asymmetric-partition',
  'quorum-loss',
  'split-brain',
  'leader-election-churn',
]);
/** What is planned is over sooner. */
const PLANNED_MS = 120_000;
const AT_MOST = 0.45;

/**
 * How sure a finding can be where the logs hold warnings and errors alone, or that of its culprit begins only with its return:
 * they leave out that a process stops, starts or hands over because somebody wants it to.
 */
export function withoutWordsOfPlans(confidence: number, hypothesis: Hypothesis, input: Case): number {
  const { pattern, startMs, endMs = input.endMs } = hypothesis;
  const lacksWords = input.onlyTrouble === true || hypothesis.lacksLastWords === true;
  const may = lacksWords && MAY_BE_PLANNED.has(pattern) && endMs - startMs < PLANNED_MS;
  return may ? Math.min(AT_MOST, confidence) : confidence;
}
