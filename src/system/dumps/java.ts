/** Reads the thread dumps of HotSpot: `jstack`, `jcmd Thread.print` and `kill -3`. */

import { applyRules, type DumpReader, type Thread, type WaitRule } from './dump.ts';

const HEADER = /^"(.{0,300})" (?:#\d|daemon |prio=|os_prio=|- Thread t@)/;
const STATE = /^java\.lang\.Thread\.State: ([A-Z_]{1,20})/;
const FRAME = /^at ([^\s(]{1,500})\(([^()]{0,300})\)/;
/** Without a verb, it is a row of "Locked ownable synchronizers". */
const LOCK = /^- ([a-z ()-]{0,40})<([^<>]{1,40})>/;
/** The report of a deadlock names the owners of locks that the stacks do not show. */
const REPORTED = /^(which is held by )?"(.{0,300})":?$/;
const OTHER =
  /^(?:Threads class SMR|_java_thread_list|0x[\da-f]{8,16}(?:,|$)|\}$|No compile task|Compiling: |Locked ownable|- None$|JNI global|Found (?:one Java-level|\d{1,4}) deadlock|={20}|waiting (?:to lock monitor|for ownable)|Java stack information|Carrying virtual)/;
const HEAP =
  /^(?:Heap$|[\w -]{1,30} total (?:reserved )?\d{1,12}K|(?:eden|from|to|the|object|class) {1,4}space |region size \d|Metaspace |ZHeap )/;
const LIBRARY =
  /^(?:javax?|jdk|sun|com\.sun|kotlinx?|scala|com\.zaxxer|org\.(?:postgresql|apache\.(?:commons|http|hc|logging))|com\.mysql|ch\.qos|okhttp3|okio)\./;

const RULES: readonly WaitRule[] = [
  // Sockets and pools poll too, so they come before the idle calls.
  [/Socket(?:InputStream|Impl)\.(?:read|connect) |\.socketRead0 /, 'waiting', 'a socket'],
  [/\.(?:getConnection|borrowObject|leaseConnection) /, 'blocked', 'a pooled connection'],
  [/\.(?:getTask|take|poll|accept|select|epollWait|sleep) /, 'idle'],
  [/Blocking(?:Queue|Deque)\.put /, 'waiting', 'room in a queue'],
  [/Lock\.lock(?:Interruptibly)? |StampedLock\.(?:read|write)Lock /, 'blocked', 'a lock'],
  [/Semaphore\.acquire/, 'blocked', 'a semaphore'],
  [/Future(?:Task)?\.(?:get|join) /, 'waiting', 'a result'],
  [/\.(?:wait|park|waitForReferencePendingList) /, 'idle'],
];

export function javaDump(first: string): DumpReader | undefined {
  if (!first.startsWith('Full thread dump ') && !HEADER.test(first)) return undefined;
  const threads: Thread[] = [];
  const owners = new Map<string, Thread>();
  const headers = new Set<string>();
  let [current, reported]: (Thread | undefined)[] = [];
  /** `wait()` releases a monitor that the frames below still list as locked. */
  let released: string | undefined;
  let isListed = false;
  const named = (name: string): Thread | undefined =>
    threads.find((one) => one.lock !== undefined && one.name === `thread "${name}"`);
  return {
    noun: 'thread',
    take(written, place, isAfterGap) {
      const text = written.trim();
      if (text.startsWith('Full thread dump ')) return threads.length === 0;
      const name = HEADER.exec(text)?.[1];
      if (name !== undefined) {
        const id = / (?:tid=|t@)\w{1,20}/.exec(text)?.[0] ?? text;
        if (isListed || headers.has(id)) return false;
        headers.add(id);
        // The threads of the virtual machine have no state and no frames.
        current = { name: `thread "${name}"`, place, frames: [], state: 'idle' };
        released = undefined;
        return threads.push(current) > 0;
      }
      isListed ||= text.startsWith('JNI global');
      const [, call, source = ''] = FRAME.exec(text) ?? [];
      const [, verb = '', lock] = LOCK.exec(text) ?? [];
      if (isListed) {
        const [, isOwner, other] = REPORTED.exec(text) ?? [];
        const thread = other === undefined ? undefined : named(other);
        if (!isOwner) reported = other === undefined ? reported : thread;
        else if (reported?.lock && thread && !owners.has(reported.lock)) owners.set(reported.lock, thread);
        return !isAfterGap && ((other ?? call ?? lock) !== undefined || OTHER.test(text) || HEAP.test(text));
      }
      const state = STATE.exec(text)?.[1];
      if (current === undefined || (state ?? call ?? lock) === undefined) return OTHER.test(text);
      if (state === 'BLOCKED') [current.state, current.awaits] = ['blocked', 'a monitor'];
      else if (state === 'RUNNABLE') current.state = 'running';
      else if (call !== undefined) {
        const method = call.replace(/^[\w.@-]{1,80}\/{1,2}(?=[a-z]{2})/, '');
        const text = `${method} (${source.slice(source.lastIndexOf('/') + 1)})`;
        current.frames.push({ text, isApplication: !LIBRARY.test(method) });
      } else if (verb.startsWith('waiting on')) released = lock;
      else if (/^(?:waiting|parking) to/.test(verb)) current.lock = released = lock;
      else if (lock !== undefined && lock !== released && !verb.startsWith('eliminated'))
        owners.set(lock, current);
      return true;
    },
    finish() {
      for (const thread of threads) {
        if (thread.frames.length === 0) thread.state = 'idle';
        else if (thread.state !== 'blocked') applyRules(thread, RULES);
        const owner = owners.get(thread.lock ?? '');
        if (thread.state === 'blocked' && owner && owner !== thread) thread.holders = [owner];
      }
      return threads.some(({ frames }) => frames.length > 0) ? threads : [];
    },
  };
}
