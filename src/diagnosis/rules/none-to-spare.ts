import { type Observation, observationsOf } from '../case.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { countOf, episodesOf } from '../stated-fault.ts';
import { clock, during } from '../wording.ts';

const CALM_MS = 35_000;
/** No change of leader takes so long. */
const LASTING_MS = 15_000;
const AT_LEAST = 4;
/** A member leaves its cluster before its process ends, and is started before it counts again. */
const BORDER_MS = 10_000;

/**
 * Members are stopped in order, all others run, and for all that time they say that too few are left: the settings
 * (copies that must be in sync, synchronous standbys) leave none to spare. A planned stop excuses no such outage.
 */
export function noneToSpare(model: ClusterModel): Hypothesis[] {
  return episodesOf(observationsOf(model.input, ['quorum-lost']), CALM_MS).flatMap((episode) => {
    const startMs = episode[0]?.timeMs ?? 0;
    const endMs = episode.at(-1)?.timeMs ?? 0;
    if (endMs - startMs < LASTING_MS || countOf(episode) < AT_LEAST) return [];
    const isOtherAway = [...model.crashes, ...model.pauses].some(({ fromMs, toMs }) =>
      overlap({ startMs: fromMs, endMs: toMs }, { startMs, endMs }, 0),
    );
    const stopped = stoppedThroughout(model, startMs, endMs);
    return stopped.length > 0 && !isOtherAway ? outageOf(model, stopped, episode) : [];
  });
}

function stoppedThroughout({ lives }: ClusterModel, fromMs: number, toMs: number): Life[] {
  return [...lives.values()].flatMap((own) =>
    own.filter(
      ({ ending, endMs }, i) =>
        ending === 'orderly' &&
        endMs <= fromMs + BORDER_MS &&
        (own[i + 1]?.startMs ?? toMs) >= toMs - BORDER_MS,
    ),
  );
}

function outageOf(
  { input }: ClusterModel,
  stopped: readonly Life[],
  episode: readonly Observation[],
): Hypothesis {
  const sayers = distinct(episode.map(({ observer }) => observer));
  const firsts = sayers.flatMap((sayer) => episode.find(({ observer }) => observer === sayer) ?? []);
  const nodes = distinct(stopped.map(({ node }) => node));
  const who = listNames(nodes);
  const were = nodes.length > 1 ? 'were' : 'was';
  const stoppedMs = Math.max(...stopped.map(({ endBy, endMs }) => endBy?.timeMs ?? endMs));
  const startMs = episode[0]?.timeMs ?? stoppedMs;
  const move = `check why the others cannot run without ${who} (required in-sync replicas, synchronous standbys, configured members that are not running)`;
  return {
    pattern: 'quorum-loss',
    culprits: nodes,
    nodes: distinct(nodes, sayers),
    startMs,
    endMs: endOfTrouble(input, episode),
    title: `too few members remained while ${who} ${were} stopped`,
    summary: `${who} ${were} shut down gracefully at ${clock(stoppedMs)}. ${listNames(sayers)} reported too few members or replicas ${during(startMs, episode.at(-1)?.timeMs ?? startMs)}, although no other node is known to have been down.`,
    firstMove: { lasting: `start ${who} again; then ${move}`, over: move },
    proofs: [...firsts, ...stopped.flatMap(({ endBy }) => endBy ?? [])].map((seen) => proofOf(seen, 5)),
    support: countOf(episode),
    strength: 0.86,
  };
}
