// Starts and stops the servers under test.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const NOBODY = 65534;
const START_TIMEOUT_MS = 300_000;
const handedOut = new Set<number>();

/** A port on 127.0.0.1 that nothing listens on. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  if (handedOut.has(port)) return freePort();
  handedOut.add(port);
  return port;
}

/** A new folder for a server's configuration and data. The caller removes it. */
export function serverFolder(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), `dsdebug-${name}-`));
  chmodSync(folder, 0o755);
  return folder;
}

interface ServerOptions {
  program: string;
  args?: string[];
  /** The working directory and HOME. */
  folder: string;
  /** The server gets these and PATH, and none of the user's other variables. */
  env?: Record<string, string>;
  /** If the tests run as root, gives `folder` to the user "nobody" and runs the server as that user. */
  unprivileged?: boolean;
  /** A URL that answers with a success once the server is ready, or a function that then returns true. */
  ready: string | (() => Promise<boolean>);
}

export interface RunningServer {
  pid: number;
  /** Ends the server at once, like a crash. Does nothing if it has ended. */
  kill(): Promise<void>;
}

export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { program, args = [], folder, env, ready } = options;
  const dropsRoot = options.unprivileged === true && process.getuid?.() === 0;
  if (dropsRoot) execFileSync('chown', ['-R', `${NOBODY}:${NOBODY}`, folder]);
  const child = spawn(program, args, {
    cwd: folder,
    env: { PATH: process.env.PATH, HOME: folder, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    ...(dropsRoot && { uid: NOBODY, gid: NOBODY }),
  });
  await once(child, 'spawn');
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output = `${output}${chunk}`.slice(-4000);
    });
  const killNow = () => void child.kill('SIGKILL');
  process.once('exit', killNow);
  const exited = once(child, 'exit').then(() => void process.off('exit', killNow));
  const kill = () => {
    killNow();
    return exited;
  };
  const isReady =
    typeof ready === 'string'
      ? async () => (await fetch(ready, { signal: AbortSignal.timeout(5000) })).ok
      : ready;
  const deadline = Date.now() + START_TIMEOUT_MS;
  while (!(await isReady().catch(() => false))) {
    if (child.exitCode !== null || child.signalCode !== null || Date.now() > deadline) {
      await kill();
      throw new Error(`${program} did not start:\n${output}`);
    }
    await sleep(200);
  }
  return { pid: child.pid as number, kill };
}
