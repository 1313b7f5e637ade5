import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import {
  type Case,
  type Observation,
  observationsAbout,
  observationsOf,
  placeOf,
  placesOf,
} from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { type Life, livesOf } from '../lives/lives.ts';
import { episodesOf } from '../stated-fault.ts';

/** A name that could not be found so soon after its caller started was perhaps never there. */
const FOUND_AT_FIRST_MS = 10_000;
const NEAR_MS = 30_000;
/** A pod gets its name when it is ready, and resolvers remember for half a minute that it had none. */
const UNLISTED_MS = 35_000;
/** Clocks differ, and a container goes a moment after its process. */
const MOMENT_MS = 2_000;

/** The lookups of one name that fail in one stretch of time. */
interface Search {
  sought: Node;
  lookups: readonly Observation[];
  fromMs: number;
  toMs: number;
}

/**
 * In a container network the name of a process goes with it. So lookups that fail while the one sought does not run, and
 * while the names of those who run are found, tell of that one, not of the name server: as a refused connection does.
 */
export function tellVanishedNames(input: Case): Case {
  const lookups = observationsOf(input, ['dns-failure']);
  const gone = new Map<Observation, Node>();
  for (const search of searchesOf(lookups))
    if (wasGone(input, search)) for (const seen of search.lookups) gone.set(seen, search.sought);
  if (gone.size === 0) return input;
  const inVain = lookups.filter((seen) => !gone.has(seen) && soughtBy(seen).length > 0);
  const told = (seen: Observation): Observation => {
    const isNear = (other: Observation): boolean => Math.abs(other.timeMs - seen.timeMs) <= NEAR_MS;
    // Who misses another name as well has the fault itself.
    if (inVain.some((other) => other.observer === seen.observer && isNear(other))) return seen;
    const sought = gone.get(seen);
    if (sought) return { ...seen, signal: 'connection-refused', subjects: [sought] };
    return [...gone.keys()].some(isNear) && !inVain.some(isNear)
      ? { ...seen, signal: 'connection-refused' }
      : seen;
  };
  const observations = input.observations.map((seen) => (seen.signal === 'dns-failure' ? told(seen) : seen));
  return { ...input, observations };
}

function searchesOf(lookups: readonly Observation[]): Search[] {
  return distinct(lookups.flatMap(soughtBy)).flatMap((sought) =>
    episodesOf(
      lookups.filter((seen) => soughtBy(seen).includes(sought)),
      NEAR_MS,
    ).map((spell) => ({
      sought,
      lookups: spell,
      fromMs: spell[0]?.timeMs ?? 0,
      toMs: spell.at(-1)?.timeMs ?? 0,
    })),
  );
}

/** A name server that a failed lookup speaks of was asked, not sought. */
function soughtBy({ subjects }: Observation): Node[] {
  return subjects.filter(({ kind }) => kind !== 'nameserver');
}

function wasGone(input: Case, search: Search): boolean {
  const lives = livesOf(input, search.sought);
  if (lives.some((life, i) => endsWithStart(search, life, lives[i - 1]))) return true;
  const { sought, fromMs, toMs } = search;
  const last = lives.findLast(({ startMs }) => startMs <= fromMs);
  const wrote = (sinceMs: number): boolean =>
    (input.activity.get(sought)?.count(sinceMs, toMs + MOMENT_MS) ?? 0) > 0;
  if (last !== undefined && hadEnded(last, fromMs) && !wrote(last.endMs + MOMENT_MS)) return true;
  if (wrote(fromMs + MOMENT_MS)) return false;
  const isOnly = isOnlyName(input, search);
  // One that alone loses several others has lost its own way.
  const isMissedBySeveral = distinct(search.lookups.map(({ observer }) => observer)).length > 1;
  if ((isOnly || isMissedBySeveral) && wasLost(input, search)) return true;
  if (isSeenWell(input, search)) return false;
  return (
    (isOnly && wasUnlisted(input, search)) ||
    (isSoughtByFellow(input, search) && !wrote(fromMs - NEAR_MS / 2))
  );
}

/** Whether it is sought between two lives, or before its first, and no longer soon after the start. */
function endsWithStart({ fromMs, toMs }: Search, life: Life, before: Life | undefined): boolean {
  const upMs = life.readyMs ?? life.startMs;
  if (life.startBy === undefined || fromMs > life.startMs + MOMENT_MS) return false;
  if (toMs > upMs + UNLISTED_MS || toMs < life.startMs - UNLISTED_MS) return false;
  return before === undefined || hadEnded(before, fromMs) || before.endMs <= fromMs + MOMENT_MS;
}

/** Whether a process had told of its end by a time. A pod loses its name as it begins to stop. */
function hadEnded({ endBy }: Life, timeMs: number): boolean {
  return endBy !== undefined && endBy.timeMs <= timeMs + MOMENT_MS;
}

const LOST = ['connection-reset', 'connection-refused', 'peer-unreachable', 'member-removed'];

/** Whether others, who ran on, lost their connections to it just before its name went. */
function wasLost(input: Case, { sought, lookups, fromMs }: Search): boolean {
  const places = placesOf(lookups);
  const before = { fromMs: fromMs - MOMENT_MS, toMs: fromMs };
  const stopping = observationsOf(input, ['process-stopping'], before).map(({ observer }) => observer);
  return observationsOf(input, LOST, before).some(
    (seen) =>
      seen.subjects.includes(sought) && !stopping.includes(seen.observer) && !places.has(placeOf(seen)),
  );
}

/** Whether the name server itself said that there is no such name: to several, or just as the log of that node ends. */
function wasUnlisted(input: Case, { sought, fromMs, toMs }: Search): boolean {
  const activity = input.activity.get(sought);
  const told = observationsOf(input, ['name-unknown'], { fromMs, toMs })
    .filter(({ subjects }) => subjects.includes(sought))
    .map(({ observer }) => observer);
  if (activity === undefined || told.length === 0) return false;
  return distinct(told).length > 1 || activity.count(fromMs - MOMENT_MS, fromMs + MOMENT_MS) > 0;
}

function isOnlyName(input: Case, { sought, fromMs, toMs }: Search): boolean {
  return observationsOf(input, ['dns-failure'], { fromMs: fromMs - NEAR_MS, toMs: toMs + NEAR_MS })
    .map(soughtBy)
    .every((names) => names.length === 0 || names.includes(sought));
}

/** Whether a member of the same software seeks it that has been running for a while. */
function isSoughtByFellow({ activity }: Case, { sought, lookups, fromMs }: Search): boolean {
  return lookups.some(
    ({ observer }) =>
      stemOf(observer) === stemOf(sought) &&
      fromMs - (activity.get(observer)?.firstMs ?? fromMs) >= FOUND_AT_FIRST_MS,
  );
}

/** Members of one software have it in common: `kafka1` and `kafka3`, `db-0.db.example` and `db-1`. */
function stemOf({ name }: Node): string {
  return familyOf(name.split('.', 1)[0] ?? name);
}

const IN_ROLE = ['leader-seen', 'follower-seen'];

/** Whether another finds it in its role, or well, between lookups that fail: it is there, however quiet. */
function isSeenWell(input: Case, { sought, fromMs, toMs }: Search): boolean {
  return observationsAbout(input, sought).some(
    ({ tone, signal, timeMs }) =>
      (tone === 'good' || IN_ROLE.includes(signal)) && timeMs > fromMs && timeMs < toMs,
  );
}
