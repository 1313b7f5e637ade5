// Puts recorded incidents at the end of hours of calm, as they stand in logs that nobody has cut: the last ten calm seconds
// before each fault are repeated, with times moved back, ids made new and counters counted on. The result is for measuring
// alone: a real day is less even. Writes labelled incidents (see labelled-incidents.mjs) with the truth unchanged.
// With --amid the last ten seconds of each fault are repeated instead, so that it lasts as long as real ones do.
//   node test/eval/lengthen.mjs OUT [FOLDER...] [--hours 24] [--only TEXT] [--amid]
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { labelledIncidents } from './labelled-incidents.mjs';
import { linesOf, moved, textOf } from './written-times.mjs';

const STRETCH_MS = 10_000;
/** A kind of line that a log holds less often is no part of its calm. */
const USUAL = 5;
const SETTLED_MS = 24_000;
/** Ten seconds of these are not what the next ten would be. */
const IN_TURNS = ['membership-flapping', 'crash-loop', 'leader-election-churn', 'clock-skew', 'memory-leak'];
const HEX_ID = /(?<=(?:trace|span|request)_?id"?[:=]"?)[0-9a-f]{6}/gi;
/** A number with the name before it: `"seq":17`, `offset=17`, `order-17`. */
const NAMED_NUMBER = /\b([a-z]\w{0,30}(?:":|=|-(?:\d{1,6}-)?))(\d{1,9})(?![\w.:])/gi;
const NO_COUNTER = /(?:ms|mb|kb|bytes|sec|pid|port|status|level|term|attempt)\W/i;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    hours: { type: 'string', default: '24' },
    only: { type: 'string', default: '' },
    amid: { type: 'boolean' },
  },
});
const [out, ...folders] = positionals;
const copies = Math.round((Number(values.hours) * 3_600_000) / STRETCH_MS);
if (out === undefined || !(copies > 0)) {
  process.stderr.write('usage: lengthen.mjs OUT [FOLDER...] [--hours 24] [--only TEXT] [--amid]\n');
  process.exit(2);
}
for (const incident of labelledIncidents(folders))
  if (incident.name.includes(values.only) && (!values.amid || canLast(incident)))
    lengthen(incident, join(out, incident.name));

/** Whether it has one fault, which settles before its last ten seconds. */
function canLast({ long, faults: [fault] }) {
  const lastedMs = fault?.endMs - fault?.startMs;
  return !long && Number.isFinite(lastedMs) && lastedMs >= SETTLED_MS && !IN_TURNS.includes(fault.pattern);
}

function lengthen({ name, logs, files, faults }, target) {
  const all = files.map((file) => kindsOf(join(logs, file)));
  if (all.some((lines) => lines.at(-1)?.timeMs === 0 && /\d\d:\d\d:\d\d|\b\d{10}/.test(textOf(lines)))) {
    process.stderr.write(`${name} is left out: its times are written in a way that cannot be moved\n`);
    return;
  }
  const truth = JSON.parse(readFileSync(join(logs, '../truth.json'), 'utf8'));
  const atMs = values.amid ? faults[0].endMs - 1000 : (faults[0]?.startMs ?? plannedAt(truth, all));
  const cutMs = Math.floor(atMs / 1000) * 1000 - 1000;
  const isCalm = ({ timeMs }) => timeMs >= cutMs - STRETCH_MS && timeMs < cutMs;
  const steps = counterSteps(all.flat(), isCalm);
  for (const [i, lines] of all.entries()) {
    const path = join(target, 'logs', files[i]);
    const cut = lines.findIndex(({ timeMs }) => timeMs >= cutMs);
    const before = cut < 0 ? lines : lines.slice(0, cut);
    const calm = textOf(usualOf(before.filter(isCalm), lines));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, asCopy(textOf(before), 0, steps));
    for (let copy = 1; copy <= copies && calm !== ''; copy++) appendFileSync(path, asCopy(calm, copy, steps));
    appendFileSync(path, asCopy(textOf(lines.slice(before.length)), copies, steps));
  }
  if (values.amid) truth.start = moved(truth.start, -copies * STRETCH_MS);
  writeFileSync(join(target, 'truth.json'), JSON.stringify(truth));
}

/** When the operator of a healthy run first did something; shortly before its end where nobody did. */
function plannedAt({ start, timeline }, all) {
  const told = start ?? timeline?.[timeline.findIndex(({ what }) => what.startsWith('cluster up')) + 1]?.t;
  return told
    ? Date.parse(told)
    : Math.max(...all.map((lines) => lines.at(-1)?.timeMs ?? 0)) - 2 * STRETCH_MS;
}

/** Each line with what it says but for its numbers. */
function kindsOf(path) {
  return linesOf(path).map((line) => ({ ...line, kind: line.text.replace(/\w*\d\w*/g, '') }));
}

function usualOf(calm, lines) {
  const secondsOf = new Map(calm.map(({ kind }) => [kind, new Set()]));
  for (const { kind, timeMs } of lines) secondsOf.get(kind)?.add(timeMs);
  return calm.filter(({ kind }) => secondsOf.get(kind).size >= USUAL);
}

/** By how much each number that rises or falls with time does so in the calm stretch. */
function counterSteps(lines, isCalm) {
  const series = new Map();
  for (const line of lines.toSorted((a, b) => a.timeMs - b.timeMs))
    for (const [, name, digits] of line.text.matchAll(NAMED_NUMBER)) {
      if (!series.has(name)) series.set(name, []);
      series.get(name).push({ value: Number(digits), timeMs: line.timeMs });
    }
  const steps = new Map();
  for (const [name, points] of series) {
    const calm = points.filter(isCalm).map(({ value }) => value);
    if (NO_COUNTER.test(name) || new Set(calm).size < USUAL) continue;
    const [least, most] = [Math.min(...calm), Math.max(...calm)];
    const latest = points.slice(-USUAL * 4).map(({ value }) => value);
    if (latest.some((value) => value > most) && latest.every((value) => value > least))
      steps.set(name, most - least + 1);
    else if (latest.every((value) => value < least)) steps.set(name, least - most - 1);
  }
  return steps;
}

/** Lines as the `copy`-th stretch has them; the last has the times and ids of the recording. */
function asCopy(text, copy, steps) {
  const back = copies - copy;
  return moved(text, -back * STRETCH_MS)
    .replace(HEX_ID, (hex) => (Number.parseInt(hex, 16) ^ back).toString(16).padStart(6, '0'))
    .replace(NAMED_NUMBER, (whole, name, digits) => {
      const step = steps.get(name);
      return step === undefined ? whole : name + (Number(digits) + step * (step > 0 ? copy : -back));
    });
}
