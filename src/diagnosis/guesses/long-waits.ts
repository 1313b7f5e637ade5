import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { longestDurationMs } from '../absences/told-duration.ts';
import { factsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, overlap } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { clock, duration } from '../wording.ts';

type Silence = SilenceFact & { node: Node };

const LONG_MS = 10_000;
/** Batches that take as long as the rest between their records reach 1.3, a planned restart of their server 2.2. */
const SURPRISING = 2.4;
/** By such a share the time that is told may differ from the silence. */
const ABOUT = 0.25;
const STRENGTH = 0.46;
const EXPLAINS = 0.35;

/**
 * A node that falls silent against its habit and then tells of one piece of work that took all that time, where nothing else
 * is known of that time: no timeout made an error of its wait. For whom it waited is not guessed: the one that goes on just
 * before it is more often another that waited.
 */
export function longWaits(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  const told = known.filter(({ strength }) => strength >= EXPLAINS);
  for (const silence of factsOf(model.input, 'silence').filter((one) => isWait(model, one)))
    if (![...told, ...found].some((other) => overlap(other, silence, 0))) found.push(waited(silence));
  return found;
}

function isWait({ input, isExcused }: ClusterModel, { after, gapMs, startMs, surprise }: Silence): boolean {
  if (after === undefined || gapMs < LONG_MS || surprise < SURPRISING) return false;
  return (
    Math.abs((longestDurationMs(after.text) ?? 0) - gapMs) <= gapMs * ABOUT &&
    !input.nodes.some((node) => isExcused(node, startMs + gapMs / 2))
  );
}

function waited({ node, startMs, endMs, gapMs, before, after }: Silence): Hypothesis {
  const move = `find what ${node.name} calls for that operation, and read that service's log from <time> on`;
  return {
    pattern: 'latency-spike',
    culprits: [],
    nodes: [node],
    startMs,
    endMs,
    title: `one operation blocked ${node.name} for ${duration(gapMs)}`,
    summary: `${node.name} logged nothing from ${clock(startMs)} to ${clock(endMs)}, then reported an operation that took about as long. Either a dependency did not respond or the process was paused.`,
    firstMove: { lasting: move, over: move },
    proofs: proofsOfSilence({ before, after }, node, 4),
    support: 2,
    strength: STRENGTH,
    guessed: true,
  };
}
