import type { Excerpt } from '../../facts/excerpt.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { isOverseer } from '../../scan/programs.ts';
import { CRASH_REPORT, FIRST_LINES } from '../../scan/unworded-excerpt.ts';
import { isReported, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, overlap } from '../hypothesis.ts';
import type { Life } from './lives.ts';

/** The last moment of a process that ended by itself. */
export interface OwnEnd {
  node: Node;
  /** A record of that moment. */
  last: Excerpt;
  fromMs: number;
  toMs: number;
  /** Whether systemd tells that it exited then, and was not killed. */
  isSeenToExit: boolean;
}

const NEAR_MS = 5_000;
/** What a process said longer before its end did not end it. */
const LAST_WORDS_MS = 3_000;
/** Times to the second put the end too early. */
const SAME_MS = 1_000;

/**
 * When the culprit of a crash or a crash loop said what ended it; undefined where it may have been killed. Of a loop the
 * second death counts: the first is often what set it off.
 */
export function ownEnd(model: ClusterModel, fault: Hypothesis): OwnEnd | undefined {
  const lives = model.crashes.flatMap(({ node, life, fromMs, toMs }) =>
    life && fault.culprits.includes(node) && overlap(fault, { startMs: fromMs, endMs: toMs }, NEAR_MS)
      ? life
      : [],
  );
  if (fault.pattern === 'crash-loop')
    return lastMoment(model, lives[1] ?? lives[0] ?? reportedLife(model, fault));
  const cried = lives.find(({ ending }) => ending === 'panic' || ending === 'failed-start');
  return fault.pattern === 'node-crash' ? lastMoment(model, cried) : undefined;
}

/** Of a loop that Kubernetes tells of, the pod's own log mostly holds one life alone: the last, if it ended when that tells. */
function reportedLife({ input, lives }: ClusterModel, { culprits: [pod] }: Hypothesis): Life | undefined {
  const life = pod && lives.get(pod)?.at(-1);
  if (life === undefined) return undefined;
  const then = { observer: life.node, fromMs: life.endMs - SAME_MS, toMs: life.endMs + LAST_WORDS_MS };
  if (!observationsOf(input, [CRASH_REPORT], then).some(isReported)) return undefined;
  const opening = observationsOf(input, [FIRST_LINES], { observer: life.node });
  return { ...life, lastLine: opening.findLast((seen) => !isReported(seen)) };
}

function lastMoment({ input, lives }: ClusterModel, life: Life | undefined): OwnEnd | undefined {
  if (life === undefined) return undefined;
  const { node, startBy, lastLine, startMs, endMs } = life;
  const endBy = life.endBy && !isReported(life.endBy) ? life.endBy : undefined;
  const last = endBy ?? lastLine ?? startBy;
  const cryMs = endBy?.timeMs ?? endMs;
  // Where only its cry tells of a start, what stands well before that is of the life before.
  const bornMs = startBy && startBy.line === endBy?.line ? cryMs - SAME_MS : startMs;
  // What is only printed has the time of the record before it, which may be the last of an orderly stop.
  const stopped = lives.get(node)?.findLast((other) => other.ending === 'orderly' && other.startMs < startMs);
  const fromMs = Math.max(bornMs, cryMs - LAST_WORDS_MS, (stopped?.endMs ?? 0) + 1);
  // What is refused after a cry is its consequence.
  const isRecord = endBy !== undefined && !endBy.untimed && endBy.head === undefined;
  const told = observationsOf(input, ['process-exited', 'killed-from-outside'], {
    observer: node,
    fromMs,
    toMs: cryMs + SAME_MS,
  });
  const isSeenToExit =
    told.length > 0 &&
    told.every(({ signal, program }) => signal === 'process-exited' && isOverseer(program));
  return last && { node, last, fromMs, toMs: isRecord ? cryMs : endMs + SAME_MS, isSeenToExit };
}
