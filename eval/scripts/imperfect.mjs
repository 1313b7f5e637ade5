// Prints how the defects of real log collection change the diagnosis, for docs/accuracy.md.
// Run after a build: node eval/scripts/imperfect.mjs [FOLDER...]   (default: the recordings in the tree)
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { analyzeIncidents } from './analyze.mjs';
import { labelledIncidents } from './labelled-incidents.mjs';
import { scoreRecording, totalsOf } from './score.mjs';

/** A defect, the script that produces it, and that script's mode. */
const DEFECTS = [
  ["The faulty node's log is missing", 'leave-a-log-out.mjs', 'culprit'],
  ["Another member's log is missing", 'leave-a-log-out.mjs', 'member'],
  ['Only lines with error, warn, fail or fatal', 'excerpt.mjs', 'grep'],
  ['Only the last 100 lines of each log', 'excerpt.mjs', 'tail'],
  ['Logs start 12 s before the fault', 'excerpt.mjs', 'since'],
  ['No logs from before the last restart', 'degrade.mjs', 'current'],
  ['Clocks 1 s ahead and behind', 'degrade.mjs', 'drift'],
  ['One clock 7 s ahead', 'degrade.mjs', 'skew'],
  ['3% of records lost', 'degrade.mjs', 'lossy'],
  ["Wrapped in Docker's JSON", 'wrap.mjs', 'docker'],
];

const beside = (path) => fileURLToPath(new URL(path, import.meta.url));
const folders = process.argv.length > 2 ? process.argv.slice(2) : [beside('../recordings')];

async function score(sources) {
  const incidents = labelledIncidents(sources);
  const answers = await analyzeIncidents(incidents);
  return incidents.map((incident, i) => scoreRecording(incident, answers[i]));
}

function printRow(...cells) {
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

const intact = await score(folders);
printRow('Defect', 'Accepted: intact, with the defect', 'False alarms: intact, with the defect');
printRow('---', '---', '---');
for (const [defect, script, mode] of DEFECTS) {
  const out = mkdtempSync(join(tmpdir(), 'dsdebug-imperfect-'));
  try {
    execFileSync(process.execPath, [beside(script), mode, out, ...folders]);
    const rows = await score([out]);
    // A script skips the recordings that it cannot change, so each defect has its own sample.
    const names = new Set(rows.map(({ name }) => name));
    const [before, after] = [intact.filter(({ name }) => names.has(name)), rows].map(totalsOf);
    const compare = (measure) =>
      after[measure].of === 0
        ? ''
        : `${before[measure].count}, ${after[measure].count} of ${after[measure].of}`;
    printRow(defect, compare('accepted'), compare('falseAlarm'));
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}
