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
  const fellows = input.nodes.filter((other) => other !== node && other.family === node.family);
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
  const move = `compare ${node.name} with ${listNames(others)}: their links to the servers that they call, and what each is given to do`;
  return {
    ...slow,
    pattern: 'asymmetric-partition',
    title: `calls of ${node.name} alone get no answer`,
    summary: `${slow.support} records of ${node.name} give up waiting, and do not say for whom. No timeout is told by ${listNames(others)}, at the same work meanwhile: most likely a link of ${node.name} is broken behind an open connection, unless it is overloaded or has harder work.`,
    firstMove: { lasting: move, over: move },
    undecided: true,
    partial: true,
  };
}

/** A quiet server that is taken to stand still, as a broken link where one instance of its callers misses it and the others do not. */
export function unlessMissedByOne(input: Case, still: Hypothesis): Hypothesis {
  const [server, caller, ...more] = still.nodes;
  if (!still.undecided || !server || !caller || more.length > 0 || caller.family === server.family)
    return still;
  const others = instancesAmong(contentFellows(input, caller, still, 0), caller);
  if (others.length === 0) return still;
  const who = listNames(others);
  const move = `call ${server.name} from ${caller.name} and from ${who}: if only ${caller.name} gets no answer, look at the way between the two (firewall, routes); else at ${server.name}`;
  return {
    ...still,
    pattern: 'asymmetric-partition',
    culprits: [caller, server],
    title: `${caller.name} alone gets no answer from ${server.name}`,
    summary: `${still.support} records of ${caller.name} miss it from ${clock(still.startMs)} on, and none of ${who}. If ${server.name} is called from there too, the way from ${caller.name} is broken; else ${server.name}, which has written nothing since, stands still or is gone.`,
    firstMove: { lasting: move, over: move },
    partial: true,
  };
}
