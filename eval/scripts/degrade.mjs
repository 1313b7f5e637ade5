// Writes copies of recordings with the defects of real log collection, for misses.mjs to score. Labels are unchanged.
// Multi-fault runs, clock faults and logs whose timestamps cannot be shifted are skipped.
// Run after a build: node eval/scripts/degrade.mjs MODE OUT [FOLDER...]

import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { seededRandom } from '#common/random';
import { analyzeLogs } from '../../dist/index.js';
import { labelledIncidents } from './labelled-incidents.mjs';
import { joinLines, readTimedLines, shiftTimes, ZONE } from './timestamps.mjs';

/**
 * Each mode returns the new text of a log, or one text per pod. `rank` is the log's position, 0 to `last`, counted from
 * a random log.
 */
const MODES = {
  intact: (lines) => joinLines(lines),
  /** One log begins 8 s before the fault. */
  rotated: (lines, { rank, startMs }) =>
    joinLines(lines.filter(({ timeMs }) => rank > 0 || timeMs >= startMs - 8_000)),
  /** The logs are copied one after another, over 12 s. */
  'in-turn': (lines, { rank, last, endMs }) =>
    joinLines(lines.filter(({ timeMs }) => timeMs <= endMs - (12_000 * rank) / Math.max(1, last))),
  /** A log begins at the last restart, as `kubectl logs` returns it without `--previous`. */
  current: (lines, { restartsMs }) => splitAtRestarts(lines, restartsMs).at(-1),
  /** Each restart creates a new pod with its own name and log. */
  pods: (lines, { restartsMs }) => splitAtRestarts(lines, restartsMs),
  /** Clocks are in turn correct, 1 s ahead and 1 s behind. */
  drift: (lines, { rank }) => shiftTimes(joinLines(lines), [0, 1_000, -1_000][rank % 3]),
  /** One clock is 7 s ahead. */
  skew: (lines, { rank }) => shiftTimes(joinLines(lines), rank === 0 ? 7_000 : 0),
  /** One host logs in local time, two hours ahead, unless its timestamps have a zone. */
  zone: (lines, { rank }) =>
    shiftTimes(joinLines(lines), rank === 0 && !ZONE.test(joinLines(lines)) ? 7_200_000 : 0),
  /** Timestamps have no fractional seconds. */
  seconds: (lines) => joinLines(lines).replace(/(?<=\d\d:\d\d:\d\d)[.,]\d+/g, ''),
  /** A shipper sends every record twice. */
  twice: (lines) =>
    joinLines(lines)
      .split(/(?<=\n)(?=\S)/)
      .map((record) => record.repeat(2))
      .join(''),
  /** 3% of the records are lost. */
  lossy: (lines) => {
    let isKept = true;
    const keeps = ({ isTimed }) => {
      if (isTimed) isKept = random() > 0.03;
      return isKept;
    };
    return joinLines(lines.filter(keeps));
  },
};

const CLOCK_MODES = ['drift', 'skew', 'zone'];

const random = seededRandom(7);

const [mode, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(MODES, mode) || out === undefined) {
  process.stderr.write(`usage: degrade.mjs ${Object.keys(MODES).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) await degrade(incident, join(out, incident.name));

async function degrade({ logs, files, faults: [fault], long }, target) {
  const all = files.map((file) => readTimedLines(join(logs, file)));
  if (long || fault?.pattern === 'clock-skew' || all.some((lines) => lines.at(-1)?.timeMs === 0)) return;
  if (mode === 'pods' && !files.every((file) => /^[\w-]+\.log$/.test(file))) return;
  const restarts = ['current', 'pods'].includes(mode) ? await findRestarts(logs) : undefined;
  if (restarts?.size === 0) return;
  const endMs = Math.max(...all.map((lines) => lines.at(-1)?.timeMs ?? 0));
  const first = Math.floor(random() * files.length);
  for (const [i, file] of files.entries()) {
    const rank = CLOCK_MODES.includes(mode) ? machineRank(files, file, first) : (first + i) % files.length;
    const startMs = fault?.startMs ?? endMs - 30_000;
    const context = { rank, last: files.length - 1, startMs, endMs, restartsMs: restarts?.get(file) ?? [] };
    for (const [run, text] of [MODES[mode](all[i], context)].flat().entries()) {
      const path = join(target, 'logs', mode === 'pods' ? podLog(file, run) : file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
  }
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}

/** Logs in the same folder come from one machine and share its clock. */
function machineRank(files, file, first) {
  const machineOf = (path) => path.split('/')[0];
  const machines = [...new Set(files.map(machineOf))];
  return (first + machines.indexOf(machineOf(file))) % machines.length;
}

/** The restart times of each file's process, rounded down to seconds, from an analysis of the intact logs. */
async function findRestarts(logs) {
  const { timeline = [] } = await analyzeLogs({ paths: [logs], max_bytes: 40_000 });
  const restarts = new Map();
  for (const { file, time } of timeline.filter(({ event }) => event.startsWith('started again')))
    restarts.set(file, [...(restarts.get(file) ?? []), Math.floor(Date.parse(time) / 1_000) * 1_000]);
  return restarts;
}

/** The text of each run of a process. */
function splitAtRestarts(lines, restartsMs) {
  return [0, ...restartsMs].map((fromMs, i) =>
    joinLines(lines.filter(({ timeMs }) => timeMs >= fromMs && timeMs < (restartsMs[i] ?? Infinity))),
  );
}

function podLog(file, run) {
  const letters = [...String(run).padStart(3, '0')].map((digit) => 'bcdfghjklm'[digit]).join('');
  return file.replace('.log', `-7f9c8d6b5-x2${letters}.log`);
}
