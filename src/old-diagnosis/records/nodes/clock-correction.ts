import { duration } from '../../../common/format-numbers.ts';
import type { LogFile } from '../../../logs/event.ts';
import type { Node } from '../../../system/node.ts';
import { factsOf } from '../../read/fact.ts';
import type { Observation } from '../observations/observation.ts';
import type { BuiltEvidence } from './build-evidence.ts';
import type { ClusterEvidence, WrongClock } from './evidence.ts';
import { wrongClocks } from './wrong-clocks.ts';

/** The nodes whose clock has a constant offset and that can be corrected: no other node writes to their files. */
export function findCorrectableClocks(built: BuiltEvidence): WrongClock[] {
  return built.systems.flatMap((input) =>
    wrongClocks(input).filter(({ node }) => writesAlone(built, node.name) && !wasStepped(input, node)),
  );
}

/** Marks the files of the nodes with wrong clocks with their offset, which the reader then subtracts. */
export function applyOffsets(
  files: readonly LogFile[],
  built: BuiltEvidence,
  wrong: readonly WrongClock[],
): LogFile[] {
  return files.map((file) => {
    const clock = wrong.find(({ node }) =>
      nodeFiles(built, (name) => name === node.name).includes(file.name),
    );
    return clock ? { ...file, clockAheadMs: clock.aheadMs } : file;
  });
}

/** Records the corrected clocks in the evidence. They come from an earlier pass, so nodes are matched by name. */
export function recordCorrections(built: BuiltEvidence, wrong: readonly WrongClock[]): BuiltEvidence {
  const corrected = wrong.map((clock) => shiftObservations(clock, wrong));
  const annotate = (input: ClusterEvidence): ClusterEvidence => ({
    ...input,
    wrongClocks: corrected.flatMap((clock) => {
      const node = input.nodes.find(({ name }) => name === clock.node.name);
      return node ? { ...clock, node } : [];
    }),
  });
  return { ...built, input: annotate(built.input), systems: built.systems.map(annotate) };
}

function nodeFiles({ streamsOf }: BuiltEvidence, includes: (name: string) => boolean): string[] {
  return [...streamsOf].flatMap(([{ name }, streams]) =>
    includes(name) ? streams.flatMap(({ files }) => [...files]) : [],
  );
}

/** Whether a node's clock stepped. It then has no constant offset, even if all shared events are on one side. */
function wasStepped(input: ClusterEvidence, node: Node): boolean {
  return [...factsOf(input, 'time-backwards'), ...factsOf(input, 'time-forwards')].some(
    (fact) => fact.node === node,
  );
}

function writesAlone(built: BuiltEvidence, name: string): boolean {
  const ofOthers = nodeFiles(built, (other) => other !== name);
  return !nodeFiles(built, (other) => other === name).some((file) => ofOthers.includes(file));
}

/** Moves the observations that show a clock's offset to their corrected times. */
function shiftObservations(clock: WrongClock, wrong: readonly WrongClock[]): WrongClock {
  const shift = (observation: Observation): Observation => ({
    ...observation,
    timeMs: observation.timeMs - (wrong.find(({ node }) => node === observation.observer)?.aheadMs ?? 0),
  });
  return {
    ...clock,
    moments: clock.moments.map((moment) => ({
      ...moment,
      one: shift(moment.one),
      other: shift(moment.other),
    })),
  };
}

/** The warning that a node's times were shifted. */
export function clockWarning({ node, aheadMs }: WrongClock): string {
  const [is, put] = aheadMs > 0 ? ['ahead of', 'back'] : ['behind', 'forward'];
  return `${node.name}: its clock is ${duration(Math.abs(aheadMs))} ${is} the others'. Its times were shifted ${put} by ${Math.abs(aheadMs)} ms; quoted lines and queries by path show the original times.`;
}
