import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { MISSING } from '../absences/long-silences.ts';
import { factsOf, type Observation, observationsAbout } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { clock } from '../wording.ts';

const TIMES = 3;
const AT_WORK_MS = 100;
const LONG_MS = 3_000;
/** Who is missed as a silence begins may be missed for what came before. */
const BORDER_MS = 1_000;
/** Silences further apart than this are stories of their own. */
const APART_MS = 600_000;

/** A silence of a node, and who missed it meanwhile. */
interface Gap {
  silence: SilenceFact;
  missed: Observation[];
}

/**
 * A node that falls silent again and again, is missed by others each time, and works in between: its link comes and
 * goes, or it stands still. Either way it is out of reach, and its fellows lose it and have it back.
 */
export function recurringSilence(model: ClusterModel): Hypothesis[] {
  return model.input.nodes.flatMap((node) =>
    seriesOf(gapsOf(model, node))
      .filter((series) => timesAway(series) >= TIMES && !hasStopped(model, node, series))
      .map((series) => outOfReach(node, series)),
  );
}

/** Silences that a single moment parts are one: a timer writes its line whether or not anything reaches its process. */
function timesAway(series: readonly Gap[]): number {
  return series.filter(
    ({ silence }, i) => silence.startMs - (series[i - 1]?.silence.endMs ?? 0) >= AT_WORK_MS,
  ).length;
}

/** Whether one of the silences is known to be a crash or a pause. */
function hasStopped({ crashes, pauses }: ClusterModel, node: Node, series: readonly Gap[]): boolean {
  return [...crashes, ...pauses].some(
    (absence) =>
      absence.node === node &&
      series.some(
        ({ silence }) => absence.fromMs < silence.endMs && (absence.toMs ?? Infinity) > silence.startMs,
      ),
  );
}

function seriesOf(gaps: readonly Gap[]): Gap[][] {
  const all: Gap[][] = [];
  for (const gap of gaps) {
    const last = all.at(-1);
    const before = last?.at(-1);
    if (last && before && gap.silence.startMs - before.silence.endMs <= APART_MS) last.push(gap);
    else all.push([gap]);
  }
  return all;
}

function gapsOf({ input, isExcused }: ClusterModel, node: Node): Gap[] {
  const missing = observationsAbout(input, node).filter(
    ({ observer, signal }) => observer !== node && MISSING.has(signal),
  );
  return factsOf(input, 'silence')
    .filter((fact) => fact.node === node && fact.after !== undefined && fact.gapMs >= LONG_MS)
    .filter(({ startMs }) => !isExcused(node, startMs))
    .sort((a, b) => a.startMs - b.startMs)
    .flatMap((silence) => {
      const missed = missing.filter(
        ({ timeMs }) => timeMs > silence.startMs + BORDER_MS && timeMs <= silence.endMs,
      );
      return missed.length > 0 ? [{ silence, missed }] : [];
    });
}

function outOfReach(node: Node, gaps: readonly Gap[]): Hypothesis {
  const callers = distinct(gaps.flatMap(({ missed }) => missed.map(({ observer }) => observer)));
  const startMs = gaps[0]?.silence.startMs ?? 0;
  const endMs = gaps.at(-1)?.silence.endMs ?? startMs;
  return {
    pattern: 'membership-flapping',
    culprits: [node],
    nodes: distinct([node], callers),
    startMs,
    endMs,
    title: `${node.name} was unreachable ${gaps.length} times`,
    summary: `${node.name} stopped logging ${gaps.length} times from ${clock(startMs)} to ${clock(endMs)}; each time ${listNames(callers)} could not reach it, and it worked in between. Its link was flapping, or it was paused.`,
    proofs: gaps.flatMap(({ missed }) => missed.slice(0, 1).map((seen) => proofOf(seen, 4))),
    support: gaps.length,
    strength: Math.min(0.8, 0.5 + 0.05 * gaps.length),
  };
}
