import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsBy, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, isDead } from '../hypothesis.ts';
import { LINKED, UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { type BrokenLink, endsOf, HEARD, isBetween, isMember, LEARNS, UNHEARD_MS } from './link-testimony.ts';
import type { Edge } from './reachability.ts';
import { unroutedEnd } from './unrouted-end.ts';

/** What says that two have a connection, or had a message through it. */
const IN_TOUCH = [
  'connection-established',
  'peer-reachable',
  'members-listed',
  'member-joined',
  'vote-granted',
  'higher-term-seen',
  'election-started',
];
const AROUND_MS = 3_000;
const HINTED_BEFORE_MS = 10_000;

/** Where members follow one of them, a replica has no link with its fellows that could be kept. */
const FOLLOWING = ['replication-broken', 'replication-lag'];

/** What both of two say, and a third bears out, is sure even if said but once. */
const MUTUAL = 0.65;
const MUTUAL_FOR_MS = 5_000;

/** Two machines that lost only each other, and a third that is linked with both, as the logs tell, and misses neither. */
export function cutPair(
  model: ClusterModel,
  links: readonly Edge[],
  { startMs, endMs }: Hypothesis,
): BrokenLink | undefined {
  const ends = endsOf(links);
  const [here, there, ...more] = distinct(ends.map(machineOf));
  const witnesses = distinct(links.map(({ observer }) => machineOf(observer)));
  if (here === undefined || there === undefined || more.length > 0 || witnesses.length < 2) return undefined;
  const around = {
    fromMs: (links[0]?.timeMs ?? 0) - AROUND_MS,
    toMs: (links.at(-1)?.timeMs ?? 0) + AROUND_MS,
  };
  const following = ends.filter(
    (observer) => observationsOf(model.input, FOLLOWING, { observer, ...around }).length > 0,
  );
  if (isMissedInOtherWords(model, ends, around) || unroutedEnd(model.input, ends, around)) return undefined;
  const shown: Observation[] = [];
  const seers = model.input.nodes.filter((third) => {
    if ([here, there].includes(machineOf(third)) || isTroubled(model, third, around)) return false;
    if (isDead(model, third, startMs)) return false;
    if (following.some(({ cluster: family }) => family === third.cluster)) return false;
    const kept = [here, there].flatMap((machine) => {
      const own = ends.filter((end) => machineOf(end) === machine);
      return linkOf(model, third, own) ?? [];
    });
    if (kept.length === 2) shown.push(...kept);
    return kept.length === 2;
  });
  const isMutual = ends.every((end) => links.some(({ observer }) => observer === end));
  // Members that elect their leader all have links with each other.
  const isStar = following.length > 0 && observationsOf(model.input, ['election-started']).length === 0;
  if (seers.length === 0 && isMutual && !isStar) seers.push(...contentFellows(model, ends, around));
  if (seers.length === 0 || ends.some((end) => isUnheard(model, end, around))) return undefined;
  const isLasting = (endMs ?? model.input.endMs) - startMs >= MUTUAL_FOR_MS;
  const isShown = shown.length > 0 && shown.every(({ timeMs }) => timeMs >= startMs);
  const kept = isShown ? 'still reached both' : 'lost contact with neither';
  return { ends, seers, kept, shown, strength: isMutual && isLasting ? MUTUAL : 0 };
}

const FELLOWS = 2;

/** Whether several others seem to miss one of the two as well, in words that are not known. */
function isMissedInOtherWords({ input }: ClusterModel, ends: readonly Node[], around: Span): boolean {
  const hinted = observationsOf({ observations: input.unworded?.() ?? [] }, UNREACHABLE, {
    ...around,
    fromMs: around.fromMs - HINTED_BEFORE_MS,
  });
  return ends.some((end) => {
    const thirds = hinted.filter(
      ({ observer, subjects }) => !ends.includes(observer) && subjects.includes(end),
    );
    return distinct(thirds.map(({ observer }) => observer)).length >= FELLOWS;
  });
}

/** Several fellows who miss neither of two, and whom these do not miss: who had lost more than one would say so. */
function contentFellows(model: ClusterModel, ends: readonly Node[], around: Span): Node[] {
  const family = ends[0]?.cluster;
  if (ends.some((end) => end.cluster !== family)) return [];
  const fellows = model.input.nodes.filter((node) => node.cluster === family && !ends.includes(node));
  const isMissed = (node: Node): boolean =>
    ends.some((end) =>
      observationsBy(model.input, end).some(
        ({ tone, timeMs, subjects }) =>
          tone === 'bad' && timeMs >= around.fromMs && timeMs <= around.toMs && subjects.includes(node),
      ),
    );
  const content = fellows.every((node) => !isTroubled(model, node, around) && !isMissed(node));
  return content && fellows.length >= FELLOWS ? fellows : [];
}

/** A machine by its first address; a node without one stands for itself. */
function machineOf({ hosts, name }: Node): string {
  const [host] = hosts;
  return host ?? name;
}

/** Whether a node complains of others meanwhile; a caller without a log that hangs up is nobody. */
function isTroubled({ input }: ClusterModel, node: Node, { fromMs, toMs }: Span): boolean {
  const isComplaint = ({ tone, subjects }: Observation): boolean =>
    tone === 'bad' && subjects.some((subject) => isMember(subject, node));
  return observationsBy(input, node).some(
    (seen) => isComplaint(seen) && seen.timeMs >= fromMs && seen.timeMs <= toMs,
  );
}

/** The record by a node or one of some others that says they are linked. */
function linkOf({ input }: ClusterModel, node: Node, others: readonly Node[]): Observation | undefined {
  return observationsOf(input, IN_TOUCH).find((seen) => others.some((other) => isBetween(seen, node, other)));
}

/** Whether a member asks for a leader, and for long neither learns of one nor is heard by anybody: it lost them all. */
function isUnheard({ input }: ClusterModel, end: Node, { fromMs, toMs }: Span): boolean {
  const span = { fromMs: fromMs + AROUND_MS, toMs };
  const [asked] = observationsOf(input, ['election-started'], { observer: end, ...span });
  if (asked === undefined) return false;
  const soon = { fromMs: asked.timeMs, toMs: asked.timeMs + UNHEARD_MS };
  const answers = observationsOf(input, [...LEARNS, ...HEARD], soon);
  return !answers.some(({ observer, subjects }) => observer === end || subjects.includes(end));
}

const AT_ONCE_MS = 3_000;
const LASTING_MS = 10_000;

/** Two that stay apart while all others who lost each other with them find each other again at once. */
export function pairLeftApart(model: ClusterModel, links: readonly Edge[]): BrokenLink | undefined {
  const fromMs = links[0]?.timeMs ?? 0;
  const found = observationsOf(model.input, LINKED, { fromMs });
  const ends = endsOf(links);
  const apart: Node[][] = [];
  const shown: Observation[] = [];
  for (const [i, one] of ends.entries()) {
    for (const other of ends.slice(i + 1)) {
      const lost = links.find((edge) => isEdgeOf(edge, one, other));
      if (lost === undefined) continue;
      // That they had lost each other may be said only once they have met again.
      const back = found.find(
        (seen) => seen.timeMs > lost.timeMs - AT_ONCE_MS && isBetween(seen, one, other),
      );
      const forMs = (back?.timeMs ?? model.input.endMs) - lost.timeMs;
      if (forMs >= LASTING_MS) apart.push([one, other]);
      else if (back !== undefined && forMs <= AT_ONCE_MS && lost.timeMs - fromMs <= LASTING_MS)
        shown.push(back);
      else return undefined;
    }
  }
  const [pair, ...more] = apart;
  if (pair === undefined || more.length > 0 || shown.length === 0) return undefined;
  const seers = ends.filter((end) => !pair.includes(end));
  return { ends: pair, seers, kept: 'still reached both', shown };
}

function isEdgeOf({ observer, subject }: Edge, one: Node, other: Node): boolean {
  return (observer === one && subject === other) || (observer === other && subject === one);
}
