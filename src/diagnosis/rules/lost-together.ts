import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { LINKED, UNREACHABLE } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

const SAME_TROUBLE_MS = 15_000;
const BACK_WITHIN_MS = 90_000;
const STRENGTH = 0.7;

/**
 * Members that all lost each other at one time while they went on running, where no log tells what connects them: that
 * was gone, a broker or the network, and none of them is to blame.
 */
export function lostTogether({ input }: ClusterModel): Hypothesis[] {
  const losses = observationsOf(input, UNREACHABLE).filter(({ heardThrough }) => heardThrough === 'unknown');
  return episodesOf(losses, SAME_TROUBLE_MS).flatMap((episode) => {
    const [first] = episode;
    const last = episode.at(-1);
    if (first === undefined || last === undefined) return [];
    const members = distinct(episode.map(({ observer }) => observer));
    const [back] = observationsOf(input, LINKED, {
      fromMs: last.timeMs,
      toMs: last.timeMs + BACK_WITHIN_MS,
    }).filter(({ observer }) => members.includes(observer));
    return [
      {
        pattern: 'network-partition',
        culprits: [],
        nodes: members,
        startMs: first.timeMs,
        endMs: back?.timeMs,
        title: `all ${members.length} members lost contact with each other at once`,
        summary: `From ${clock(first.timeMs)} on, ${listNames(members)} kept running but each reported nearly all others unreachable. The broker or network between them failed; its log was not provided.`,
        proofs: members.flatMap((node) =>
          episode
            .filter(({ observer }) => observer === node)
            .slice(0, 1)
            .map((seen) => proofOf(seen, 4)),
        ),
        support: episode.length,
        strength: STRENGTH,
      },
    ];
  });
}
