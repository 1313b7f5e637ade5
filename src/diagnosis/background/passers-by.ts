import { addressesIn } from '../../nodes/address.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsAbout } from '../case.ts';
import { episodesOf } from '../stated-fault.ts';

const LEAST_CALLS = 3;
/** A port that is named for longer is one that it serves, or that of a connection which it uses. */
const CALL_MS = 5_000;
/** Such a share of a caller's ports may come twice. */
const BY_CHANCE = 0.1;

/** Those without a log who only call and hang up, from another port each time: a balancer's checks, a scanner. */
export function passersBy(input: Case): Set<Node> {
  const unheard = input.directory.nodes.filter(({ streams }) => streams.length === 0);
  return new Set(unheard.filter((node) => onlyCalls(input, node)));
}

/** What is said of one that was called: an application calls its database from ever new ports too. */
const CALLED = new Set(['connect-unanswered', 'connection-refused', 'upstream-failed']);

function onlyCalls(input: Case, node: Node): boolean {
  const told = observationsAbout(input, node);
  if (told.some(({ signal }) => CALLED.has(signal))) return false;
  const byPort = groupBy(
    told,
    ({ text, head = '' }) => addressesIn(`${head} ${text}`).find(({ host }) => host === node.name)?.port,
  );
  byPort.delete(undefined);
  const uses = [...byPort.values()].map((ofPort) => episodesOf(ofPort, CALL_MS));
  const lasting = uses.filter((use) => spanMs(use.flat()) > CALL_MS);
  return (
    uses.length >= LEAST_CALLS &&
    lasting.length <= uses.length * BY_CHANCE &&
    lasting.every((use) => use.length === 2)
  );
}

function spanMs(told: readonly Observation[]): number {
  return (told.at(-1)?.timeMs ?? 0) - (told[0]?.timeMs ?? 0);
}

const HUNG_UP = new Set(['peer-unreachable', 'connection-reset', 'connection-timeout', 'unreadable-data']);

/** A case without the broken connections of those who pass by: nobody has lost them. */
export function withoutHangUps(input: Case, passers: ReadonlySet<Node>): Case {
  const observations = input.observations.filter(
    ({ signal, subjects }) =>
      !HUNG_UP.has(signal) || subjects.length === 0 || !subjects.every((node) => passers.has(node)),
  );
  return { ...input, observations };
}
