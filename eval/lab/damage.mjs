// Stored data damaged on one host, as scenarios like those of `faults.mjs`. `what` names the data in words.
// `where(lab, host)` says which bytes: `{ files, at, bytes }`, see `overwrite`. Other options go into the scenario.
import { randomBytes } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import { pidsOn, run } from './network.mjs';
import { terminate } from './operations.mjs';

const startHost = (lab, host) => lab.startHost(host);

/** Bytes rot under a running process; `meet` brings about what reads them. Later the good ones are put back. */
export const rot = (pick, what, { where, meet, mended, ...truth }) => ({
  fault: `bytes of ${what} on {culprits} overwritten while it runs, later put back`,
  pattern: 'data-corruption',
  pick,
  seconds: 28,
  inject: async (lab, [host]) => {
    host.repair = overwrite(host, where(lab, host));
    await meet?.(lab, host);
  },
  heal: async (lab, [host]) => {
    host.repair();
    await mended?.(lab, host);
  },
  ...truth,
});

/** A host is stopped and its data damaged; the fault begins with its next start. Later the good bytes are put back. */
export const rotAtRest = (
  pick,
  what,
  { where, stop = terminate, start = startHost, match = ' ', times = 5, everySeconds = 5, ...truth },
) => ({
  fault: `{culprits} stopped in order, bytes of ${what} overwritten, started (again when it ends); later put back`,
  pattern: 'data-corruption',
  pick,
  seconds: 1,
  leadUp: async (lab, [host]) => {
    lab.say(`planned stop of ${host.name}`);
    await stop(lab, host);
    host.repair = overwrite(host, where(lab, host));
  },
  inject: (lab, [host]) => supervise(lab, host, { start, match, times, everySeconds }),
  heal: async (lab, [host]) => {
    await stop(lab, host);
    host.repair();
    await start(lab, host);
  },
  ...truth,
});

/** Looks several times whether a host's process (`match`) runs, and starts it if not, as a service manager does. */
export async function supervise(
  lab,
  host,
  { start = startHost, match = ' ', times = 5, everySeconds = 5 } = {},
) {
  for (let i = 0; i < times; i += 1) {
    if (pidsOn(host, match).length === 0) {
      lab.say(`start of ${host.name}`);
      await start(lab, host);
    }
    await lab.sleep(everySeconds);
  }
}

/**
 * Writes random `bytes` into each of a host's `files` (a pattern of the shell), which keep their size.
 * `at` is an offset, or a function of the file's size. Returns a function that puts the old bytes back.
 */
function overwrite(host, { files, at = (size) => size / 2, bytes = 16 }) {
  const paths = run(host, ['sh', '-c', `ls -d ${files}`]).trim();
  const repairs = paths.split('\n').map((path) => {
    const fd = openSync(`/proc/${host.holder.pid}/root${path}`, 'r+');
    const offset = typeof at === 'function' ? Math.floor(at(fstatSync(fd).size)) : at;
    const good = Buffer.alloc(bytes);
    const length = readSync(fd, good, 0, bytes, offset);
    if (length === 0) throw new Error(`${path} on ${host.name} ends before byte ${offset}`);
    writeSync(fd, randomBytes(length), 0, length, offset);
    return () => {
      writeSync(fd, good, 0, length, offset);
      closeSync(fd);
    };
  });
  return () => {
    for (const repair of repairs) repair();
  };
}
