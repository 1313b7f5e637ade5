/**
 * Lists the functions of Go's standard library into which `overlay.ts` inserts a call of the gate. The gate is
 * dsdebug's Go code (`gate/`), which logs an operation and can make its goroutine wait. Each such call, before or
 * after an operation, is a step with a name such as `Mutex.Lock`. `STEPS` is filled as `HOOKS` is built.
 */

import { AFTER } from '../../events/kinds.ts';

/** Code that is put at the start of a function, on the line of its head. */
export interface Hook {
  /** The path below `GOROOT/src`. */
  readonly file: string;
  /** `chansend`, or `Mutex.Lock` for a method. */
  readonly name: string;
  /** `$r` stands for the receiver, `$1` for the first parameter, and `runtime.` for the package of the gate. */
  readonly code: string;
  /** Names for its results, if the code needs them. */
  readonly results?: string;
  /** Set if only some releases have the function. */
  readonly isOptional?: true;
}

/** What a step acts on: something in memory, a timer that fires once, a path, a socket, or a request. */
export type Subject = 'object' | 'timer' | 'file' | 'socket' | 'request';

export interface StepMeaning {
  readonly subject: Subject;
  readonly access: 'read' | 'write';
}

export const GOROUTINE_START = 'goroutine start';

const READS = /RLock|RUnlock|Load$|Range$|Stat$|Lstat$|ReadDir$|File\.Read/;
const steps = new Map<string, StepMeaning>([[GOROUTINE_START, { subject: 'object', access: 'write' }]]);

/** The meaning of each step, by its name. */
export const STEPS: ReadonlyMap<string, StepMeaning> = steps;

type When = 'before' | 'after' | 'both';

/** The calls of a gate before and after an operation. @param call gives the call for the quoted name of a step */
function gates(name: string, when: When, subject: Subject, call: (quoted: string) => string): string {
  const names = { before: [name], after: [AFTER + name], both: [name, AFTER + name] }[when];
  for (const one of names) steps.set(one, { subject, access: READS.test(name) ? 'read' : 'write' });
  return names.map((one) => `${one === name ? '' : 'defer '}${call(`"${one}"`)}`).join('; ');
}

/**
 * @param depth how many frames of the standard library may lie between the gate and the user's line. Deeper calls are
 * the library's own, and no steps. Pipes get 24, since they are used through helpers such as `io.Copy`.
 */
function step(name: string, when: When, object = '$r', depth = 1): string {
  return gates(name, when, 'object', (quoted) => `runtime.DsdebugStep(${quoted}, ${depth}, ${object})`);
}

function timer(name: string, duration: string, channel = 'nil'): string {
  return gates(
    name,
    'after',
    'timer',
    (quoted) => `runtime.DsdebugTimer(${quoted}, int64(${duration}), ${channel})`,
  );
}

function io(name: string, when: When, subject: Subject, detail: string, ports = '0'): string {
  return gates(name, when, subject, (quoted) => `runtime.DsdebugIO(${quoted}, ${detail}, ${ports})`);
}

/** The compiler turns a `select` with one case and a default into a send or a receive that does not block. */
function channel(name: string): string {
  return `if $3 { ${step(name, 'both', '$1', 0)} } else { ${step('select', 'both', '$1', 0)} }`;
}

function onPath(name: string, when: When, then = ''): string {
  return io(name, when, 'file', '$1') + (then && `; ${then}`);
}

function onFile(name: string, when: When): string {
  return `if name := dsdebugNameOf($r); name != "" { ${io(name, when, 'file', 'name')} }`;
}

function onSocket(name: string, when: When, conn: string): string {
  return io(name, when, 'socket', '""', `dsdebugPortsOf(${conn})`);
}

function destroying(operation: string, path: string, other = '""'): string {
  return `if dsdebugDestroy("${operation}", ${path}, ${other}) { defer runtime.DsdebugNote("destroyed", "", "") }`;
}

function opening(path: string): string {
  const guard = `if $2&O_TRUNC != 0 { ${destroying('truncate', path)} } else if $2&(O_WRONLY|O_RDWR|O_CREATE) != 0 { dsdebugChange(${path}) }`;
  return `${io('os.OpenFile', 'before', 'file', path)}; ${guard}`;
}

function removing(name: string, path: string): string {
  return `${io(name, 'both', 'file', path)}; ${destroying('remove', path)}`;
}

function renaming(from: string, to: string): string {
  return `${io('os.Rename', 'both', 'file', from)}; ${destroying('rename', from, to)}`;
}

function optional(hooks: readonly Hook[]): Hook[] {
  return hooks.map((hook) => ({ ...hook, isOptional: true }));
}

function inFile(file: string, codes: Readonly<Record<string, string>>): Hook[] {
  return Object.entries(codes).map(([name, code]) => ({ file, name, code }));
}

