import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { caseWith, observationsAbout, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { FORMED_MS, toldUntilEnd } from '../forming/meetings.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

const STRENGTH = 0.8;

/**
 * A member whose log is empty, where those of its fellows begin with their start, and that others try in vain from then to the end:
 * one that is cut off would have logged its start all the same.
 */
export function leftEmptyLog(model: ClusterModel): Hypothesis[] {
  const { directory, emptyLogs = [] } = model.input;
  return emptyLogs.flatMap(({ owner, file }) => {
    const node = directory.resolve(owner);
    return node?.streams.length === 0 ? absent(model, node, familyOf(owner), file) : [];
  });
}

function absent(model: ClusterModel, node: Node, family: string, file: string): Hypothesis[] {
  const { input, lives } = model;
  const fellows = input.nodes.filter(({ name }) => familyOf(name) === family);
  const starts = fellows.flatMap((fellow) => proofOfStart(lives.get(fellow)?.[0], 2));
  if (fellows.length === 0 || starts.length < fellows.length) return [];
  const told = observationsAbout(caseWith(input, input.steady()), node);
  const missed = told.filter(({ signal }) => UNREACHABLE.includes(signal));
  const [first] = missed;
  if (first === undefined || told.some(({ tone }) => tone === 'good')) return [];
  // A log may also have been fetched empty: of one that is missed only for a while, it tells nothing.
  const lastToldMs = toldUntilEnd(input, missed);
  const formedMs = Math.max(...starts.map(({ timeMs = input.startMs }) => timeMs)) + FORMED_MS;
  if (lastToldMs === undefined || first.timeMs > formedMs || lastToldMs - first.timeMs < FORMED_MS) return [];
  const callers = distinct(missed.map(({ observer }) => observer));
  return [
    {
      pattern: 'node-crash',
      culprits: [node],
      nodes: [node, ...callers],
      startMs: first.timeMs,
      endMs: undefined,
      lastToldMs,
      title: `${node.name} appears never to have started`,
      summary: `${file} is empty, while the logs of ${listNames(fellows)} begin at startup. ${listNames(callers)} failed to reach ${node.name} from ${clock(first.timeMs)} on, and no line shows it joining.`,
      firstMove: {
        lasting: `ask the supervisor of ${node.name} (systemctl status, kubectl describe) why it is not running`,
      },
      proofs: [...firstOfEach(missed).map((seen) => proofOf(seen, 4)), ...starts.slice(0, 1)],
      absorbs: networkPartition(model).filter(
        ({ culprits }) => culprits.length === 1 && culprits[0] === node,
      ),
      support: placesOf(missed).size,
      strength: STRENGTH,
    },
  ];
}
