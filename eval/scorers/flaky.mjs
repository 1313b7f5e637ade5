// Scores find_differences on the runs of flaky tests.
//   node flaky.mjs PROJECT_DIR CASES_DIR... [--json] [--only TEXT]
// CASES_DIR/NAME/{failed/RUN/,passed/RUN/,truth.json}. truth: decisive (phrases), needs ("any" or "all" of them).
//   top3   the decisive phrases are in the first three differences
//   quiet  the share of tries in which the passing runs, dealt at random into two groups, give no difference
//   bytes  the mean size of the answer

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { seededRandom } from '#common/random';
import { readArguments, readCases } from './cases.mjs';
import { mean, means, report } from './measures.mjs';
import { startServer } from './server.mjs';

const TRIES = 10;
/** So many of the passing runs are dealt to the first group. */
const DEALT = 6;

const { projectDir, folders, only, json } = readArguments('flaky.mjs PROJECT_DIR CASES_DIR...');
const client = await startServer(projectDir, folders);

/** The seed is fixed, so that every scoring deals the same groups. */
const random = seededRandom(0);

function shuffled(list) {
  return list
    .map((item) => ({ item, place: random() }))
    .toSorted((a, b) => a.place - b.place)
    .map(({ item }) => item);
}

function runsIn(folder) {
  return readdirSync(folder)
    .toSorted()
    .map((run) => join(folder, run));
}

async function compare(paths, baseline_paths) {
  const { data, result, text } = await client.call('find_differences', {
    paths,
    baseline_paths,
    unit: 'folder',
  });
  if (result.isError) throw new Error(`find_differences: ${text}`);
  return { differences: data.differences ?? [], bytes: JSON.stringify(data).length };
}

async function score({ name, folder, truth: { decisive, needs } }) {
  const passed = runsIn(join(folder, 'passed'));
  const { differences, bytes } = await compare(runsIn(join(folder, 'failed')), passed);
  const shown = decisive.filter((phrase) => JSON.stringify(differences.slice(0, 3)).includes(phrase));
  const top3 = shown.length >= (needs === 'all' ? decisive.length : 1);
  let quiet = 0;
  for (let i = 0; i < TRIES; i++) {
    const dealt = shuffled(passed);
    if ((await compare(dealt.slice(0, DEALT), dealt.slice(DEALT))).differences.length === 0) quiet++;
  }
  return { name, ...(decisive.length > 0 && { top3 }), quiet: quiet / TRIES, bytes };
}

const rows = [];
try {
  for (const flakyTest of readCases(folders, only)) rows.push(await score(flakyTest));
} finally {
  await client.stop();
}
const summary = { ...means(rows, ['top3', 'quiet']), bytes: mean(rows, 'bytes', 0) };
report({ summary, rows, lines: rows.map((row) => JSON.stringify(row)), json });
