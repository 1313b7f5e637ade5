import { type Observation, observationsOf } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';

const SLACK_MS = 5_000;

/** Records that state one of some signals, by or about the culprits of a hypothesis, in its time. */
export function statedMeanwhile(
  { input }: ClusterModel,
  { culprits, startMs, endMs }: Hypothesis,
  signals: readonly string[],
): Observation[] {
  const span = { fromMs: startMs - SLACK_MS, toMs: (endMs ?? input.endMs) + SLACK_MS };
  return observationsOf(input, signals, span).filter(
    ({ observer, subjects }) =>
      culprits.includes(observer) || subjects.some((node) => culprits.includes(node)),
  );
}

/** Records that state a signal of its pattern meanwhile. */
export function statedFor(model: ClusterModel, hypothesis: Hypothesis): Observation[] {
  const signals = model.input.catalogue.patterns.get(hypothesis.pattern)?.signals ?? [];
  return statedMeanwhile(model, hypothesis, [...new Set(signals.map(({ signal }) => signal))]);
}
