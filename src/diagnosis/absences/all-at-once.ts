import type { Node } from '../../nodes/node-directory.ts';
import { observationsAbout } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames, type Onset } from '../hypothesis.ts';
import { when } from '../wording.ts';

const FATES: Readonly<Record<string, { what: string; shared: string }>> = {
  'node-crash': {
    what: 'went down',
    shared: 'power, host, a command sent to all of them, a request that crashes each',
  },
  'process-pause': {
    what: 'were paused',
    shared: 'hypervisor, a snapshot or migration, storage',
  },
};

/**
 * A lost quorum as what it is where no member is left and none saw another go: one blow hit all, and that there is no
 * quorum then says nothing. Undefined where the members had different fates, or went in turn.
 */
export function allAtOnce(
  { input, crashes }: ClusterModel,
  lost: Hypothesis,
  losses: readonly Hypothesis[],
  members: readonly Node[],
): Hypothesis | undefined {
  const pattern = losses[0]?.pattern ?? '';
  const fate = FATES[pattern];
  if (!fate || lost.culprits.length < members.length || losses.some((loss) => loss.pattern !== pattern))
    return undefined;
  // Last words tell a cause of their own.
  if (crashes.some(({ node, life }) => members.includes(node) && life?.ending === 'panic')) return undefined;
  // Who writes seldom seems to have gone sooner.
  const startMs = Math.max(...losses.map((loss) => loss.startMs));
  const wasSeenToGo = members.some((node) =>
    observationsAbout(input, node).some(
      ({ observer, tone, timeMs }) =>
        tone === 'bad' && members.includes(observer) && timeMs >= lost.startMs && timeMs < startMs,
    ),
  );
  if (wasSeenToGo) return undefined;
  const onset = commonOnset(losses, startMs);
  const move = `check what ${listNames(members)} share (${fate.shared}) and what happened to it at <time>`;
  return {
    ...lost,
    pattern,
    startMs,
    onset,
    title: `all ${members.length} members ${fate.what} together`,
    summary: `${listNames(members)} ${fate.what} ${when(startMs, onset)}, and none saw another fail first, so the cause is something they share.`,
    firstMove: { lasting: move, over: move },
    strength: Math.max(lost.strength, ...losses.map(({ strength }) => strength)),
    proofs: losses.flatMap(({ proofs }) => proofs),
  };
}

/** What all leave open of one moment; undefined where one of them dates it. */
function commonOnset(losses: readonly Hypothesis[], startMs: number): Onset | undefined {
  const onsets = losses.flatMap(({ onset }) => onset ?? []);
  if (onsets.length < losses.length) return undefined;
  const earliestMs = Math.max(...onsets.map((each) => each.earliestMs ?? 0));
  const latestMs = Math.max(startMs, Math.min(...onsets.map((each) => each.latestMs)));
  return earliestMs < latestMs ? { earliestMs, latestMs } : undefined;
}
