import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Exchange, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';

/** What is said so near before and after a call that fails is of the same time. */
const NEAR_MS = 8_000;
/** What was under way as a link broke still ends so long after. */
const UNDER_WAY_MS = 500;

/**
 * The same with no proxy named as unreachable while the usual work with it goes on, or it misses a server itself: the error is that of a server behind it,
 * which it passes on. That server is meant, where records of that time name one alone beside a proxy.
 */
export function nameBehindProxy(input: Case): Case {
  const complaints = new Set(
    input.observations.filter(
      ({ signal, subjects }) => UNREACHABLE.includes(signal) && subjects.some(isProxy),
    ),
  );
  if (complaints.size === 0) return input;
  const exchanges = input.exchanges?.().filter(({ subject }) => isProxy(subject)) ?? [];
  const naming = [...complaints].filter(({ subjects }) => !subjects.every(isProxy));
  const observations = input.observations.map((seen) => {
    if (!complaints.has(seen)) return seen;
    const subjects = seen.subjects.filter(
      (node) => !serves(exchanges, node, seen) && !missesItsServer(input, node, seen),
    );
    return { ...seen, subjects: subjects.length > 0 ? subjects : serverNamed(naming, seen.timeMs) };
  });
  return { ...input, observations };
}

function isProxy({ kind }: Node): boolean {
  return kind === 'proxy';
}

/** Whether work with a proxy is done before and after a complaint: by its stream, or by anybody where it names a server too. */
function serves(
  exchanges: readonly Exchange[],
  proxy: Node,
  { observer, subjects, timeMs }: Observation,
): boolean {
  return exchanges.some(
    (exchange) =>
      exchange.subject === proxy &&
      (exchange.observer === observer || subjects.length > 1) &&
      [-1, 1].every((side) =>
        exchange.records.some((record) => {
          const apartMs = side * (record.timeMs - timeMs);
          return apartMs >= UNDER_WAY_MS && apartMs <= NEAR_MS;
        }),
      ),
  );
}

/** A proxy says once that it has lost a server, and turns callers away until it has another. */
const SAID_BEFORE_MS = 45_000;

/** Whether a proxy took a call and gave no answer while it tells of trouble behind it, and has refused nobody. */
function missesItsServer(input: Case, proxy: Node, { signal, timeMs }: Observation): boolean {
  if (!isProxy(proxy) || !['connection-reset', 'request-timeout'].includes(signal)) return false;
  const then = { fromMs: timeMs - SAID_BEFORE_MS, toMs: timeMs + NEAR_MS };
  const own = { ...then, observer: proxy };
  const mendedMs =
    observationsOf(input, ['peer-reachable'], { ...own, toMs: timeMs - NEAR_MS }).at(-1)?.timeMs ?? 0;
  return (
    observationsOf(input, ['upstream-failed', 'peer-unreachable'], own).some(
      (seen) => seen.timeMs > mendedMs,
    ) && !observationsOf(input, ['connection-refused'], then).some(({ subjects }) => subjects.includes(proxy))
  );
}

function serverNamed(naming: readonly Observation[], timeMs: number): Node[] {
  const servers = distinct(
    naming.flatMap((seen) => (Math.abs(seen.timeMs - timeMs) <= NEAR_MS ? seen.subjects : [])),
  ).filter((node) => !isProxy(node));
  return servers.length === 1 ? servers : [];
}
