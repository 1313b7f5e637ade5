import { observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import type { Absence } from './absences.ts';

/** A death without last words, told as that of the whole machine where that boots next and was not shut down. */
export function withLostMachine(
  { input }: ClusterModel,
  death: Hypothesis,
  { node, life, fromMs, toMs = input.endMs }: Absence,
): Hypothesis {
  const away = { observer: node, fromMs: fromMs + 1, toMs };
  const [boot] = observationsOf(input, ['machine-booted'], away);
  // A log that begins with the boot does not tell what came before.
  if (life?.ending !== 'unclean' || boot === undefined || fromMs < (input.activity.get(node)?.firstMs ?? 0))
    return death;
  if (observationsOf(input, ['planned-maintenance'], { ...away, toMs: boot.timeMs }).length > 0) return death;
  const machine = node.colocated?.machine ?? node;
  const move = `find why the host of ${machine.name} went down (hypervisor or BMC events, the last kernel messages: journalctl -k -b -1)`;
  return {
    ...death,
    title: `${node.name} went down with its host`,
    summary: `${death.summary} Its host booted at ${clock(boot.timeMs)} with no shutdown logged before.`,
    firstMove: { lasting: move, over: move },
    proofs: [{ ...proofOf(boot, 5), node: machine, note: 'host boot' }, ...death.proofs],
    lostMachine: true,
    mayBeBenign: false,
    undecided: false,
  };
}
