/**
 * Finds hangs in a dump of threads, goroutines or database sessions, all called threads here. A hang is a *cycle* of
 * threads that wait for each other, or a *queue* of threads blocked behind one lock. A thread's `holders` are the
 * threads that it waits for, and its *site* is its innermost frame of application code.
 */

import { distinct, maxBy, tally } from '#common/collections';
import { duration } from '#common/format-numbers';
import { counted, plural } from '#common/plural';
import { listAndCount } from '#common/shorten';
import type { Dump, Frame, Thread } from '#telemetry/system/dumps/dump';
import { brief, clauses, lines, type ObjectProblem } from './problem.ts';

export type Hang = Pick<ObjectProblem, 'pattern' | 'text' | 'evidence' | 'certainty'>;
type ThreadGroup = readonly [Thread, ...Thread[]];

/**
 * A queue is a hang from this length on, since a busy process has a few threads at a lock at any moment. The thresholds
 * here are judgments, and were not fitted to data.
 */
const MIN_QUEUE = 5;
/** A shorter queue suffices if the holder is idle, because an idle holder is not about to release the lock. */
const MIN_QUEUE_BEHIND_IDLE = 2;
/** Ordinary contention does not last a minute, so a wait this long counts even for a single blocked thread. */
const LONG_WAIT_MS = 60_000;
/** The fewest threads that must wait for a result at one site for a single dump to suggest a stall. */
const MIN_STALLED = 4;
const SITE_CHARS = 90;
const MAX_NAMED = 3;

/** The groups of threads with equal stacks that may wait in application code: the blocked first, then the largest. */
export function waitingGroups(dump: Dump): ThreadGroup[] {
  const { threads } = dump;
  const waiting = threads.filter(
    ({ state, frames }) =>
      state === 'blocked' ||
      ((state === 'waiting' || state === 'unknown') && frames.some((frame) => frame.isApplication)),
  );
  const groups = groupsOf(waiting, ({ state, frames, holders }) => {
    // Threads of unknown state at the same line may wait for the same lock, so their callers are ignored.
    const stack =
      state === 'unknown' ? frames.slice(0, frames.findIndex((frame) => frame.isApplication) + 1) : frames;
    return [state, holders?.[0]?.place.line, ...stack.map(({ text, form = text }) => form)].join('\n');
  });
  // If there is a queue, a lone thread may be the one that holds it up.
  const showsSingles = (groups[0]?.length ?? 0) >= MIN_QUEUE || countUnclear(dump) > 0;
  return groups
    .filter((group) => showsSingles || group.length > 1 || group[0].state !== 'unknown')
    .sort((a, b) => Number(b[0].state === 'blocked') - Number(a[0].state === 'blocked'));
}

/** Why a dump could hide a hang, as a predicate: `is cut off`. */
export function flawOf(dump: Dump): string | undefined {
  const count = countUnclear(dump);
  return (
    dump.flaw ??
    (count > 0
      ? `does not tell whether ${counted(count, dump.noun)} ${plural(count, 'is', 'are')} blocked`
      : undefined)
  );
}

/**
 * A clause about threads that wait without being blocked on a lock. It describes the largest group at one site that has
 * waited for a minute or since the earlier dump, or else a group that waits for a result and has over half of all
 * threads. Such a group may be a hang, or just workers without work. A single thread does not count, since most
 * programs have one that waits for shutdown.
 */
export function describeLastingWait(dump: Dump, earlier: Dump | undefined): string | undefined {
  const keyOf = ({ name, frames }: Thread): string => [name, ...frames.map(({ text }) => text)].join('\n');
  const before = new Set(earlier?.threads.map(keyOf));
  const isOld = ({ waitedMs = 0 }: Thread): boolean => waitedMs >= LONG_WAIT_MS;
  const waiting = waitingGroups(dump)
    .flat()
    .filter(({ state }) => state === 'waiting');
  const lasting = waiting.filter((thread) => isOld(thread) || before.has(keyOf(thread)));
  const [group] = groupsOf(lasting, siteOf);
  if (dump.noun === 'session') return undefined;
  if (group !== undefined && group.length > 1)
    return `${describeGroup(group, dump)}${group.some(isOld) ? '' : ', as in the dump before'}`;
  // A worker without work waits for a queue or a channel, and not for a result.
  const [largest] = groupsOf(
    waiting.filter(({ awaits }) => awaits === 'a result'),
    siteOf,
  );
  const isMost =
    largest !== undefined && largest.length >= MIN_STALLED && 2 * largest.length > dump.threads.length;
  return isMost ? describeGroup(largest, dump) : undefined;
}

