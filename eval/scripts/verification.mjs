// Scores `before_paths`. Each fault is compared with a healthy run of its system, with itself and with its `-again` twin.
// Usage: node eval/scripts/verification.mjs CASES... [--only TEXT]   A case is a folder with logs/ and truth.json.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { analyzeLogs } from '../../dist/index.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string', default: '' } },
});
const EXPECTED = { healthy: ['gone', 'not seen again'], itself: ['still there'], again: ['still there'] };

function casesIn(folder) {
  return readdirSync(folder).flatMap((name) => {
    const [logs, truthFile] = ['logs', 'truth.json'].map((part) => join(folder, name, part));
    return existsSync(truthFile) && existsSync(logs)
      ? { name, logs, files: readdirSync(logs), ...JSON.parse(readFileSync(truthFile, 'utf8')) }
      : [];
  });
}

const isHealthy = (one) => one.healthy === true || one.name.includes('healthy');

/** Its own healthy twin, or else the healthy run whose name begins alike and whose files are most alike. */
function healthyRun(fault, cases) {
  const [system] = fault.name.split('-');
  const shared = ({ files }) => files.filter((file) => fault.files.includes(file)).length;
  const others =
    system === 'report'
      ? []
      : cases.filter(
          (one) =>
            isHealthy(one) && one.name.startsWith(`${system}-`) && 2 * shared(one) > fault.files.length,
        );
  return (
    cases.find(({ name }) => name === `${fault.name}-healthy`) ??
    others.sort((a, b) => shared(b) - shared(a))[0]
  );
}

for (const folder of positionals) {
  const cases = casesIn(folder);
  const counts = { healthy: {}, itself: {}, again: {} };
  for (const fault of cases) {
    if (
      isHealthy(fault) ||
      fault.invisible ||
      fault.name.endsWith('-again') ||
      !fault.name.includes(values.only)
    )
      continue;
    const later = {
      healthy: healthyRun(fault, cases),
      itself: fault,
      again: cases.find(({ name }) => name === `${fault.name}-again`),
    };
    for (const [kind, run] of Object.entries(later)) {
      if (run === undefined) continue;
      const { verdict, verification } = await analyzeLogs({
        paths: [run.logs],
        before_paths: [fault.logs],
        ...(fault.symptom && { symptom: fault.symptom }),
      });
      counts[kind][verification.outcome] = (counts[kind][verification.outcome] ?? 0) + 1;
      if (!EXPECTED[kind].includes(verification.outcome) || values.only)
        process.stdout.write(`${fault.name}, ${kind}: ${verdict.split(' In this run')[0]}\n`);
    }
  }
  process.stdout.write(`${folder} ${JSON.stringify(counts)}\n`);
}
