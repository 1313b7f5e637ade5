import { inTimeOrder } from '../../changes/digest.ts';
import { quoteRecord, shorten } from '../../changes/shorten.ts';
import type { Change } from '../../changes/types.ts';
import type { Case } from '../../diagnosis/case.ts';
import { type Hypothesis, listNames, type Proof } from '../../diagnosis/hypothesis.ts';
import type { Ranked } from '../../diagnosis/ranking/rank.ts';
import { clock } from '../../diagnosis/wording.ts';
import { counted } from '../../logs/plural.ts';

export const PROGRAM_ERROR = 'program-error';

/** Errors that begin further apart than this are incidents of their own. */
const APART_MS = 600_000;
const MAX_FINDINGS = 3;
const MAX_QUOTED = 5;
const TITLE_CHARS = 140;
/** Chosen, not fitted: such a finding says where to look, and the error may well be a symptom. */
const CONFIDENCE = { fatal: 0.55, other: 0.4 };

/** Findings for new errors that no pattern explains. `errors`: the most important first. */
export function programErrors(errors: readonly Change[], input: Case): Ranked[] {
  const incidentOf = new Map<Change, number>();
  let [incident, lastMs] = [0, Number.POSITIVE_INFINITY];
  for (const error of errors.toSorted(inTimeOrder)) {
    if ((error.startMs ?? lastMs) - lastMs > APART_MS) incident++;
    lastMs = error.startMs ?? lastMs;
    incidentOf.set(error, incident);
  }
  const incidents = [...new Set(errors.map((error) => incidentOf.get(error)))].slice(0, MAX_FINDINGS);
  return incidents.flatMap(
    (id) =>
      findingOf(
        errors.filter((error) => incidentOf.get(error) === id),
        input,
      ) ?? [],
  );
}

function findingOf(errors: readonly Change[], input: Case): Ranked | undefined {
  const nodesOf = (names: readonly string[]) => input.nodes.filter(({ name }) => names.includes(name));
  const [lead] = errors;
  const [writer] = nodesOf(lead?.nodes.slice(0, 1) ?? []);
  if (lead === undefined || writer === undefined) return undefined;
  const proofs = errors.slice(0, MAX_QUOTED).flatMap(({ sample, nodes }, i): Proof[] => {
    const [node = writer] = nodesOf(nodes.slice(0, 1));
    const head = sample.quote.line === sample.line ? undefined : sample.message;
    return [{ ...sample.quote, node, head, weight: 2 * (MAX_QUOTED - i) }];
  });
  const { startMs = input.startMs, endMs = startMs, count, sample, gravity } = lead;
  const since =
    sample.timeMs === undefined ? '' : count === 1 ? ` at ${clock(startMs)}` : ` since ${clock(startMs)}`;
  const frame =
    sample.trace?.frame === undefined ? '' : ` It was thrown at ${shorten(sample.trace.frame, 100)}.`;
  const others =
    errors.length === 1
      ? ''
      : ` ${counted(errors.length - 1, 'other new error is', 'other new errors are')} listed in changes.`;
  const confidence = gravity === 'fatal' ? CONFIDENCE.fatal : CONFIDENCE.other;
  const hypothesis: Hypothesis = {
    pattern: PROGRAM_ERROR,
    culprits: [writer],
    nodes: nodesOf(errors.flatMap(({ nodes }) => nodes)),
    startMs,
    endMs,
    endUnconfirmed: true,
    title: `new error on ${writer.name}: ${quoteRecord(sample, TITLE_CHARS)}`,
    summary: `${listNames(nodesOf(lead.nodes))} logged this error ${count === 1 ? 'once' : `${count} times`}${since}, and no known pattern explains it.${frame} The node that logs an error may not be its cause.${others}`,
    proofs,
    support: errors.reduce((sum, error) => sum + error.count, 0),
    strength: 0.6,
  };
  return { hypothesis, causedBy: undefined, confidence, mostSeverity: 'medium' };
}
