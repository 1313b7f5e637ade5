import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import type { Span } from '../span.ts';

const AT_ONCE_MS = 500;
/** Who looks after its peers in turns gives up a little later, but does so each time. */
const IN_TURNS_MS = 1_500;
const TURNS = 2;
const WAKING_MS = 300;

/**
 * Whether a node ends its silence by giving up another just when that one, awake all the while, gives it up for the first
 * time: both have waited all the time. Had it stood still, the other would have been long done waiting, or not yet.
 */
export function gaveUpTogether(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  const own = observationsOf(input, ['connection-timeout'], { observer: node, fromMs: toMs - WAKING_MS });
  const theirs = observationsAbout(input, node).filter(
    ({ signal, timeMs }) => signal === 'connection-timeout' && timeMs >= fromMs,
  );
  const others = new Set(
    own.filter(({ timeMs }) => timeMs <= toMs + IN_TURNS_MS).flatMap(({ subjects }) => subjects),
  );
  return [...others].some((other) => {
    const given = own.filter(({ subjects }) => subjects.includes(other)).map(({ timeMs }) => timeMs);
    const taken = theirs.filter(({ observer }) => observer === other).map(({ timeMs }) => timeMs);
    const [first] = taken;
    if (first === undefined || !wasAwake(input, other, fromMs, first)) return false;
    const apartMs = Math.abs((given[0] ?? 0) - first);
    const turns = given.filter((one) => taken.some((two) => Math.abs(one - two) <= IN_TURNS_MS));
    return apartMs <= AT_ONCE_MS || (apartMs <= IN_TURNS_MS && new Set(turns).size >= TURNS);
  });
}

function wasAwake({ activity }: Case, node: Node, fromMs: number, untilMs: number): boolean {
  return (activity.get(node)?.count(fromMs + IN_TURNS_MS, untilMs - IN_TURNS_MS) ?? 0) > 0;
}

/** Whether a node ends its silence by giving up another just when a fellow gives up the same one: both were awake, and waited. */
export function gaveUpWithFellow(input: Case, node: Node, { fromMs, toMs }: Span): boolean {
  const near = { fromMs: toMs - WAKING_MS, toMs: toMs + WAKING_MS };
  const given = observationsOf(input, ['connection-timeout'], near);
  const own = given.filter(({ observer }) => observer === node).flatMap(({ subjects }) => subjects);
  // Two that stood still together give each other up as well, long after the others did.
  const wakesWithIt = (fellow: Node): boolean =>
    own.includes(fellow) && !wasAwake(input, fellow, fromMs, toMs);
  return given.some(
    ({ observer, subjects }) =>
      observer !== node &&
      observer.cluster === node.cluster &&
      !wakesWithIt(observer) &&
      subjects.some((other) => other !== node && own.includes(other)),
  );
}
