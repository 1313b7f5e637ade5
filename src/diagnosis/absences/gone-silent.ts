import type { Node } from '../../nodes/node-directory.ts';
import {
  type Case,
  factsOf,
  type Observation,
  observationsAbout,
  observationsOf,
  placesOf,
} from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { CLOSED, WAITED } from '../signal-groups.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { clock } from '../wording.ts';

/** What is known of a node that has written nothing since others began to miss it (`missed`): it died, or it does not answer. */
export function goneSilent(
  input: Case,
  node: Node,
  missed: readonly Observation[],
  strength: number,
): Hypothesis {
  const isClosed = isClosedFirst(input, missed);
  const witnesses = distinct(missed.map(({ observer }) => observer));
  const startMs = missed[0]?.timeMs ?? 0;
  const silence = lastSilenceOf(input, node);
  const why = isClosed
    ? 'Its connections were closed, as when a process exits.'
    : 'It is paused, or its host is down or partitioned. These logs cannot show which; check the host.';
  return {
    pattern: isClosed ? 'node-crash' : 'process-pause',
    culprits: [node],
    nodes: [node, ...witnesses],
    startMs,
    endMs: undefined,
    title: `${node.name} stopped logging and does not respond`,
    summary: `${node.name} last logged at ${clock(input.activity.get(node)?.lastMs ?? startMs)}; ${listNames(witnesses)} could not reach it from ${clock(startMs)} on. ${why}`,
    proofs: [
      ...proofsOfSilence({ before: silence?.before }, node, 5),
      ...firstOfEach(missed).map((seen) => proofOf(seen, 4)),
    ],
    support: placesOf(missed).size,
    strength,
    undecided: !isClosed,
    firstMove: isClosed ? undefined : tellApartMove(node.name),
  };
}

/** Whether a node's log ends before a time, and nobody says later that it is back or that no route leads to it. */
export function isGoneSince(input: Case, node: Node, sinceMs: number): boolean {
  return (
    (input.activity.get(node)?.lastMs ?? sinceMs) < sinceMs &&
    !observationsAbout(input, node).some(
      ({ tone, signal, timeMs }) => timeMs >= sinceMs && (tone === 'good' || signal === 'no-route'),
    )
  );
}

/** The silence with which a node's log ends, where that is against its habit. */
export function lastSilenceOf(input: Case, node: Node) {
  return factsOf(input, 'silence').find((fact) => fact.node === node && fact.after === undefined);
}

/** Whether the loss began with connections that the other end closed, not with a wait after which this end did. */
function isClosedFirst(input: Case, missed: readonly Observation[]): boolean {
  // A stack trace says how a connection ended, and its first line to whom.
  const told = missed.flatMap((seen) => [
    seen,
    ...observationsOf(input, [...CLOSED, ...WAITED], {
      observer: seen.observer,
      fromMs: seen.timeMs,
      toMs: seen.timeMs,
    }).filter(({ subjects }) => subjects.length === 0),
  ]);
  const count = (signals: readonly string[]): number =>
    told.filter(({ signal }) => signals.includes(signal)).length;
  return (
    count(CLOSED) > count(WAITED) &&
    told[0]?.attrs.ms === undefined &&
    told.slice(0, 2).some(({ signal }) => CLOSED.includes(signal))
  );
}