const OF_MAP = Object.fromEntries(
  'Load Store LoadOrStore LoadAndDelete Delete Swap CompareAndSwap CompareAndDelete Range'
    .split(' ')
    .map((name) => [`Map.${name}`, step(`Map.${name}`, 'before')]),
);
/**
 * The object of a cancel is the channel of `Done()`, which a `select` on it has too. A context that its parent
 * cancels takes no step of its own.
 */
const CANCEL = `if $1 { ${step('cancel', 'both', '$r.done.Load()', 2)} }`;
/** The methods of `os.Root` take a path from its folder. */
const IN_ROOT = '$r.Name()+"/"+$1';
const CLOCK = 'runtime.DsdebugClock()';

export const HOOKS: readonly Hook[] = [
  ...inFile('runtime/chan.go', {
    chansend: channel('channel send'),
    chanrecv: channel('channel receive'),
    closechan: step('channel close', 'both', '$1', 0),
  }),
  ...inFile('runtime/select.go', {
    selectgo: gates('select', 'both', 'object', (quoted) => `dsSelect(${quoted}, $1, $4+$5)`),
  }),
  ...inFile('runtime/proc.go', { newproc: `$1 = dsStart($1); ${step('go', 'after', 'nil', 0)}` }),
  ...inFile('runtime/time.go', { timeSleep: step('time.Sleep', 'after', 'nil', 0) }),

  ...inFile('sync/mutex.go', {
    'Mutex.Lock': step('Mutex.Lock', 'before'),
    'Mutex.TryLock': step('Mutex.TryLock', 'both'),
    'Mutex.Unlock': step('Mutex.Unlock', 'both'),
  }),
  ...inFile('sync/rwmutex.go', {
    'RWMutex.Lock': step('RWMutex.Lock', 'before'),
    'RWMutex.TryLock': step('RWMutex.TryLock', 'both'),
    'RWMutex.Unlock': step('RWMutex.Unlock', 'both'),
    'RWMutex.RLock': step('RWMutex.RLock', 'before'),
    'RWMutex.TryRLock': step('RWMutex.TryRLock', 'both'),
    'RWMutex.RUnlock': step('RWMutex.RUnlock', 'after'),
    'rlocker.Lock': step('RWMutex.RLock', 'before'),
    'rlocker.Unlock': step('RWMutex.RUnlock', 'after'),
  }),
  // The gate skips the frames of this file, so that `Done` and `Go` have their caller's line.
  ...inFile('sync/waitgroup.go', {
    'WaitGroup.Add': `if $1 < 0 { ${step('WaitGroup.Done', 'both', '$r', 0)} } else { ${step('WaitGroup.Add', 'before', '$r', 0)} }`,
    'WaitGroup.Wait': step('WaitGroup.Wait', 'both', '$r', 0),
  }),
  ...inFile('sync/cond.go', {
    'Cond.Wait': step('Cond.Wait', 'both'),
    'Cond.Signal': step('Cond.Signal', 'both'),
    'Cond.Broadcast': step('Cond.Broadcast', 'both'),
  }),
  ...inFile('sync/once.go', { 'Once.Do': step('Once.Do', 'before') }),
  ...inFile('sync/pool.go', {
    'Pool.Put': step('Pool.Put', 'after'),
    'Pool.Get': step('Pool.Get', 'before'),
  }),
  ...inFile('sync/map.go', OF_MAP),
  ...optional(inFile('sync/hashtriemap.go', OF_MAP)),

  ...inFile('context/context.go', {
    'cancelCtx.cancel': CANCEL,
    'timerCtx.cancel': CANCEL,
    WithTimeout: timer('context.WithTimeout', '$2'),
    WithDeadline: step('context.WithDeadline', 'after', 'nil'),
  }),
  ...inFile('time/sleep.go', {
    NewTimer: timer('time.NewTimer', '$1'),
    After: timer('time.After', '$1'),
    AfterFunc: timer('time.AfterFunc', '$1'),
    'Timer.Stop': step('Timer.Stop', 'before', '$r.C'),
    'Timer.Reset': `${step('Timer.Reset', 'before', '$r.C')}; ${timer('Timer.Reset', '$1', '$r.C')}`,
  }),
  ...inFile('time/tick.go', {
    NewTicker: step('time.NewTicker', 'after', 'nil'),
    'Ticker.Stop': step('Ticker.Stop', 'before', '$r.C'),
    'Ticker.Reset': step('Ticker.Reset', 'before', '$r.C'),
  }),
  ...inFile('time/time.go', { Now: CLOCK, Since: CLOCK, Until: CLOCK }),

  ...inFile('io/pipe.go', {
    'pipe.read': step('PipeReader.Read', 'both', '$r', 24),
    'pipe.closeRead': step('PipeReader.Close', 'both', '$r', 24),
    'pipe.write': step('PipeWriter.Write', 'both', '$r', 24),
    'pipe.closeWrite': step('PipeWriter.Close', 'both', '$r', 24),
  }),
  ...inFile('net/pipe.go', {
    'pipe.read': step('net.Pipe read', 'both', '$r.rdRx', 24),
    'pipe.write': step('net.Pipe write', 'both', '$r.wrTx', 24),
    'pipe.Close': step('net.Pipe close', 'both', '$r.wrTx', 24),
  }),

  ...inFile('net/net.go', {
    'conn.Read': onSocket('Conn.Read', 'both', '$r'),
    'conn.Write': onSocket('Conn.Write', 'both', '$r'),
    'conn.Close': onSocket('Conn.Close', 'both', '$r'),
  }),
  ...inFile('net/udpsock_posix.go', {
    'UDPConn.readFrom': onSocket('UDPConn.ReadFrom', 'both', '&$r.conn'),
    'UDPConn.readFromAddrPort': onSocket('UDPConn.ReadFrom', 'both', '&$r.conn'),
    'UDPConn.writeTo': onSocket('UDPConn.WriteTo', 'both', '&$r.conn'),
    'UDPConn.writeToAddrPort': onSocket('UDPConn.WriteTo', 'both', '&$r.conn'),
  }),
  ...['TCP', 'Unix'].flatMap((name) =>
    inFile(`net/${name.toLowerCase()}sock_posix.go`, {
      [`${name}Listener.accept`]: io('Listener.Accept', 'both', 'socket', '""'),
      [`${name}Listener.close`]: io('Listener.Close', 'before', 'socket', '""'),
    }),
  ),
  ...inFile('net/dial.go', {
    'Dialer.DialContext': io('net.Dial', 'both', 'socket', '$3'),
    'ListenConfig.Listen': io('net.Listen', 'before', 'socket', '$3'),
  }),
  ...inFile('net/sock_posix.go', { socket: 'defer dsdebugSocket(&fd, $7, $8)' }),
  ...inFile('net/http/client.go', {
    'Client.do': `if $1.URL != nil { ${io('Client.Do', 'both', 'request', '$1.Method+" "+$1.URL.Path')} }`,
  }),
  ...inFile('net/http/server.go', {
    'response.write': io('ResponseWriter.Write', 'before', 'socket', '""'),
  }),

  ...inFile('os/file.go', {
    OpenFile: opening('$1'),
    Rename: renaming('$1', '$2'),
    Mkdir: onPath('os.Mkdir', 'before', 'dsdebugChange($1)'),
    'File.Read': onFile('File.Read', 'before'),
    'File.ReadAt': onFile('File.ReadAt', 'before'),
    'File.Write': onFile('File.Write', 'before'),
    'File.WriteAt': onFile('File.WriteAt', 'before'),
  }),
  ...inFile('os/file_posix.go', {
    'File.Close': onFile('File.Close', 'after'),
    'File.Sync': onFile('File.Sync', 'before'),
    'File.Truncate': `${onFile('File.Truncate', 'before')}; ${destroying('truncate', 'dsdebugNameOf($r)')}`,
  }),
  ...inFile('os/file_unix.go', {
    Remove: removing('os.Remove', '$1'),
    Truncate: onPath('os.Truncate', 'before', destroying('truncate', '$1')),
    Link: onPath('os.Link', 'before', 'dsdebugChange($2)'),
    Symlink: onPath('os.Symlink', 'before', 'dsdebugChange($2)'),
  }),
  ...inFile('os/path.go', {
    RemoveAll: removing('os.RemoveAll', '$1'),
  }),
  ...inFile('os/stat.go', { Stat: onPath('os.Stat', 'both'), Lstat: onPath('os.Lstat', 'both') }),
  ...inFile('os/dir.go', { ReadDir: onPath('os.ReadDir', 'both') }),
  ...inFile('os/exec.go', { StartProcess: 'dsdebugStart($2, $3)' }),
  ...optional(
    inFile('os/root.go', {
      'Root.OpenFile': opening(IN_ROOT),
      'Root.Remove': removing('os.Remove', IN_ROOT),
      'Root.RemoveAll': removing('os.RemoveAll', IN_ROOT),
      'Root.Rename': renaming(IN_ROOT, IN_ROOT.replace('$1', '$2')),
    }),
  ),
  {
    file: 'os/tempfile.go',
    name: 'MkdirTemp',
    results: 'made string, _ error',
    code: 'defer func() { runtime.DsdebugAddTemporary(made) }()',
  },

  ...inFile('testing/testing.go', {
    tRunner: 'runtime.DsdebugNote("test", $1.name, "")',
    'T.Parallel': 'defer runtime.DsdebugNote("test", $r.name, "")',
    'common.log': 'dsdebugLog($r, $1)',
    'M.startAlarm': 'defer dsdebugWatch($r)',
    'M.stopAlarm': 'runtime.DsdebugWatch(0, nil); runtime.DsdebugNote("end", "", "")',
  }),
];
