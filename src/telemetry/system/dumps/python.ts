/** Reads the stacks of Python's threads, as `faulthandler` and `py-spy dump` print them. */

import { applyRules, type DumpReader, fileName, type Thread, type WaitRule } from './dump.ts';

const FAULTHANDLER =
  /^(?:(?:Current t|T)hread (0x[\da-f]{1,16}) (?:\[(.{1,100})\] )?|Stack )\(most recent call first\):$/;
const FAULTHANDLER_FRAME = /^File "(.{1,500})", line (\d{1,7}) in (\S{1,200})$/;
const PY_SPY = /^Thread (\w{1,20}) \((idle|active)(?:\+gil)?\)(?:: "(.{0,20000})")?$/;
const PY_SPY_FRAME = /^(\S{1,200}) \(([^():]{1,500}|[A-Z]:[^():]{1,500}):(\d{1,7})\)$/;
const PY_SPY_START = /^(?:Process \d{1,10}: \S|Python v\d)/;
/** py-spy shortens paths, so the modules in which threads wait are known by name too. */
const LIBRARY =
  /[\\/]lib[\\/]python\d|[\\/]Lib[\\/]|-packages[\\/]|^<frozen |^(?:threading|queue|selectors|socket|socketserver|ssl|subprocess)\.py$|^(?:asyncio|concurrent|multiprocessing|logging|http|urllib3?|requests|sqlalchemy)[\\/]/;

const RULES: readonly WaitRule[] = [
  [/^(?:_do_get|_get_conn|getconn) /, 'blocked', 'a pooled connection'],
  [
    /^(?:acquire|_acquireLock|__enter__) \((?:threading|__init__|synchronize)\.py/,
    'blocked',
    'a lock or semaphore',
  ],
  [/^put \(queues?\.py/, 'waiting', 'room in a queue'],
  [/^result \(_base\.py/, 'waiting', 'a result'],
  [/^(?:readinto|create_connection|read|recv_into) \((?:socket|ssl)\.py/, 'waiting', 'a socket'],
  [
    /^(?:wait|_wait_for_tstate_lock|join|get|select|accept|_worker|_recv) \((?:threading|queues?|selectors|socket|thread|connection)\.py/,
    'idle',
  ],
];

export function pythonDump(first: string): DumpReader | undefined {
  if (!FAULTHANDLER.test(first) && !PY_SPY.test(first) && !PY_SPY_START.test(first)) return undefined;
  const threads = new Map<string, Thread>();
  let current: Thread | undefined;
  const addFrame = (call = '', path = '', line = ''): boolean =>
    current?.frames.push({
      text: `${call} (${fileName(path)}:${line})`,
      isApplication: !LIBRARY.test(path),
    }) !== undefined;
  return {
    noun: 'thread',
    take(written, place, isAfterGap) {
      const text = written.trim();
      if (PY_SPY_START.test(text)) return threads.size === 0 && !isAfterGap;
      const [plain, spied] = [FAULTHANDLER.exec(text), PY_SPY.exec(text)];
      if (plain ?? spied) {
        const [id, name] = [(plain ?? spied)?.[1] ?? '1', plain?.[2] ?? spied?.[3]];
        if (threads.has(id)) return false;
        // A call into C has no frame, so `with lock:` and `time.sleep()` look the same.
        const state = spied?.[2] === 'active' ? 'running' : 'unknown';
        current = { name: `thread ${name === undefined ? id : `"${name}"`}`, place, frames: [], state };
        return threads.set(id, current).size > 0;
      }
      const [full, short] = [FAULTHANDLER_FRAME.exec(text), PY_SPY_FRAME.exec(text)];
      if (full) return addFrame(full[3], full[1], full[2]);
      return short ? !isAfterGap && addFrame(short[1], short[2], short[3]) : text === '<no Python frame>';
    },
    finish() {
      for (const thread of threads.values()) if (thread.state === 'unknown') applyRules(thread, RULES);
      return [...threads.values()];
    },
  };
}
