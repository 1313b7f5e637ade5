// Recorded incidents without their beginning: the lab's logs open with a start, and real ones do not. Writes labelled incidents
// (see labelled-incidents.mjs) with the truth unchanged, for misses.mjs to judge. Long runs, wrong clocks and faults that
// begin with the logs are left out.
//   Run after a build: node test/eval/excerpt.mjs WAY OUT [FOLDER...]
import { copyFileSync, mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventsOfText } from '../../dist/logs/read-events.js';
import { labelledIncidents } from './labelled-incidents.mjs';

const CALM_MS = 12_000;
const HEALTHY_SHARE = 0.3;
const LAST_LINES = 100;

/** The lines that are kept of one log. */
const WAYS = {
  /** As `--since` gives them: from 12 s before the fault, or without the first three tenths of a healthy run. */
  since: ({ lines, timed }, sinceMs) =>
    timed.length === 0
      ? lines
      : lines.slice((timed.find(({ timeMs }) => timeMs >= sinceMs)?.line ?? Infinity) - 1),
  /** As `tail -n 100` gives them. */
  tail: ({ lines }) => lines.slice(-LAST_LINES),
};

const [way, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(WAYS, way) || out === undefined) {
  process.stderr.write(`usage: excerpt.mjs ${Object.keys(WAYS).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) excerpt(incident, join(out, incident.name));

function excerpt({ logs, files, faults: [fault], long }, target) {
  if (long || fault?.pattern === 'clock-skew') return;
  const all = files.map((file) => logOf(join(logs, file)));
  const firstMs = Math.min(...all.flatMap(({ timed }) => timed[0]?.timeMs ?? []));
  const lastMs = Math.max(...all.flatMap(({ timed }) => timed.at(-1)?.timeMs ?? []));
  const sinceMs = fault ? fault.startMs - CALM_MS : firstMs + (lastMs - firstMs) * HEALTHY_SHARE;
  if (!(sinceMs > firstMs)) return;
  for (const [i, file] of files.entries()) {
    const path = join(target, 'logs', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, WAYS[way](all[i], sinceMs).join(''));
    // Times without a year or a date are read by that of their file.
    utimesSync(path, all[i].mtime, all[i].mtime);
  }
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}

function logOf(path) {
  const [text, { mtime }] = [readFileSync(path, 'utf8'), statSync(path)];
  const { events } = eventsOfText(text, { nowMs: mtime.getTime(), asLines: true });
  return { lines: text.split(/(?<=\n)/), timed: events.filter(({ timeMs }) => timeMs !== undefined), mtime };
}
