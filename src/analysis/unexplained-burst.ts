import { type Case, factsOf } from '../diagnosis/case.ts';
import type { Diagnosis } from '../diagnosis/diagnose.ts';
import { isProblem } from '../logs/is-problem.ts';
import type { Unexplained } from './finding.ts';
import { iso } from './iso.ts';

const MANY = 20;
const LASTING_MS = 10_000;

/**
 * Where trouble began that no rule knows: the first kind of warning or error that came in number and for a while, provided
 * that errors did, and that no node was away as planned.
 */
export function unexplainedBurst({ models, asked }: Diagnosis): Unexplained | undefined {
  const bursts = models.flatMap(({ input, isExcused }) =>
    [...factsOf(input, 'burst'), ...serverErrorsOf(input)].filter(
      ({ level, count, startMs, endMs }) =>
        isProblem(level) &&
        endMs >= asked.fromMs &&
        startMs <= asked.toMs &&
        count >= MANY &&
        endMs - startMs >= LASTING_MS &&
        !input.nodes.some((node) => isExcused(node, startMs)),
    ),
  );
  const [first] = bursts
    .filter(({ sightings }) => sightings.length > 0)
    .sort((a, b) => a.startMs - b.startMs);
  const seen = first?.sightings[0];
  if (first === undefined || seen === undefined || bursts.every(({ level }) => level === 'warn'))
    return undefined;
  return {
    node: first.node.name,
    start: iso(first.startMs),
    count: first.count,
    file: seen.file,
    line: seen.line,
    ...(first.kind === 'bad-requests' && { words: requestIn(seen.text) }),
  };
}

/** Requests that were answered with a server error: an access log gives them no level. */
function serverErrorsOf(input: Case) {
  return factsOf(input, 'bad-requests')
    .filter(({ trouble }) => trouble !== 'slow' && trouble !== 'rejected')
    .map((fact) => ({ ...fact, level: 'error' as const }));
}

/** A line of an access log from its request on, without the marks: the verdict quotes it. */
function requestIn(line: string): string {
  return line.slice(Math.max(0, line.indexOf('"'))).replaceAll('"', '');
}
