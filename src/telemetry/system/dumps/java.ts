/**
 * Reads Java's thread dumps as text: HotSpot's own (`jstack`, `jcmd Thread.print`, `kill -3`), that of
 * `jcmd Thread.dump_to_file`, and what programs print from JMX.
 */

import type { DumpReader, Thread } from './dump.ts';
import { JavaThreads } from './java-threads.ts';

const BANNER = 'Full thread dump ';
/** Some servers put the request's URL or statement into the name. */
const HEADER = /^"(.{0,20000}?)"( (?:#\d|daemon |prio=|os_prio=|Id=\d|- Thread t@).{0,21000})?$/;
/** The thread header of `Thread.dump_to_file`, which has states since Java 25. */
const NUMBERED_HEADER = /^#(\d{1,19}) "(.{0,20000})"(?: virtual)?(?: ([A-Z_]{3,13}) \S{20,40})?$/;
const ID = / (?:tid=|t@|Id=)(\w{1,20})/;
/** The rest of the header that `ThreadInfo.toString` prints: the state, the lock and its owner. */
const THREAD_INFO =
  / Id=\d{1,19} (?:in )?([A-Z_]{3,13})(?: on (?:lock=)?(\S{1,500})(?: owned by ".{0,20000}" Id=(\d{1,19}))?)?/;
const STATE = /^java\.lang\.Thread\.State: ([A-Z_]{1,20})/;
/** A line about a lock. Without a verb, the line is a row of "Locked ownable synchronizers". */
const LOCK = /^- ([a-z ()-]{0,40})<([^<>]{1,500})>/;
/** The report of a deadlock names the owners of locks that the stacks do not show. */
const REPORTED = /^(which is held by )?"(.{0,20000})":?$/;
const OTHER =
  /^(?:Threads class SMR|_java_thread_list|0x[\da-f]{8,16}(?:,|$)|\}$|No compile task|Compiling: |Locked ownable|- None$|JNI global|Found (?:one Java-level|\d{1,4}) deadlock|={20}|waiting (?:to lock monitor|for ownable)|Java stack information|(?:Carrying|Mounted) virtual)/;
/** What `ThreadInfo.toString` repeats of its header, and its mark for the frames after the eighth. */
const OTHER_OF_JMX =
  /^(?:- {1,2}[a-z ]{0,12}\S{1,500}@[\da-f]{1,8}$|Number of locked synchronizers|\.\.\.$|- lock is eliminated)/;
const RULE = /^[=-]{3,80}$/;
const HEAP =
  /^(?:Heap$|[\w -]{1,30} total (?:reserved )?\d{1,12}K|(?:eden|from|to|the|object|class) {1,4}space |region size \d|Metaspace |ZHeap )/;
/**
 * Signs of virtual threads: a carrier, which is a thread that runs one, or a helper that the runtime starts only for
 * them.
 */
const VIRTUAL =
  /^(?:Carrying virtual|"VirtualThread-un(?:parker|blocker)|at \S{0,80}jdk\.internal\.vm\.Continuation\.run\()/;
/** Until Java 24 there may be no helper, and an idle carrier looks like a worker of any other such pool. */
const CARRIER = /^ForkJoinPool-\d{1,4}-worker-/;
const WITHOUT_HELPER = /java\.base@2[1-3]\b/;
const NO_VIRTUAL = 'omits virtual threads (jcmd Thread.dump_to_file lists them)';

interface Header {
  readonly name: string;
  /** Undefined for a name that stands alone. */
  readonly id: string | undefined;
  readonly state: string | undefined;
  readonly isNumbered: boolean;
  readonly lock?: string | undefined;
  readonly ownerId?: string | undefined;
}

function headerOf(text: string): Header | undefined {
  const [, number, numbered, stated] = NUMBERED_HEADER.exec(text) ?? [];
  if (numbered !== undefined) return { name: numbered, id: number, state: stated, isNumbered: true };
  const [, name, rest] = HEADER.exec(text) ?? [];
  if (name === undefined) return undefined;
  const [, state, lock, ownerId] = THREAD_INFO.exec(rest ?? '') ?? [];
  return { name, id: rest && (ID.exec(rest)?.[1] ?? text), state, isNumbered: false, lock, ownerId };
}

export function javaDump(first: string): DumpReader | undefined {
  const hasBanner = first.startsWith(BANNER);
  if (!hasBanner && !headerOf(first)) return undefined;
  const threads = new JavaThreads();
  const byId = new Map<string, Thread>();
  const ownerIds = new Map<string, string>();
  let header: Header | undefined;
  /** A name that stands alone is a thread only if a state follows. */
  let unconfirmed: (() => void) | undefined;
  let report: ((text: string) => boolean) | undefined;
  let hasVirtual = false;

  const takeDetail = (text: string): boolean => {
    const state = STATE.exec(text)?.[1];
    if (state !== undefined) {
      unconfirmed?.();
      unconfirmed = undefined;
      threads.setState(state);
      return true;
    }
    if (unconfirmed) return false;
    const [, verb = '', lock] = LOCK.exec(text) ?? [];
    if (lock === undefined) {
      if (text.startsWith('at ')) return threads.addFrame(text.slice(3));
      return header?.isNumbered === true && threads.addFrame(text);
    }
    if (verb.startsWith('waiting on')) threads.addLock('released', lock);
    else if (/^(?:waiting|parking) to/.test(verb)) threads.addLock('wants', lock);
    else if (!verb.startsWith('eliminated')) threads.addLock('holds', lock);
    return true;
  };

  return {
    noun: 'thread',
    take(written, place, isAfterGap) {
      const text = written.trim();
      if (text.startsWith(BANNER)) return hasBanner && header === undefined;
      if (!isAfterGap && RULE.test(text)) return true;
      if (text.startsWith('JNI global')) report ??= deadlockReport(threads);
      if (report) return !isAfterGap && (report(text) || OTHER.test(text) || HEAP.test(text));
      hasVirtual ||= VIRTUAL.test(text) || (CARRIER.test(header?.name ?? '') && WITHOUT_HELPER.test(text));
      const next = headerOf(text);
      if (next === undefined) {
        // Only HotSpot marks the end of a dump. After the others, frames are those of a logged exception.
        if (isAfterGap && !hasBanner) return false;
        return (header !== undefined && takeDetail(text)) || OTHER_OF_JMX.test(text) || OTHER.test(text);
      }
      const { name, id, state, lock, ownerId } = next;
      if (byId.has(id ?? text)) return false;
      header = next;
      const add = (): void => void byId.set(id ?? text, threads.add(name, id, place));
      unconfirmed = id === undefined ? add : undefined;
      if (id !== undefined) add();
      if (state !== undefined) threads.setState(state);
      if (lock !== undefined) threads.addLock('wants', lock);
      if (lock !== undefined && ownerId !== undefined) ownerIds.set(lock, ownerId);
      return true;
    },
    finish() {
      for (const [lock, id] of ownerIds) {
        const owner = byId.get(id);
        if (owner) threads.owners.set(lock, owner);
      }
      return threads.finish();
    },
    details: () => (hasVirtual && !header?.isNumbered ? { flaw: NO_VIRTUAL } : {}),
  };
}

/** Takes the lines of the report that follows the list of threads, and adds the owners that it names. */
function deadlockReport({ all, owners }: JavaThreads): (text: string) => boolean {
  const waiters = new Map(
    all.filter(({ lock }) => lock !== undefined).map((variable) => [variable.name, variable]),
  );
  let waiter: Thread | undefined;
  return (text) => {
    const [, isOwner, name] = REPORTED.exec(text) ?? [];
    if (name === undefined) return text.startsWith('at ') || LOCK.test(text);
    const thread = waiters.get(`thread "${name}"`);
    if (!isOwner) waiter = thread;
    else if (waiter?.lock && thread && !owners.has(waiter.lock)) owners.set(waiter.lock, thread);
    return true;
  };
}
