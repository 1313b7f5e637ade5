import type { Digest } from '../../changes/digest.ts';
import { isAtLeast } from '../../changes/gravity.ts';
import { sampleOfLine } from '../../changes/record-text.ts';
import { quoteRecord } from '../../changes/shorten.ts';
import type { Change } from '../../changes/types.ts';
import type { Diagnosis } from '../../diagnosis/diagnose.ts';
import { type Hypothesis, listNames } from '../../diagnosis/hypothesis.ts';
import { type Ranked, rootOf } from '../../diagnosis/ranking/rank.ts';
import type { Catalogue } from '../../patterns/catalogue.ts';
import type { BuiltCase } from '../case/build-case.ts';
import { withCrashReason } from './crash-reason.ts';
import { programErrors } from './program-errors.ts';
import { SLACK_MS, type Support, supportOf } from './support.ts';

/** The findings after the review, and the new errors that no known pattern explains, the most important first. */
export interface Review {
  ranked: Ranked[];
  unexplained: Change[];
}

/** The most confidence that a finding keeps. */
const AT_MOST = { remark: 0.25, noEffect: 0.6, thin: 0.75 };
/** What is left of a confidence where new errors remain unexplained: that began before the finding, or after it. */
const UNEXPLAINED = { before: 0.75, after: 0.9 };
/** A finding must be so likely to count as the explanation of errors that it does not quote. */
const EXPLAINS = 0.3;
const AT_ONCE_MS = 2_000;
/** Errors of recovery come so long after a fault is over. */
const RECOVERY_MS = 60_000;

/**
 * Holds the diagnosis against what changed in the logs. A root cause without an observed effect raises no alarm, one with
 * thin evidence or beside unexplained errors is less sure, and errors that nothing explains become findings of their own.
 */
export function reviewDiagnosis({ ranked, models }: Diagnosis, digest: Digest, built: BuiltCase): Review {
  const copies = new Map(
    ranked.map((one) => [one, { ...one, hypothesis: withCrashReason(one.hypothesis, digest, built) }]),
  );
  const reviewed = [...copies.values()];
  for (const one of reviewed) one.causedBy = one.causedBy && copies.get(one.causedBy);
  const roots = reviewed.filter(({ causedBy, hypothesis }) => !causedBy && !hypothesis.background);
  const corroborated = new Set<Ranked>();
  for (const root of roots) {
    const model =
      models.find(({ input }) => root.hypothesis.nodes.some((node) => input.nodes.includes(node))) ??
      models[0];
    if (model === undefined) continue;
    const support = supportOf(root, reviewed, model, digest);
    if (support.observers > 1 || support.wasDown) corroborated.add(root);
    Object.assign(root, limited(root, support));
  }
  for (const one of reviewed) {
    const { mostSeverity, confidence } = rootOf(one);
    if (mostSeverity) Object.assign(one, { mostSeverity, confidence: Math.min(confidence, one.confidence) });
  }
  const credible = reviewed.filter(isCredible);
  const unexplained = digest.changes.filter(
    (change) =>
      isNewError(change) &&
      !credible.some(
        (one) =>
          isDuring(change, one.hypothesis) &&
          (corroborated.has(rootOf(one)) || isAbout(change, one.hypothesis, built.input.catalogue)),
      ),
  );
  for (const root of roots) root.confidence *= doubtFrom(unexplained, root.hypothesis);
  const errors = programErrors(unexplained, built.input);
  const standing = reviewed.filter((one) => !one.causedBy && isCredible(one));
  return {
    ranked: [...standing, ...errors, ...reviewed.filter((one) => !standing.includes(one))],
    unexplained,
  };
}

/** What a root cause loses for the weaknesses of its evidence. */
function limited(root: Ranked, support: Support): Partial<Ranked> {
  const { hypothesis, confidence } = root;
  const isRemark = support.isMereRemark;
  if (support.blamesReporter)
    return {
      hypothesis: asReport(hypothesis),
      confidence: Math.min(confidence, AT_MOST.remark),
      mostSeverity: 'low',
    };
  if (!support.hasEffect) {
    const summary = `${hypothesis.summary} The logs show no impact.`;
    return {
      hypothesis: { ...hypothesis, summary },
      confidence: Math.min(confidence, isRemark ? AT_MOST.remark : AT_MOST.noEffect),
      mostSeverity: isRemark ? 'low' : 'medium',
    };
  }
  const isBorneOut =
    support.templates > 1 || support.observers > 1 || (support.wasDown && support.hasConsequences);
  const isThin = hypothesis.guessed === true || !isBorneOut;
  return isThin ? { confidence: Math.min(confidence, AT_MOST.thin) } : {};
}

/** The node that reports the end of a process, and runs on, is not that process. */
function asReport(hypothesis: Hypothesis): Hypothesis {
  const [first] = hypothesis.proofs;
  const who = listNames(hypothesis.culprits);
  return {
    ...hypothesis,
    culprits: [],
    title: `${who} reports that another process exited${first ? `: ${quoteRecord(sampleOfLine(first), 80)}` : ''}`,
    summary: `${who} logged this below warning level and kept running. The process may have been stopped on purpose.`,
  };
}

function isCredible(one: Ranked): boolean {
  const { hypothesis, confidence, mostSeverity } = rootOf(one);
  return !hypothesis.background && mostSeverity !== 'low' && confidence >= EXPLAINS;
}

function isNewError({ change, routine, gravity }: Change): boolean {
  return routine === undefined && (change === 'new' || change === 'surge') && isAtLeast(gravity, 'exception');
}

/** Whether an error begins while a fault lasts or the system recovers from it. Without times nothing speaks against that. */
function isDuring({ startMs }: Change, fault: Hypothesis): boolean {
  if (startMs === undefined || fault.proofs.every(({ timeMs }) => timeMs === undefined)) return true;
  const fromMs = Math.min(fault.startMs, fault.onset?.earliestMs ?? fault.startMs) - SLACK_MS;
  const lastMs = fault.occurrences ? fault.occurrences.at(-1)?.endMs : fault.endMs;
  return startMs >= fromMs && (lastMs === undefined || startMs <= lastMs + RECOVERY_MS);
}

/** What one node alone states explains only the errors that it quotes, that are signs of its pattern, or that begin with it. */
function isAbout(
  { sample, signals = [], startMs }: Change,
  fault: Hypothesis,
  { patterns }: Catalogue,
): boolean {
  const signs = patterns.get(fault.pattern)?.signals ?? [];
  return (
    fault.proofs.some(
      ({ file, line }) => file === sample.file && (line === sample.line || line === sample.quote.line),
    ) ||
    signs.some(({ signal }) => signals.includes(signal)) ||
    (startMs !== undefined && Math.abs(startMs - fault.startMs) <= AT_ONCE_MS)
  );
}

function doubtFrom(unexplained: readonly Change[], fault: Hypothesis): number {
  if (unexplained.length === 0) return 1;
  const isBefore = unexplained.some(({ startMs = 0 }) => startMs < fault.startMs);
  return isBefore ? UNEXPLAINED.before : UNEXPLAINED.after;
}
