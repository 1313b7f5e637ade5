// Writes copies of recordings with hours of baseline before the fault, for misses.mjs to score. The last ten seconds
// before the fault are repeated with shifted times, fresh ids and advancing counters, so the result is more regular
// than a real day. With --amid the last ten seconds of the fault are repeated instead, and its labeled start moves
// back.
// Usage: node eval/scripts/lengthen.mjs OUT [FOLDER...] [--hours 24] [--only TEXT] [--amid]
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { labelledIncidents } from './labelled-incidents.mjs';
import { joinLines, readTimedLines, shiftTimes } from './timestamps.mjs';

const WINDOW_MS = 10_000;
/** A template that occurs in fewer distinct seconds is not part of the baseline. A counter needs this many values. */
const MIN_OCCURRENCES = 5;
const MIN_FAULT_MS = 24_000;
/** These faults are not steady, so a window of them cannot be repeated. */
const UNSTEADY_PATTERNS = [
  'membership-flapping',
  'crash-loop',
  'leader-election-churn',
  'clock-skew',
  'memory-leak',
];
const HEX_ID = /(?<=(?:trace|span|request)_?id"?[:=]"?)[0-9a-f]{6}/gi;
/** A number with the name before it: `"seq":17`, `offset=17`, `order-17`. */
const NAMED_NUMBER = /\b([a-z]\w{0,30}(?:":|=|-(?:\d{1,6}-)?))(\d{1,9})(?![\w.:])/gi;
const NOT_A_COUNTER = /(?:ms|mb|kb|bytes|sec|pid|port|status|level|term|attempt)\W/i;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    hours: { type: 'string', default: '24' },
    only: { type: 'string', default: '' },
    amid: { type: 'boolean' },
  },
});
const [out, ...folders] = positionals;
const copies = Math.round((Number(values.hours) * 3_600_000) / WINDOW_MS);
if (out === undefined || !(copies > 0)) {
  process.stderr.write('usage: lengthen.mjs OUT [FOLDER...] [--hours 24] [--only TEXT] [--amid]\n');
  process.exit(2);
}
for (const incident of labelledIncidents(folders))
  if (incident.name.includes(values.only) && (!values.amid || isSteadyFault(incident)))
    lengthen(incident, join(out, incident.name));

/** Whether the incident has a single fault that reaches a steady state before its last ten seconds. */
function isSteadyFault({ long, faults: [fault] }) {
  const durationMs = fault?.endMs - fault?.startMs;
  return (
    !long &&
    Number.isFinite(durationMs) &&
    durationMs >= MIN_FAULT_MS &&
    !UNSTEADY_PATTERNS.includes(fault.pattern)
  );
}

function lengthen({ name, logs, files, faults }, target) {
  const all = files.map((file) => readTemplatedLines(join(logs, file)));
  if (all.some((lines) => lines.at(-1)?.timeMs === 0 && /\d\d:\d\d:\d\d|\b\d{10}/.test(joinLines(lines)))) {
    process.stderr.write(`${name} is skipped: its timestamps cannot be shifted\n`);
    return;
  }
  const truth = JSON.parse(readFileSync(join(logs, '../truth.json'), 'utf8'));
  const atMs = values.amid ? faults[0].endMs - 1000 : (faults[0]?.startMs ?? maintenanceStartMs(truth, all));
  const splitMs = Math.floor(atMs / 1000) * 1000 - 1000;
  const isInWindow = ({ timeMs }) => timeMs >= splitMs - WINDOW_MS && timeMs < splitMs;
  const steps = counterSteps(all.flat(), isInWindow);
  for (const [i, lines] of all.entries()) {
    const path = join(target, 'logs', files[i]);
    const split = lines.findIndex(({ timeMs }) => timeMs >= splitMs);
    const before = split < 0 ? lines : lines.slice(0, split);
    const repeated = joinLines(frequentLines(before.filter(isInWindow), lines));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, rewriteCopy(joinLines(before), 0, steps));
    for (let copy = 1; copy <= copies && repeated !== ''; copy++)
      appendFileSync(path, rewriteCopy(repeated, copy, steps));
    appendFileSync(path, rewriteCopy(joinLines(lines.slice(before.length)), copies, steps));
  }
  if (values.amid) truth.start = shiftTimes(truth.start, -copies * WINDOW_MS);
  writeFileSync(join(target, 'truth.json'), JSON.stringify(truth));
}

/** The time of the first planned operation in a healthy run, or shortly before its end if there is none. */
function maintenanceStartMs({ start, timeline }, all) {
  const planned = start ?? timeline?.[timeline.findIndex(({ what }) => what.startsWith('cluster up')) + 1]?.t;
  return planned
    ? Date.parse(planned)
    : Math.max(...all.map((lines) => lines.at(-1)?.timeMs ?? 0)) - 2 * WINDOW_MS;
}

/** The lines of a log, each with its template: the text without words that contain digits. */
function readTemplatedLines(path) {
  return readTimedLines(path).map((line) => ({ ...line, template: line.text.replace(/\w*\d\w*/g, '') }));
}

function frequentLines(repeated, lines) {
  const secondsByTemplate = new Map(repeated.map(({ template }) => [template, new Set()]));
  for (const { template, timeMs } of lines) secondsByTemplate.get(template)?.add(timeMs);
  return repeated.filter(({ template }) => secondsByTemplate.get(template).size >= MIN_OCCURRENCES);
}

/** How much each counter rises or falls during the repeated window. */
function counterSteps(lines, isInWindow) {
  const series = new Map();
  for (const line of lines.toSorted((a, b) => a.timeMs - b.timeMs))
    for (const [, name, digits] of line.text.matchAll(NAMED_NUMBER)) {
      if (!series.has(name)) series.set(name, []);
      series.get(name).push({ value: Number(digits), timeMs: line.timeMs });
    }
  const steps = new Map();
  for (const [name, points] of series) {
    const repeated = points.filter(isInWindow).map(({ value }) => value);
    if (NOT_A_COUNTER.test(name) || new Set(repeated).size < MIN_OCCURRENCES) continue;
    const [min, max] = [Math.min(...repeated), Math.max(...repeated)];
    const latest = points.slice(-MIN_OCCURRENCES * 4).map(({ value }) => value);
    if (latest.some((value) => value > max) && latest.every((value) => value > min))
      steps.set(name, max - min + 1);
    else if (latest.every((value) => value < min)) steps.set(name, min - max - 1);
  }
  return steps;
}

/** Rewrites a text for repetition number `copy`. The last repetition has the recording's times and ids. */
function rewriteCopy(text, copy, steps) {
  const back = copies - copy;
  return shiftTimes(text, -back * WINDOW_MS)
    .replace(HEX_ID, (hex) => (Number.parseInt(hex, 16) ^ back).toString(16).padStart(6, '0'))
    .replace(NAMED_NUMBER, (match, name, digits) => {
      const step = steps.get(name);
      return step === undefined ? match : name + (Number(digits) + step * (step > 0 ? copy : -back));
    });
}
