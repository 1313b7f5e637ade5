import { counted } from '../../logs/plural.ts';
import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf } from '../case.ts';
import { type Hypothesis, listNames } from '../hypothesis.ts';
import { NO_ANSWER } from '../signal-groups.ts';
import { clock } from '../wording.ts';

/** Fewer records do not show that a node works. */
const AT_WORK = 8;

/** Those who run the same software as a node, where all of them work meanwhile without a timeout: then their server answers. */
export function contentFellows(
  input: Case,
  node: Node,
  { startMs, endMs = input.endMs }: Hypothesis,
  leastRecords = AT_WORK,
): Node[] {
  const fellows = input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
  const isContent = (observer: Node): boolean =>
    (input.activity.get(observer)?.count(startMs, endMs) ?? 0) >= leastRecords &&
    observationsOf(input, NO_ANSWER, { observer, fromMs: startMs, toMs: endMs }).length === 0;
  return fellows.every(isContent) ? fellows : [];
}

/** Services that are written alike are of one family too; instances of one service also share a name. */
function instancesAmong(fellows: readonly Node[], node: Node): Node[] {
  return fellows.filter(({ name }) => familyOf(name) === familyOf(node.name));
}

/** The timeouts of a node that name nobody. Where other instances have none, the way from this one is most likely broken. */
export function besideFellows(input: Case, slow: Hypothesis, node: Node): Hypothesis {
  const others = instancesAmong(contentFellows(input, node, slow), node);
  if (others.length === 0) return slow;
  const move = `compare ${node.name} with ${listNames(others)}: the network paths to their servers, and the work each is given`;
  return {
    ...slow,
    pattern: 'asymmetric-partition',
    title: `only calls from ${node.name} get no response`,
    summary: `${node.name} logged ${counted(slow.support, 'timeout')} without naming the server. ${listNames(others)}, doing the same work, logged none. Most likely a link of ${node.name} failed with the connection still open, unless it is overloaded or has heavier work.`,
    firstMove: { lasting: move, over: move },
    undecided: true,
    partial: true,
  };
}

/** A quiet server that is taken to stand still, as a broken link where one instance of its callers misses it and the others do not. */
export function unlessMissedByOne(input: Case, still: Hypothesis): Hypothesis {
  const [server, caller, ...more] = still.nodes;
  if (!still.undecided || !server || !caller || more.length > 0 || caller.cluster === server.cluster)
    return still;
  const others = instancesAmong(contentFellows(input, caller, still, 0), caller);
  if (others.length === 0) return still;
  const who = listNames(others);
  const move = `call ${server.name} from ${caller.name} and from ${who}: if only ${caller.name} gets no response, check the path between the two (firewall, routes); otherwise check ${server.name}`;
  return {
    ...still,
    pattern: 'asymmetric-partition',
    culprits: [caller, server],
    title: `only ${caller.name} gets no response from ${server.name}`,
    summary: `${caller.name} reported it unreachable ${counted(still.support, 'time')} from ${clock(still.startMs)} on; ${who} did not. If ${server.name} is called from there too, the path from ${caller.name} is broken; otherwise ${server.name}, which has logged nothing since, is paused or down.`,
    firstMove: { lasting: move, over: move },
    partial: true,
  };
}
