import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type Observation, observationsOf } from '../case.ts';
import type { Life } from '../lives/lives.ts';
import { CLOSED, UNREACHABLE, WAITED } from '../signal-groups.ts';
import type { Absence } from './absences.ts';
import { isClosedForGood } from './closed-for-good.ts';
import { missedToEnd } from './missed-to-end.ts';
import { refusedSilences } from './refused-silences.ts';
import { isOnlyWaitedFor } from './silent-nodes.ts';

/** How surprising a silence to the end of the logs must be to be taken for a death. */
export const SILENT_FOR_GOOD = 2;

/** Deaths: lives that ended without a goodbye, and nodes that fell silent for good while others miss them. */
export function crashesOf(input: Case, lives: ReadonlyMap<Node, readonly Life[]>): Absence[] {
  return [...lives.values()]
    .flatMap((own) =>
      own.flatMap((life, i) => [
        ...refusedSilences(input, life),
        ...deathOf(input, life, own[i + 1] ?? life.successor),
      ]),
    )
    .filter((absence) => !isOutOfOrder(input, absence));
}

function deathOf(input: Case, life: Life, next: Life | undefined): Absence[] {
  const { node, ending, endMs } = life;
  const toMs = next && (next.readyMs ?? next.startMs);
  const death: Absence = { node, kind: 'crash', fromMs: endMs, toMs, life, silence: undefined, waking: [] };
  if (ending !== 'running') return ending === 'orderly' ? [] : [death];
  if (next !== undefined) return [];
  const silence = factsOf(input, 'silence').find((fact) => fact.node === node && fact.after === undefined);
  const isClosed =
    isClosedForGood(input, node, endMs, servingSince(life)) &&
    !isKeptAsMember(input, node, endMs, BROKEN_WITHIN_MS);
  return isClosed || (silence && isSilentForGood(input, life, silence))
    ? [{ ...death, fromMs: silence?.startMs ?? endMs, silence }]
    : [];
}

function isSilentForGood(input: Case, life: Life, { startMs, surprise }: SilenceFact): boolean {
  const { node } = life;
  return (
    surprise >= SILENT_FOR_GOOD &&
    isMissed(input, node, Math.max(servingSince(life), startMs - NOTICED_BEFORE_MS)) &&
    !isKeptAsMember(input, node, startMs, SUSPECTED_WITHIN_MS) &&
    !isOnlyWaitedFor(input, node, startMs) &&
    !mayStandStill(missedToEnd(input, life))
  );
}

/** Whether others wait for it and none finds a connection closed. */
function mayStandStill(missed: readonly Observation[]): boolean {
  return (
    missed.some(({ signal }) => WAITED.includes(signal)) &&
    !missed.some(({ signal }) => CLOSED.includes(signal))
  );
}

/** Whether a node's clock was ahead or behind then: its records lie among those of other times, and their order tells nothing. */
function isOutOfOrder(input: Case, { node, fromMs, toMs = fromMs }: Absence): boolean {
  const backwards = factsOf(input, 'time-backwards').filter((fact) => fact.node === node);
  return factsOf(input, 'time-forwards').some(
    (on) =>
      on.node === node &&
      backwards.some((back) =>
        on.endMs <= back.startMs
          ? fromMs >= on.startMs && toMs <= back.startMs
          : fromMs >= back.endMs && fromMs <= on.startMs + 1,
      ),
  );
}

const STARTING_MS = 5_000;

/** From when on a life is missed if it does not answer: not before it listens. */
function servingSince({ startBy, startMs, readyMs }: Life): number {
  return startBy === undefined ? startMs : (readyMs ?? startMs + STARTING_MS);
}

const NOTICED_BEFORE_MS = 5_000;
const NOTICED_UNTIL_MS = 65_000;

/** Whether others lose a node from the time on at which it fell silent, by its port or its socket, not by the network alone. */
function isMissed(input: Case, node: Node, fromMs: number): boolean {
  const near = observationsOf(input, UNREACHABLE, { fromMs, toMs: fromMs + NOTICED_UNTIL_MS });
  return near.filter((seen) => seen.subjects.includes(node) && seen.observer !== node).length > 0;
}

/** Fellows who look after their members notice a silence sooner, and at once the connections that a death breaks. */
const SUSPECTED_WITHIN_MS = 45_000;
const BROKEN_WITHIN_MS = 10_000;

/** Whether fellows who told when a node joined go on and do not say that it is gone: it lives, and had nothing to say. */
function isKeptAsMember(input: Case, node: Node, silentMs: number, withinMs: number): boolean {
  const welcomed = observationsOf(input, ['member-joined'], { toMs: silentMs });
  const keepers = welcomed.filter(({ observer, subjects }) => observer !== node && subjects.includes(node));
  const gone = observationsOf(input, [...UNREACHABLE, 'member-left'], {
    fromMs: silentMs - NOTICED_BEFORE_MS,
  });
  const isGoneFor = (keeper: Node): boolean =>
    gone.some(({ observer, subjects }) => observer === keeper && subjects.includes(node));
  const wasThere = ({ observer }: Observation): boolean =>
    (input.activity.get(observer)?.lastMs ?? 0) > silentMs - NOTICED_BEFORE_MS;
  return (
    input.endMs > silentMs + withinMs &&
    keepers.some(wasThere) &&
    !keepers.some(({ observer }) => isGoneFor(observer))
  );
}
