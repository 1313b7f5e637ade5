// Writes excerpts of recordings, for misses.mjs to score: lab logs are whole and open with a startup, and real
// ones rarely are. Labels are unchanged. Multi-fault runs, clock faults and faults present from the start are skipped.
// Run after a build: node eval/scripts/excerpt.mjs MODE OUT [FOLDER...]
import { copyFileSync, mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventsOfText } from '../../dist/formats/logs/text-events.js';
import { labelledIncidents } from './labelled-incidents.mjs';

const BASELINE_MS = 12_000;
const SKIPPED_SHARE = 0.3;
const LAST_LINES = 100;

/** Each mode returns the lines to keep of one log. */
const MODES = {
  /** Like `--since`: from 12 s before the fault, or without the first 30% of a healthy run. */
  since: ({ lines, timed }, sinceMs) =>
    timed.length === 0
      ? lines
      : lines.slice((timed.find(({ timeMs }) => timeMs >= sinceMs)?.line ?? Infinity) - 1),
  /** Like `tail -n 100`. */
  tail: ({ lines }) => lines.slice(-LAST_LINES),
  /** Like `grep -iE 'error|warn|fail|fatal'`. */
  grep: ({ lines }) => lines.filter((line) => /error|warn|fail|fatal/i.test(line)),
};

const [mode, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(MODES, mode) || out === undefined) {
  process.stderr.write(`usage: excerpt.mjs ${Object.keys(MODES).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) excerpt(incident, join(out, incident.name));

function excerpt({ logs, files, faults: [fault], long }, target) {
  if (long || fault?.pattern === 'clock-skew') return;
  const all = files.map((file) => readLog(join(logs, file)));
  const firstMs = Math.min(...all.flatMap(({ timed }) => timed[0]?.timeMs ?? []));
  const lastMs = Math.max(...all.flatMap(({ timed }) => timed.at(-1)?.timeMs ?? []));
  const sinceMs = fault ? fault.startMs - BASELINE_MS : firstMs + (lastMs - firstMs) * SKIPPED_SHARE;
  if (!(sinceMs > firstMs)) return;
  for (const [i, file] of files.entries()) {
    const path = join(target, 'logs', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, MODES[mode](all[i], sinceMs).join(''));
    // Timestamps without a year or date take it from the file's modification time.
    utimesSync(path, all[i].mtime, all[i].mtime);
  }
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}

function readLog(path) {
  const [text, { mtime }] = [readFileSync(path, 'utf8'), statSync(path)];
  const { events } = eventsOfText(text, { nowMs: mtime.getTime(), asLines: true });
  return { lines: text.split(/(?<=\n)/), timed: events.filter(({ timeMs }) => timeMs !== undefined), mtime };
}