/**
 * Counts the threads of unknown state in application code. One such thread among others counts as 0, since it cannot
 * form a cycle or a queue alone.
 */
function countUnclear({ threads }: Dump): number {
  const { length } = threads.filter(
    ({ state, frames }) => state === 'unknown' && frames.some((frame) => frame.isApplication),
  );
  return length > 1 || threads.length === 1 ? length : 0;
}

/** `6 threads are blocked on a monitor in Shop.lookup (Shop.java:13), behind thread "reload"`. */
export function describeGroup(group: ThreadGroup, dump: Dump): string {
  const [holder] = group[0].holders ?? [];
  return `${counted(group.length, dump.noun)} ${describeWait(group)}${holder ? `, behind ${brief(holder.name, SITE_CHARS)}` : ''}`;
}

/** `42 threads (40 idle, 2 running)`. */
export function countStates(dumps: readonly Dump[]): string {
  return [...Map.groupBy(dumps, ({ noun }) => noun)]
    .map(([noun, groups]) => {
      const states = groups.flatMap(({ threads }) => threads.map(({ state }) => state));
      const counts = [...tally(states)]
        .sort((a, b) => b[1] - a[1])
        .map(([state, count]) => `${count} ${state}`);
      return `${counted(states.length, noun)} (${counts.join(', ')})`;
    })
    .join(', ');
}

/** Finds a deadlock, or else the longest queue that is too long or too old to be ordinary contention. */
export function findHang(dump: Dump): Hang | undefined {
  const { threads, noun, deadlock } = dump;
  const blocked = threads.filter(({ state }) => state === 'blocked');
  const cycle = findCycle(blocked);
  if (cycle) {
    const names = cycle.map(({ name }) => brief(name, SITE_CHARS));
    const others = blocked.length - cycle.length;
    const text = clauses(
      '; ',
      `has a deadlock: ${names.length === 2 ? names.join(' and ') : listAndCount(names, MAX_NAMED)} wait for each other in ${listAndCount(distinct(cycle.map(siteOf)), 2)}`,
      others > 0 && `${counted(others, `more ${noun}`)} ${plural(others, 'is', 'are')} blocked`,
    );
    const evidence = lines(cycle[0].place, ...cycle.slice(1).map(({ place }) => place));
    return { pattern: 'distributed-deadlock', certainty: 'stated', text, evidence };
  }
  if (deadlock) {
    const [first] = groupsOf(blocked, siteOf);
    const [main] = threads;
    const detail = first ? describeGroup(first, dump) : main && `${main.name} is in ${siteOf(main)}`;
    const text = clauses('; ', 'has a deadlock: all goroutines are asleep', detail);
    return {
      pattern: 'distributed-deadlock',
      certainty: 'stated',
      text,
      evidence: lines(deadlock, (first?.[0] ?? main)?.place),
    };
  }
  const heads = new Map<Thread, Thread>();
  for (const queue of groupsOf(blocked, (waiter) =>
    waiter.holders?.length ? headOf(waiter, heads) : (waiter.lock ?? siteOf(waiter)),
  )) {
    const [first] = queue;
    const holder = first.holders?.length ? headOf(first, heads) : undefined;
    const open = threads.filter(({ state, lock }) => state === 'idle in transaction' && lock === first.lock);
    const suspect = holder ?? open[0];
    // A goroutine that has long been unable to send is usually a leak, not a hang.
    const isOld =
      first.awaits !== 'a channel send' && queue.some(({ waitedMs = 0 }) => waitedMs >= LONG_WAIT_MS);
    if (!isOld && queue.length < (suspect && isAsleep(suspect) ? MIN_QUEUE_BEHIND_IDLE : MIN_QUEUE)) continue;
    const text = clauses(
      '; ',
      `has ${queue.length} of ${counted(threads.length, noun)} ${describeWait(queue).replace(/^(?:is|are) /, '')}`,
      holder
        ? `the holder, ${brief(holder.name, SITE_CHARS)}, is ${describeHolder(holder)}`
        : suspect &&
            `${listAndCount(open, MAX_NAMED, ({ name }) => name)} ${plural(open.length, 'is', 'are')} idle in transaction`,
    );
    const pattern = first.awaits === 'a pooled connection' ? 'connection-exhaustion' : 'lock-queue';
    return { pattern, certainty: 'likely', text, evidence: lines(first.place, suspect?.place) };
  }
  return undefined;
}

