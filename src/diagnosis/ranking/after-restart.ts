import { AWAY, type ClusterModel, type Hypothesis } from '../hypothesis.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { clock } from '../wording.ts';

/** What comes with a start is seen with the first requests. */
const SOON_MS = 20_000;
/** A banner is seldom the first thing that a process does. */
const BANNER_MS = 2_000;
/** These tell of the start themselves, or come from outside whatever was started. */
const NO_MATTER = new Set([...AWAY, 'node-crash', 'quorum-loss', 'version-skew']);

/** A root cause that begins with a planned restart of its culprit says so: what was changed is the first thing to ask. */
export function afterRestart({ lives }: ClusterModel, fault: Hypothesis): Hypothesis {
  if (NO_MATTER.has(fault.pattern) || fault.background) return fault;
  const start = fault.culprits
    .flatMap((node) => (lives.get(node) ?? []).filter((_, i, all) => all[i - 1]?.ending === 'orderly'))
    .find(({ startMs }) => startMs <= fault.startMs + BANNER_MS && startMs >= fault.startMs - SOON_MS);
  if (start?.startBy === undefined) return fault;
  return {
    ...fault,
    summary: `${fault.summary} It came with a planned restart of ${start.node.name} at ${clock(start.startMs)}: ask what was changed with it (a release, a setting, a secret).`,
    proofs: [...fault.proofs, ...proofOfStart(start, 3)],
  };
}
