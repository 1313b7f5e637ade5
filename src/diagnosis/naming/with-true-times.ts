import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type Observation } from '../case.ts';

/** A smaller error leaves a complaint near what it is of. */
const FAR_OFF_MS = 30_000;

/** The lines of a log between the two steps of its clock. */
interface Misdated {
  node: Node;
  file: string;
  afterLine: number;
  toLine: number;
  /** What the clock showed less the true time. */
  offsetMs: number;
}

/**
 * Puts the trouble that a node told while its clock was far off where it belongs on the time line. Else it accuses
 * others at a time when they were well, and seems an incident of its own.
 */
export function withTrueTimes(input: Case): Case {
  const stretches = misdatedOf(input);
  if (stretches.length === 0) return input;
  const place = (seen: Observation): Observation => {
    const { observer, tone, file, line, timeMs } = seen;
    const stretch = stretches.find(
      (each) => each.node === observer && each.file === file && line > each.afterLine && line <= each.toLine,
    );
    return stretch && tone === 'bad'
      ? { ...seen, timeMs: timeMs - stretch.offsetMs, writtenMs: timeMs }
      : seen;
  };
  return { ...input, observations: input.observations.map(place).sort((a, b) => a.timeMs - b.timeMs) };
}

function misdatedOf(input: Case): Misdated[] {
  return factsOf(input, 'time-forwards').flatMap(({ node, jumpMs, excerpts: [on] }) => {
    const [step, ...more] = factsOf(input, 'time-backwards').filter(
      (fact) => fact.node === node && fact.excerpts[0]?.file === on?.file,
    );
    const back = step?.excerpts[0];
    if (!on || !step || !back || more.length > 0 || jumpMs < FAR_OFF_MS) return [];
    const offsetMs = (Math.sign(back.line - on.line) * (jumpMs - step.jumpMs)) / 2;
    return {
      node,
      file: on.file,
      afterLine: Math.min(on.line, back.line),
      toLine: Math.max(on.line, back.line),
      offsetMs,
    };
  });
}
