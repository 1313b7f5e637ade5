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
import { CLOSED, WAITED } from '../signal-groups.ts';

/** The lookups of one name that fail in one stretch of time. */
export interface Search {
  sought: Node;
  lookups: readonly Observation[];
  fromMs: number;
  toMs: number;
  /** Whether no other name is missed about that time, but by the one sought. */
  isOnlyName: boolean;
}

/** A name that could not be found so soon after its caller or its bearer started was perhaps never there. */
const FOUND_AT_FIRST_MS = 10_000;
/** A pod gets its name when it is ready, and resolvers remember for half a minute that it had none. */
const UNLISTED_MS = 35_000;
/** Readiness probes give up after about so long. */
const PROBES_MS = 45_000;
/** Clocks differ, and a container goes a moment after its process. */
const MOMENT_MS = 2_000;
/** A fellow that has written nothing for so long may be gone. */
const SILENT_MS = 15_000;

/**
 * Why a node had no name: its process had `ended`, or it was `unready` (it stood still or was cut off, and so failed its
 * probes). Undefined where nothing speaks of that node: the lookups themselves are at fault.
 */
export function whyUnlisted(input: Case, search: Search): 'ended' | 'unready' | undefined {
  const { sought, fromMs, toMs, isOnlyName } = search;
  const lives = livesOf(input, sought);
  if (endsWithStart(input, search, lives)) return 'ended';
  const last = lives.findLast(({ startMs }) => startMs <= fromMs);
  if (last !== undefined && hadEnded(last, fromMs) && !wrote(input, sought, last.endMs + MOMENT_MS, toMs))
    return 'ended';
  // Calls also time out where the name server is silent: only its answer shows that the name was taken away.
  if (isOnlyName && toldUnknown(input, search).length > 0 && wasInTrouble(input, search)) return 'unready';
  const isNew = last?.startBy !== undefined && fromMs - last.startMs < FOUND_AT_FIRST_MS;
  if (isNew || wrote(input, sought, fromMs + MOMENT_MS, toMs - MOMENT_MS)) return undefined;
  if (!wasLost(input, search) && !fellSilent(input, search)) return undefined;
  return last !== undefined && last.endMs > fromMs + MOMENT_MS ? 'unready' : 'ended';
}

/** Whether it is sought between two lives, or before its log begins, and no longer soon after the start. */
function endsWithStart(
  { activity }: Case,
  { sought, fromMs, toMs }: Search,
  lives: readonly Life[],
): boolean {
  const firstMs = activity.get(sought)?.firstMs ?? 0;
  if (firstMs > fromMs && Math.abs(firstMs - toMs) <= MOMENT_MS) return true;
  return lives.some(({ startBy, startMs, readyMs = startMs }, i) => {
    const before = lives[i - 1];
    if (startBy === undefined || fromMs > startMs + MOMENT_MS) return false;
    if (toMs > readyMs + UNLISTED_MS || toMs < startMs - UNLISTED_MS) return false;
    return before === undefined || hadEnded(before, fromMs) || before.endMs <= fromMs + MOMENT_MS;
  });
}

/** Whether a process had told of its end by a time. A pod loses its name as it begins to stop. */
function hadEnded({ endBy }: Life, timeMs: number): boolean {
  return endBy !== undefined && endBy.timeMs <= timeMs + MOMENT_MS;
}

/** Whether it was waited for in vain, or waited itself, before its name went; or meanwhile, by one that seeks no name. */
function wasInTrouble(input: Case, search: Search): boolean {
  const { sought, fromMs, toMs } = search;
  const seekers = seekersOf(search);
  return observationsOf(input, [...WAITED, 'no-route'], { fromMs: fromMs - PROBES_MS, toMs }).some(
    ({ observer, subjects, timeMs }) => {
      const ends = [observer, ...subjects];
      return ends.includes(sought) && (timeMs < fromMs || !ends.some((end) => seekers.includes(end)));
    },
  );
}

const LOST = [...CLOSED, 'peer-unreachable', 'member-removed'];

/** Whether others, who ran on, lost their connections to it just before its name went. */
function wasLost(input: Case, search: Search): boolean {
  const { sought, lookups, fromMs } = search;
  if (isLoneSeeker(search)) return false;
  const places = placesOf(lookups);
  const before = { fromMs: fromMs - MOMENT_MS, toMs: fromMs };
  const stopping = observationsOf(input, ['process-stopping'], before).map(({ observer }) => observer);
  return observationsOf(input, LOST, before).some(
    (seen) =>
      seen.subjects.includes(sought) && !stopping.includes(seen.observer) && !places.has(placeOf(seen)),
  );
}

/** Whether its name went with its log, or a fellow seeks it that has long been silent; and nobody finds it well. */
function fellSilent(input: Case, search: Search): boolean {
  const { sought, fromMs, toMs, isOnlyName } = search;
  if (isSeenWell(input, search)) return false;
  if (isOnlyName && wentWithItsLog(input, search)) return true;
  if (isLoneSeeker(search)) return false;
  return isSoughtByFellow(input, search) && !wrote(input, sought, fromMs - SILENT_MS, toMs - MOMENT_MS);
}

function wrote({ activity }: Case, node: Node, fromMs: number, toMs: number): boolean {
  return (activity.get(node)?.count(fromMs, toMs) ?? 0) > 0;
}

/** Whether the name server itself said that there is no such name: to several, or soon after the log of that node stopped. */
function wentWithItsLog(input: Case, search: Search): boolean {
  const { sought, fromMs } = search;
  const activity = input.activity.get(sought);
  const told = toldUnknown(input, search);
  if (activity === undefined || told.length === 0) return false;
  return told.length > 1 || activity.count(fromMs - SILENT_MS, fromMs + MOMENT_MS) > 0;
}

/** Who was answered that there is no such name. */
function toldUnknown(input: Case, { sought, fromMs, toMs }: Search): Node[] {
  const answers = observationsOf(input, ['name-unknown'], { fromMs, toMs });
  return distinct(
    answers.filter(({ subjects }) => subjects.includes(sought)).map(({ observer }) => observer),
  );
}

/** One that alone misses a name, and others too, proves nothing of their bearers. */
function isLoneSeeker(search: Search): boolean {
  return !search.isOnlyName && seekersOf(search).length < 2;
}

function seekersOf({ lookups }: Search): Node[] {
  return distinct(lookups.map(({ observer }) => observer));
}

/** Whether a member of the same software seeks it that has been running for a while. */
function isSoughtByFellow({ activity }: Case, search: Search): boolean {
  const { sought, fromMs } = search;
  return seekersOf(search).some(
    (node) =>
      stemOf(node) === stemOf(sought) &&
      fromMs - (activity.get(node)?.firstMs ?? fromMs) >= FOUND_AT_FIRST_MS,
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
