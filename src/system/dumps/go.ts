/** Reads the goroutine dumps of Go: SIGQUIT, `runtime.Stack`, and the goroutine profile as text. */

import { applyRules, type DumpReader, type Frame, fileName, type Thread, type WaitRule } from './dump.ts';

const GOROUTINE = /^goroutine (\d{1,12}) (?:gp=\w{1,20} m=\w{1,10} (?:mp=\w{1,20} )?)?\[([^\]]{1,300})\]/;
const CALL = /^(\S{1,500})\([^()]{0,1000}\)$/;
const SOURCE = /^(.{1,500}\.(?:go|s):\d{1,7})(?: \+0x| fp=|$)/;
const OTHER =
  /^(?:created by \S|\.\.\.\w{1,10} frames elided|[a-z][a-z\d]{1,6} {1,8}0x[\da-f]{1,16}$|-----$)/;
const LIBRARY =
  /^(?:runtime|internal|sync|time|net|os|io|bufio|syscall|context|database|crypto|log|testing|golang\.org\/x)[./]/;

const RULES: readonly WaitRule[] = [
  [/^sync\.\(\*(?:WaitGroup|Cond)\)\.Wait /, 'idle'],
  [/^database\/sql\.\(\*DB\)\.conn /, 'blocked', 'a pooled connection'],
  [/^net\/http\.\(\*persistConn\)\.roundTrip /, 'waiting', 'an HTTP response'],
];

const PROFILE_RULES: readonly WaitRule[] = [
  ...RULES,
  [/^(?:internal\/)?sync\.\S{0,30}Mutex/, 'blocked', 'a mutex'],
];
const HANDLER =
  /^(?:net\/http\.(?:serverHandler|HandlerFunc|\(\*conn\)\.serve )|google\.golang\.org\/grpc\.\(\*Server\)\.processUnaryRPC)/;

export function goDump(first: string): DumpReader | undefined {
  if (!GOROUTINE.test(first)) return undefined;
  const threads = new Map<string, { thread: Thread; status: string }>();
  let frames: Frame[] = [];
  let unplaced: Frame | undefined;
  return {
    noun: 'goroutine',
    take(written, place, isAfterGap) {
      const text = written.trim();
      const [, id, status = ''] = GOROUTINE.exec(text) ?? [];
      if (id !== undefined) {
        // A dump, like the trace of a recovered panic, begins with the goroutine that writes it.
        if (threads.has(id) || (isAfterGap && status.startsWith('running'))) return false;
        frames = [];
        const thread: Thread = { name: `goroutine ${id}`, place, frames, state: 'idle' };
        // Number 0 is the scheduler's stack.
        if (id !== '0') threads.set(id, { thread, status });
        return true;
      }
      const source = SOURCE.exec(text)?.[1];
      if (source !== undefined && unplaced) unplaced.text += `(${fileName(source)})`;
      const call = source === undefined ? CALL.exec(text)?.[1] : undefined;
      unplaced = call?.includes('.') ? { text: `${call} `, isApplication: !LIBRARY.test(call) } : undefined;
      if (unplaced) frames.push(unplaced);
      return (source !== undefined && !isAfterGap) || unplaced !== undefined || OTHER.test(text);
    },
    finish() {
      const all = [...threads.values()];
      for (const { thread, status } of all) classify(thread, status);
      return all.every(({ status }) => status.startsWith('running')) ? [] : all.map(({ thread }) => thread);
    },
  };
}

function classify(thread: Thread, status: string): void {
  const minutes = /, (\d{1,9}) minutes/.exec(status)?.[1];
  if (minutes !== undefined) thread.waitedMs = Number(minutes) * 60_000;
  if (/^(?:running|runnable)/.test(status)) thread.state = 'running';
  else if (applyRules(thread, RULES)) return;
  else if (/^(?:sync\.(?:RW)?Mutex|semacquire)/.test(status) && thread.frames.some(isLocking))
    [thread.state, thread.awaits] = ['blocked', 'a mutex'];
  // A short wait to send is ordinary backpressure.
  else if (status.startsWith('chan send'))
    [thread.state, thread.awaits] = [minutes ? 'blocked' : 'waiting', 'a channel send'];
  // A worker waits on a channel for work. A handler already has some.
  else if (/^(?:chan receive|select)/.test(status) && isHandling(thread))
    [thread.state, thread.awaits] = ['waiting', 'a channel'];
}

/** The runtime has semaphores of its own, on which its workers rest. */
function isLocking({ text }: Frame): boolean {
  return text.includes('Mutex');
}

function isHandling({ frames }: Thread): boolean {
  return frames.some(({ text }) => HANDLER.test(text));
}

const PROFILE = /^goroutine profile: total \d/;
const PROFILE_GROUP = /^(\d{1,7}) @(?: 0x[\da-f]{1,16}|$)/;
const PROFILE_FRAME = /^#\s{1,9}0x[\da-f]{1,16}\s{1,9}(\S{1,500})\+0x[\da-f]{1,8}\s{1,99}(\S{1,500})$/;
const MAX_GOROUTINES = 1_000_000;

/** The profile with `debug=1` folds equal stacks and has no states, so only a wait that has a frame is known. */
export function goProfile(first: string): DumpReader | undefined {
  if (!PROFILE.test(first)) return undefined;
  const threads: Thread[] = [];
  let frames: Frame[] = [];
  return {
    noun: 'goroutine',
    take(written, place) {
      const text = written.trim();
      const count = Number(PROFILE_GROUP.exec(text)?.[1]);
      const [, call, source = ''] = PROFILE_FRAME.exec(text) ?? [];
      if (call) frames.push({ text: `${call} (${fileName(source)})`, isApplication: !LIBRARY.test(call) });
      if (count > 0) frames = [];
      for (let i = 0; i < count && threads.length < MAX_GOROUTINES; i++)
        threads.push({ name: 'a goroutine', place, frames, state: 'unknown' });
      return count > 0 || call !== undefined || (threads.length > 0 ? /^# labels/ : PROFILE).test(text);
    },
    finish() {
      for (const thread of threads) applyRules(thread, PROFILE_RULES);
      return threads;
    },
  };
}
