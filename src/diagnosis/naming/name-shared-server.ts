import type { Node } from '../../nodes/node-directory.ts';
import { sharedServerOf } from '../absences/shared-server.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';

const SAME_TROUBLE_MS = 15_000;
const MEMBERS = 3;
/** Of all pairs, in both directions, so many lose each other; of three, one that is cut off loses two of three pairs. */
const NEARLY_ALL = 0.8;

/** Of fewer, one that comes and goes may leave all without each other. */
const MEMBERS_ALONE = 4;

/**
 * Members of one software that lose each other at one time, each nearly all others, while they go on running: what they
 * hear each other through is gone, not they. Where one quiet server comes into question, all of it is said of that one;
 * where the logs know no server, of nobody.
 */
export function nameSharedServer(input: Case): Case {
  const losses = observationsOf(input, UNREACHABLE).filter(
    ({ observer, subjects: [subject] }) =>
      subject !== undefined && subject !== observer && subject.cluster === observer.cluster,
  );
  const servers = new Map<Observation, Node | undefined>();
  for (const episode of episodesOf(losses, SAME_TROUBLE_MS)) {
    const members = distinct(episode.flatMap(({ observer, subjects }) => [observer, ...subjects]));
    if (members.length < MEMBERS || !areAllApart(episode, members) || haveLinks(episode)) continue;
    const span = { fromMs: episode[0]?.timeMs ?? 0, toMs: episode.at(-1)?.timeMs ?? 0 };
    const server = sharedServerOf(input, members, span);
    const isNobodys = members.length >= MEMBERS_ALONE && input.nodes.every(({ kind }) => kind === undefined);
    if (server !== undefined || isNobodys) for (const seen of episode) servers.set(seen, server);
  }
  if (servers.size === 0) return input;
  const name = (seen: Observation): Observation => {
    if (!servers.has(seen)) return seen;
    const server = servers.get(seen);
    // Whoever hears of a fellow through a server has no connection with it that could be closed.
    const signal = seen.signal === 'connection-reset' ? 'peer-unreachable' : seen.signal;
    const subjects = server === undefined ? [] : [server];
    return {
      ...seen,
      signal,
      subjects,
      named: [seen.observer, ...subjects],
      heardThrough: server ?? 'unknown',
    };
  };
  return { ...input, observations: input.observations.map(name) };
}

/** Whether any tells of connecting to a fellow in vain: then they have connections of their own, with nobody between. */
function haveLinks(episode: readonly Observation[]): boolean {
  return episode.some(({ signal }) => CONNECTS.has(signal));
}

const CONNECTS = new Set(['connection-timeout', 'connection-refused', 'no-route']);

/** Members that are started anew one after the other miss each other one after the other. */
const AT_ONCE_MS = 20_000;

function areAllApart(episode: readonly Observation[], members: readonly Node[]): boolean {
  const pairs = new Set<string>();
  for (const { observer, subjects, timeMs } of episode) {
    if (timeMs - (episode[0]?.timeMs ?? 0) > AT_ONCE_MS) break;
    for (const subject of subjects) pairs.add(`${observer.name}\0${subject.name}`);
  }
  return pairs.size >= members.length * (members.length - 1) * NEARLY_ALL;
}
