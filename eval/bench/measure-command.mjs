// Measures a command from start to exit, on Linux and macOS.
import { spawnSync } from 'node:child_process';

/** How `time` is asked for the peak memory, and what it prints. */
const PEAK =
  process.platform === 'darwin'
    ? { args: ['-l'], pattern: /(\d+) {2}maximum resident set size/, perMib: 2 ** 20 }
    : { args: ['-f', 'peak KiB %M'], pattern: /peak KiB (\d+)/, perMib: 2 ** 10 };
const TIME = ['/usr/bin/time', ...PEAK.args];

/** Many Linux systems lack `time`. */
export const canMeasureMemory = spawnSync(TIME[0], [...PEAK.args, 'true']).status === 0;

/** `times` ends with the user and system time of the shell's children: `0m1.25s 0m0.04s`. */
const SCRIPT = '"$@"; status=$?; times >&2; exit $status';
const CHILD_TIMES = /(\d+)m([\d.]+)s (\d+)m([\d.]+)s\s*$/;

/** Runs a command once. Returns its cost and its output. @throws Error if it exits with another status */
export function measureCommand(command, expectedStatus = 0) {
  const startMs = performance.now();
  const { status, stdout, stderr, error } = spawnSync(
    'sh',
    ['-c', SCRIPT, 'sh', ...(canMeasureMemory ? TIME : []), ...command],
    { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } },
  );
  const wallS = (performance.now() - startMs) / 1000;
  if (status !== expectedStatus) throw new Error(`${command[0]} failed: ${error?.message ?? stderr.trim()}`);
  const [, userMin, userS, systemMin, systemS] = CHILD_TIMES.exec(stderr).map(Number);
  const peak = PEAK.pattern.exec(stderr);
  return {
    cpuS: (userMin + systemMin) * 60 + userS + systemS,
    wallS,
    peakMib: peak === null ? undefined : Number(peak[1]) / PEAK.perMib,
    output: stdout.trim(),
  };
}

/** The version of a program on the PATH, or undefined if there is none. */
export function versionOf(program) {
  const { status, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  return status === 0 ? (/\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? '') : undefined;
}
