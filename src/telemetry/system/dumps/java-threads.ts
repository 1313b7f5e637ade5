/** Collects the threads of a Java dump, whatever its layout, and works out what each waits for and behind whom. */

import { applyRules, type Thread, type WaitRule } from './dump.ts';

const FRAME = /^([^\s(]{1,500})\(([^()]{0,300})\)/;
/** The class loader and the module: `app//`, `java.base@25/`. The number of a hidden class follows a slash too. */
const MODULE = /^(?:[\w.@+-]{1,80}\/{1,2}(?!\d)){1,2}/;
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
  [/\.(?:wait|park|parkNanos|waitForReferencePendingList|takeVirtualThreadListToUnblock) /, 'idle'],
];

/** `setState`, `addFrame` and `addLock` apply to the thread that was added last. */
export class JavaThreads {
  readonly all: Thread[] = [];
  /** The thread that holds each lock, by the lock's identity. */
  readonly owners = new Map<string, Thread>();
  /** `wait()` releases a monitor that the frames below still list as locked. */
  #released: string | undefined;

  /** @param id stands in for an empty name, which virtual threads have by default */
  add(name: string, id: string | undefined, place: Thread['place']): Thread {
    const label = name === '' && id !== undefined ? `#${id}` : `"${name}"`;
    const thread: Thread = { name: `thread ${label}`, place, frames: [], state: 'unknown' };
    this.all.push(thread);
    this.#released = undefined;
    return thread;
  }

  /** @param state a name from `java.lang.Thread.State` */
  setState(state: string): void {
    const thread = this.all.at(-1);
    if (thread === undefined) return;
    if (state === 'BLOCKED') [thread.state, thread.awaits] = ['blocked', 'a monitor'];
    else thread.state = state === 'RUNNABLE' ? 'running' : 'idle';
  }

  /** False if the text is no frame. */
  addFrame(text: string): boolean {
    const [, call, source = ''] = FRAME.exec(text) ?? [];
    const method = call?.replace(MODULE, '');
    if (method === undefined) return false;
    this.all.at(-1)?.frames.push({
      text: `${method} (${source.slice(source.lastIndexOf('/') + 1)})`,
      isApplication: !LIBRARY.test(method),
    });
    return true;
  }

  addLock(relation: 'wants' | 'released' | 'holds', lock: string): void {
    const thread = this.all.at(-1);
    if (thread === undefined) return;
    if (relation === 'wants') thread.lock = lock;
    if (relation !== 'holds') this.#released = lock;
    else if (lock !== this.#released) this.owners.set(lock, thread);
  }

  /** The threads with their states. Empty if no thread has a frame. */
  finish(): Thread[] {
    for (const thread of this.all) {
      const [top] = thread.frames;
      // The threads of the virtual machine have no state and no frames.
      if (top === undefined) thread.state = 'idle';
      // A method of the application may be called `take` too, but only a native one can wait by itself.
      else if (thread.state !== 'blocked' && (!top.isApplication || top.text.endsWith('(Native Method)')))
        applyRules(thread, RULES);
      const owner = this.owners.get(thread.lock ?? '');
      if (thread.state === 'blocked' && owner && owner !== thread) thread.holders = [owner];
    }
    return this.all.some(({ frames }) => frames.length > 0) ? this.all : [];
  }
}
