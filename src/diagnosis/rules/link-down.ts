import { observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, overlap } from '../hypothesis.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';
import { networkPartition } from './network-partition.ts';

/** Interfaces go down and up while a machine boots. */
const BOOT_MS = 10_000;
const FLAPS = 3;
const CONVINCING = 0.6;

const OWN_LINK: StatedFault = {
  pattern: 'network-partition',
  signals: ['link-down'],
  over: ['link-up'],
  atLeast: 1,
  strength: [0.55, 0.75],
  title: (who) => `a network interface on ${who} went down`,
  place: ({ observer }) => observer,
  unless: ({ timeMs }, { input }) => timeMs - input.startMs < BOOT_MS,
};

/** A machine that says its own link is down, once or time and again, where those who miss it do not tell that already. */
export function linkDown(model: ClusterModel): Hypothesis[] {
  const isTold = (fault: Hypothesis): boolean =>
    networkPartition(model).some((loss) => loss.strength >= CONVINCING && overlap(loss, fault, 0));
  return statedFaults(model, OWN_LINK)
    .filter((fault) => !isTold(fault))
    .map((fault) => {
      const [node] = fault.culprits;
      const span = { fromMs: fault.startMs, toMs: fault.endMs ?? model.input.endMs };
      const returns = observationsOf(model.input, ['link-up'], span).filter(
        ({ observer }) => observer === node,
      );
      const times = Math.min(fault.support, returns.length);
      return times < FLAPS
        ? fault
        : { ...fault, pattern: 'membership-flapping', title: `${fault.title} ${times} times` };
    });
}
