// Recorded incidents as logs are collected outside a lab. Writes labelled incidents (see labelled-incidents.mjs) with the truth
// unchanged, for misses.mjs to judge; those whose times cannot be moved, and long runs, are left out.
//   Run after a build: node test/eval/collect-badly.mjs WAY OUT [FOLDER...]
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { analyzeLogs } from '../../dist/analysis/analyze-logs.js';
import { labelledIncidents } from './labelled-incidents.mjs';
import { linesOf, moved, textOf, ZONE } from './written-times.mjs';

/** The text of one log, or of one for each pod: `turn` counts the logs of an incident from any of them on, up to `last`. */
const WAYS = {
  whole: (lines) => textOf(lines),
  /** One log begins 8 s before the fault. */
  rotated: (lines, { turn, startMs }) =>
    textOf(lines.filter(({ timeMs }) => turn > 0 || timeMs >= startMs - 8_000)),
  /** They are copied one after the other, within 12 s. */
  'in-turn': (lines, { turn, last, endMs }) =>
    textOf(lines.filter(({ timeMs }) => timeMs <= endMs - (12_000 * turn) / Math.max(1, last))),
  /** The log of a process that was started anew begins with that start, as `kubectl logs` gives it without `--previous`. */
  current: (lines, { restartsMs }) => runsOf(lines, restartsMs).at(-1),
  /** Each start is that of a new pod, with a name and a log of its own. */
  pods: (lines, { restartsMs }) => runsOf(lines, restartsMs),
  /** Clocks are right, a second ahead, a second behind. */
  drift: (lines, { turn }) => moved(textOf(lines), [0, 1_000, -1_000][turn % 3]),
  /** One clock is 7 s ahead. */
  skew: (lines, { turn }) => moved(textOf(lines), turn === 0 ? 7_000 : 0),
  /** One host keeps local time, two hours ahead, where its log names no zone. */
  zone: (lines, { turn }) => moved(textOf(lines), turn === 0 && !ZONE.test(textOf(lines)) ? 7_200_000 : 0),
  /** Times are written to the second. */
  seconds: (lines) => textOf(lines).replace(/(?<=\d\d:\d\d:\d\d)[.,]\d+/g, ''),
  /** A shipper sends every record twice. */
  twice: (lines) =>
    textOf(lines)
      .split(/(?<=\n)(?=\S)/)
      .map((record) => record.repeat(2))
      .join(''),
  /** Three records in a hundred are lost. */
  lossy: (lines) => {
    let isKept = true;
    const keeps = ({ isTimed }) => {
      if (isTimed) isKept = random() > 0.03;
      return isKept;
    };
    return textOf(lines.filter(keeps));
  },
};

const OF_CLOCKS = ['drift', 'skew', 'zone'];

let seed = 7;

/** The same numbers at each run (Park and Miller 1988). */
function random() {
  seed = (seed * 16_807) % 2_147_483_647;
  return seed / 2_147_483_647;
}

const [way, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(WAYS, way) || out === undefined) {
  process.stderr.write(`usage: collect-badly.mjs ${Object.keys(WAYS).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) await collect(incident, join(out, incident.name));

async function collect({ logs, files, faults: [fault], long }, target) {
  const all = files.map((file) => linesOf(join(logs, file)));
  if (long || fault?.pattern === 'clock-skew' || all.some((lines) => lines.at(-1)?.timeMs === 0)) return;
  if (way === 'pods' && !files.every((file) => /^[\w-]+\.log$/.test(file))) return;
  const restarts = ['current', 'pods'].includes(way) ? await restartsIn(logs) : undefined;
  if (restarts?.size === 0) return;
  const endMs = Math.max(...all.map((lines) => lines.at(-1)?.timeMs ?? 0));
  const first = Math.floor(random() * files.length);
  for (const [i, file] of files.entries()) {
    const turn = OF_CLOCKS.includes(way) ? turnOfMachine(files, file, first) : (first + i) % files.length;
    const startMs = fault?.startMs ?? endMs - 30_000;
    const known = { turn, last: files.length - 1, startMs, endMs, restartsMs: restarts?.get(file) ?? [] };
    for (const [run, text] of [WAYS[way](all[i], known)].flat().entries()) {
      const path = join(target, 'logs', way === 'pods' ? podLog(file, run) : file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
  }
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}

/** The logs in one folder are of one machine, and have one clock. */
function turnOfMachine(files, file, first) {
  const machineOf = (path) => path.split('/')[0];
  const machines = [...new Set(files.map(machineOf))];
  return (first + machines.indexOf(machineOf(file))) % machines.length;
}

/** File → the seconds in which its process was started again, as the analysis of the whole logs tells. */
async function restartsIn(logs) {
  const request = { paths: [logs], maxFindings: 1, detail: 'concise', maxBytes: 16_384 };
  const { analysis, timelines } = await analyzeLogs(request, { baseFolder: logs });
  const restarted = timelines
    .flatMap(({ incarnations }) => [...incarnations])
    .filter(([, own]) => own.length > 1);
  return new Map(
    restarted.flatMap(([{ name }, own]) => {
      const { files } = analysis.summary.nodes.find(({ node }) => node === name);
      const seconds = own.slice(1).map(({ startMs }) => Math.floor(startMs / 1_000) * 1_000);
      return files.map((file) => [file, seconds]);
    }),
  );
}

/** The text of each run of a process. */
function runsOf(lines, restartsMs) {
  return [0, ...restartsMs].map((fromMs, i) =>
    textOf(lines.filter(({ timeMs }) => timeMs >= fromMs && timeMs < (restartsMs[i] ?? Infinity))),
  );
}

function podLog(file, run) {
  const letters = [...String(run).padStart(3, '0')].map((digit) => 'bcdfghjklm'[digit]).join('');
  return file.replace('.log', `-7f9c8d6b5-x2${letters}.log`);
}
