import { UNREACHABLE } from '../absences/absences.ts';
import { type Case, factsOf, type Observation } from '../case.ts';

/** A smaller error leaves a complaint near what it is of. */
const FAR_OFF_MS = 30_000;

/**
 * Leaves out whom a node missed while its clock was far off, between the two steps in its log: on the time line these
 * records would accuse others at a time when they were well, or not yet started.
 */
export function withoutMisdated(input: Case): Case {
  const forwards = factsOf(input, 'time-forwards').filter(({ jumpMs }) => jumpMs >= FAR_OFF_MS);
  const stretches = forwards.flatMap(({ node, sightings: [on] }) => {
    const [back, ...more] = factsOf(input, 'time-backwards').flatMap((fact) =>
      fact.node === node && fact.sightings[0]?.file === on?.file ? fact.sightings.slice(0, 1) : [],
    );
    if (on === undefined || back === undefined || more.length > 0) return [];
    return { node, file: on.file, from: Math.min(on.line, back.line), to: Math.max(on.line, back.line) };
  });
  if (stretches.length === 0) return input;
  const isMisdated = ({ observer, signal, file, line }: Observation): boolean =>
    UNREACHABLE.includes(signal) &&
    stretches.some(
      (each) => each.node === observer && each.file === file && line > each.from && line <= each.to,
    );
  return { ...input, observations: input.observations.filter((seen) => !isMisdated(seen)) };
}
