import type { Catalogue } from '../../patterns/catalogue.ts';
import { untilMended } from '../ends/until-mended.ts';
import { CALL_TIMEOUT_MS, type ClusterModel, type Hypothesis } from '../hypothesis.ts';
import { bringsAbout, SYMPTOMS } from './brings-about.ts';
import { covers } from './is-near.ts';
import { inOrder, type Ranked } from './rank.ts';
import { sinceFirstSign } from './since-first-sign.ts';

/** What those who use a node feel of its fault. They seldom say whom they use. */
const REACTIONS = new Set([...SYMPTOMS, 'concurrent-update-conflict', 'retry-storm', 'stale-read']);
/** The confidence from which on a fault is taken for the cause of what no line connects with it. */
const LIKELY = 0.6;
/** Slowness is dated from when its requests began. */
const BEFORE_MS = 5_000;
/** The default of many timeouts: a fault is felt, and a cut noticed, within it. */
const TIMEOUT_MS = 60_000;

/**
 * Hangs a reaction that has no cause yet on a surer fault of its time which is known to bring it about. `rank` knows a fault
 * only from its first record to its last: here an alarm stands until it is cleared, and a cut begins with its first sign.
 * `weighed` must have their confidences, and are changed in place. Returns whether any was.
 */
export function joinIncidents(model: ClusterModel, weighed: readonly Ranked[]): boolean {
  const roots = inOrder(weighed).filter(({ causedBy, hypothesis }) => !causedBy && !hypothesis.background);
  const all = roots.map(({ hypothesis }) => hypothesis);
  for (const [i, cause] of roots.entries()) {
    if (cause.causedBy || cause.confidence < LIKELY) continue;
    const reactions = roots
      .slice(i + 1)
      .filter((one) => !one.causedBy && mayComeOf(one.hypothesis, cause.hypothesis, model.input.catalogue));
    if (reactions.length === 0) continue;
    const whole = atItsLongest(untilMended(model, sinceFirstSign(model, cause.hypothesis, all)));
    for (const one of reactions.filter(({ hypothesis }) => comesWith(hypothesis, whole))) {
      one.causedBy = cause;
      const summary = `${one.hypothesis.summary} Only timing links it to its cause.`;
      one.hypothesis = { ...one.hypothesis, summary };
    }
  }
  return roots.some(({ causedBy }) => causedBy !== undefined);
}

function mayComeOf(reaction: Hypothesis, fault: Hypothesis, catalogue: Catalogue): boolean {
  if (!REACTIONS.has(reaction.pattern) || reaction.standsAlone || fault.isOld || fault.unspecific)
    return false;
  const isFirst = reaction.startMs < fault.startMs;
  if (isFirst && bringsAbout(catalogue, reaction.pattern, fault.pattern)) return false;
  return bringsAbout(catalogue, fault.pattern, reaction.pattern) || waitsForDatabase(reaction, fault);
}

function waitsForDatabase(slow: Hypothesis, fault: Hypothesis): boolean {
  return (
    [slow, fault].every(({ pattern }) => pattern === 'latency-spike') &&
    fault.culprits.some(({ kind }) => kind === 'database') &&
    slow.culprits.every(({ kind }) => kind === undefined)
  );
}

/** A fault with a timeout added to each end that the logs leave open. */
function atItsLongest(fault: Hypothesis): Hypothesis {
  const { startMs, onset, endMs, endUnconfirmed } = fault;
  return {
    ...fault,
    onset: { earliestMs: onset ? (onset.earliestMs ?? startMs - TIMEOUT_MS) : startMs, latestMs: startMs },
    endMs: endUnconfirmed && endMs !== undefined ? endMs + TIMEOUT_MS : endMs,
  };
}

function comesWith(reaction: Hypothesis, fault: Hypothesis): boolean {
  // Only one who waits feels a cut before any timer has run out.
  const fromMs =
    (reaction.pattern === 'latency-spike' ? fault.onset?.earliestMs : undefined) ?? fault.startMs;
  const toMs = Math.min(
    fault.startMs + TIMEOUT_MS,
    (fault.endMs ?? Number.POSITIVE_INFINITY) + CALL_TIMEOUT_MS,
  );
  return (
    reaction.startMs >= fromMs - BEFORE_MS &&
    reaction.startMs <= toMs &&
    covers({ ...fault, startMs: fromMs }, reaction)
  );
}
