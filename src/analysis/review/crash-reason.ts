import type { Digest } from '../../changes/digest.ts';
import { gravityOf, isAtLeast } from '../../changes/gravity.ts';
import { sampleOfLine } from '../../changes/record-text.ts';
import { quoteRecord } from '../../changes/shorten.ts';
import { placeOf } from '../../diagnosis/case.ts';
import type { Hypothesis, Proof } from '../../diagnosis/hypothesis.ts';
import type { BuiltCase } from '../case/build-case.ts';
import { LAST_ERROR } from '../closer-look/quote-last-errors.ts';
import { lastRecordOf } from '../log-endings.ts';

const CRASHES = new Set(['node-crash', 'crash-loop']);
const REASON_CHARS = 140;
/** An error is the reason of a crash that follows within so long. */
const NEAR_MS = 3_000;

/** A crash with the reason that its log gives in its title and as its first advice; any other finding as it is. */
export function withCrashReason(crash: Hypothesis, digest: Digest, built: BuiltCase): Hypothesis {
  // A title with a colon has its reason already.
  if (!CRASHES.has(crash.pattern) || crash.title.includes(': ')) return crash;
  const known = crash.proofs.find(({ note }) => note === LAST_ERROR);
  const proof = known ?? errorBefore(crash, digest) ?? lastLineOf(crash, built);
  if (proof === undefined) return crash;
  const listed = digest.changes.find(({ sample }) => placeOf(sample.quote) === placeOf(proof))?.sample;
  const reason = quoteRecord(listed ?? sampleOfLine(proof), REASON_CHARS);
  const advice = `fix what ${proof.node.name} logged before it exited: "${reason}" (${proof.file}:${proof.line})`;
  return {
    ...crash,
    title: `${crash.title}: ${reason}`,
    proofs: known ? crash.proofs : [proof, ...crash.proofs],
    // The catalogue's advice for a reason that it knows is more specific.
    ...(crash.reason === undefined && { firstMove: { lasting: advice, over: advice } }),
  };
}

/** The most important error that a crashed node logged for the first time just before it ended. */
function errorBefore(
  { culprits: [culprit], startMs: crashMs }: Hypothesis,
  { changes }: Digest,
): Proof | undefined {
  const error = changes.find(
    ({ change, routine, gravity, nodes, startMs = 0 }) =>
      change === 'new' &&
      !routine &&
      isAtLeast(gravity, 'error') &&
      nodes[0] === culprit?.name &&
      startMs <= crashMs &&
      crashMs - startMs <= NEAR_MS,
  );
  return error && culprit && { ...error.sample.quote, node: culprit, weight: 9, note: LAST_ERROR };
}

/** The last line of a crashed node's log, where it speaks of a failure and the node did not log on after the crash. */
function lastLineOf(
  { culprits: [culprit], startMs }: Hypothesis,
  { streamsOf }: BuiltCase,
): Proof | undefined {
  const [, streams = []] = [...streamsOf].find(([{ name }]) => name === culprit?.name) ?? [];
  const last = lastRecordOf(streams);
  if (culprit === undefined || last === undefined) return undefined;
  // A log with times may end in an everyday warning just before the process is killed.
  const least = last.timeMs === undefined ? 'suspect' : 'fatal';
  if (!isAtLeast(gravityOf(last), least) || (last.timeMs ?? startMs) > startMs + NEAR_MS) return undefined;
  return { ...last.quote, node: culprit, weight: 9, note: LAST_ERROR };
}