/** Whether a thread neither runs nor waits for something that is under way, such as a reply. */
function isAsleep({ state, awaits }: Thread): boolean {
  return state.startsWith('idle') || (state === 'waiting' && awaits === undefined);
}

/** Groups threads by a key, the largest group first. */
function groupsOf(threads: readonly Thread[], keyOf: (thread: Thread) => unknown): ThreadGroup[] {
  return [...Map.groupBy(threads, keyOf).values()]
    .flatMap(([first, ...rest]): ThreadGroup[] => (first ? [[first, ...rest]] : []))
    .sort((a, b) => b.length - a.length);
}

/** The innermost frame of the application, masked. */
function siteOf(thread: Thread): string {
  return brief(frameOf(thread)?.text ?? 'unlisted code', SITE_CHARS);
}

function frameOf({ frames }: Thread): Frame | undefined {
  return frames.find(({ isApplication }) => isApplication) ?? frames[0];
}

function describeWait(group: ThreadGroup): string {
  const [{ state, awaits, name }] = group;
  const kinds = distinct(group.map((waiter) => waiter.awaits ?? ''));
  const waiting = state === 'waiting' ? ` waiting${awaits ? ` for ${awaits}` : ''}` : '';
  const what = state === 'blocked' ? ` blocked on ${kinds.join(' or ')}` : waiting;
  const longest = maxBy(group, ({ waitedMs = 0 }) => waitedMs)?.waitedMs ?? 0;
  const isExact = !name.startsWith('session') && group.every(({ waitedMs }) => waitedMs === longest);
  const time =
    longest >= LONG_WAIT_MS && longest % 60_000 === 0
      ? counted(longest / 60_000, 'minute')
      : duration(longest);
  const [most = group] = groupsOf(group, (waiter) => frameOf(waiter)?.form ?? frameOf(waiter)?.text);
  const isSame = most.every((waiter) => frameOf(waiter)?.text === frameOf(most[0])?.text);
  const site = isSame ? siteOf(most[0]) : brief(frameOf(most[0])?.form, SITE_CHARS);
  const where = `${most.length < group.length ? `, ${most.length} of them` : ''} in ${site}`;
  return `${plural(group.length, 'is', 'are')}${what}${longest > 0 ? ` for ${isExact ? '' : 'up to '}${time}` : ''}${where}`;
}

function describeHolder(holder: Thread): string {
  const { state, frames } = holder;
  if (state === 'idle in transaction') return state;
  const call = frames[0]?.isApplication === false && frames[0].text.split(' ', 1)[0];
  return `in ${siteOf(holder)}${call ? `, calling ${brief(call, SITE_CHARS)}` : ''}`;
}

/** The thread at the end of a chain of holders. The chain must have no cycle. `known` caches the results. */
function headOf(thread: Thread, known: Map<Thread, Thread>): Thread {
  const chain: Thread[] = [];
  let head = thread;
  for (let next = head.holders?.[0]; next; next = head.holders?.[0]) {
    chain.push(head);
    head = known.get(head) ?? next;
  }
  for (const waiter of chain) known.set(waiter, head);
  return head;
}

/** Threads of which each waits for the next, and the last for the first. A depth-first search without recursion. */
function findCycle(blocked: readonly Thread[]): ThreadGroup | undefined {
  const [done, onPath] = [new Set<Thread>(), new Set<Thread>()];
  for (const start of blocked) {
    const path = [start];
    for (let last = path.at(-1); last; last = path.at(-1)) {
      onPath.add(last);
      const next = last.holders?.find((waiter) => !done.has(waiter));
      if (next && onPath.has(next)) return [next, ...path.slice(path.indexOf(next) + 1)];
      if (next) path.push(next);
      else done.add(path.pop() ?? last);
    }
  }
  return undefined;
}
