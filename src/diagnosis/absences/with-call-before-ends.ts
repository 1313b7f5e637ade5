import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { IN_VAIN, withWanted } from './last-call.ts';

/** The log of a process may have its times to the second, and its supervisor notes its end a moment later. */
const BEFORE_END_MS = 2_000;

/** A loop that a supervisor tells of, with the call to one other node that failed just before most of its ends. */
export function withCallBeforeEnds({ input }: ClusterModel, loop: Hypothesis): Hypothesis {
  const [observer] = loop.culprits;
  if (observer === undefined) return loop;
  const span = { observer, fromMs: loop.startMs, toMs: loop.endMs ?? input.endMs };
  const ends = observationsOf(input, ['crash-loop-noted'], span);
  const calls = ends.flatMap(({ timeMs }) =>
    observationsOf(input, IN_VAIN, { observer, fromMs: timeMs - BEFORE_END_MS, toMs: timeMs })
      .filter(({ subjects }) => subjects.length === 1)
      .slice(-1),
  );
  const isOfOne = distinct(calls.flatMap(({ subjects }) => subjects)).length === 1;
  return isOfOne ? withWanted(loop, calls, ends.length) : loop;
}
