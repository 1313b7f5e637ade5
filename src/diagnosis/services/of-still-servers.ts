import { counted } from '../../logs/plural.ts';
import { isAddress } from '../../nodes/address.ts';
import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { awaitedIn } from '../dependencies.ts';
import {
  type ClusterModel,
  CONNECT_TIMEOUT_MS,
  distinct,
  type Hypothesis,
  listNames,
} from '../hypothesis.ts';
import { NO_CONNECTION } from '../signal-groups.ts';
import { countOf } from '../stated-fault.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { during } from '../wording.ts';

/** Fewer timeouts are those of a cache that is slow now and then. */
const OFTEN = 20;

/**
 * Timeouts (`slow`, of one server; `episode`, of all at that time) as those of a server that gives no answer at all, with its
 * fellows that are waited for as much. Undefined where it may as well be slow.
 */
export function ofStillServers(
  model: ClusterModel,
  slow: Hypothesis,
  episode: readonly Observation[],
): Hypothesis | undefined {
  const waitsFor = (node: Node): Observation[] => episode.filter((seen) => awaitedIn(seen) === node);
  const [server] = slow.culprits;
  if (server === undefined || !isStill(model, server, waitsFor(server))) return undefined;
  const servers = distinct([server], episode.map(awaitedIn)).filter(
    (node) =>
      familyOf(node.name) === familyOf(server.name) &&
      countOf(waitsFor(node)) >= slow.support / 2 &&
      isStill(model, node, waitsFor(node)),
  );
  const waits = episode.filter((seen) => servers.includes(awaitedIn(seen)));
  const callers = listNames(waits.map(({ observer }) => observer));
  const when = during(waits[0]?.timeMs ?? slow.startMs, waits.at(-1)?.timeMs ?? slow.startMs);
  const who = listNames(servers);
  const it = servers.length > 1 ? 'Each' : 'It';
  const silence = model.input.activity.has(server) ? 'logged nothing meanwhile' : 'has no log lines here';
  return {
    ...slow,
    pattern: 'process-pause',
    culprits: servers,
    nodes: distinct(servers, slow.nodes),
    title: `${who} ${servers.length > 1 ? 'do' : 'does'} not respond`,
    summary: `${callers} logged ${counted(countOf(waits), 'timeout')} ${when} waiting for ${who}, but no connection failure. ${it} ${silence}: it was paused, too slow, or partitioned with the connection still open.`,
    undecided: true,
    firstMove: tellApartMove(servers.length > 1 ? `each of ${who}` : who),
  };
}

/**
 * Whether a server wrote nothing while it was waited for, and is known neither to be gone nor to have answered. It must be one of
 * several alike: that the callers of the only one get things done would show that it is merely slow. Or a cache, which answers
 * at once or not at all.
 */
function isStill({ input, crashes }: ClusterModel, node: Node, waits: readonly Observation[]): boolean {
  const fromMs = waits[0]?.timeMs ?? 0;
  const toMs = waits.at(-1)?.timeMs ?? 0;
  const told = [
    ...observationsOf(input, [...NO_CONNECTION, 'peer-reachable'], { fromMs, toMs }),
    ...observationsOf(input, ['connect-unanswered'], { fromMs, toMs: toMs + CONNECT_TIMEOUT_MS }),
  ];
  return (
    (input.activity.get(node)?.count(fromMs, toMs) ?? 0) === 0 &&
    ((node.kind === 'cache' && countOf(waits) >= OFTEN) || hasFellows(input, node)) &&
    !crashes.some((crash) => crash.node === node) &&
    !told.some(({ subjects }) => subjects.includes(node))
  );
}

/** Of a server without records, the number in its name tells it. */
function hasFellows(input: Case, node: Node): boolean {
  return input.activity.has(node)
    ? input.nodes.some((other) => other !== node && other.cluster === node.cluster)
    : !isAddress(node.name) && familyOf(node.name) !== node.name.toLowerCase();
}
