// Measures what recall adds to an analysis. Every memory has a fingerprint and quotes a line, and one in a hundred is
// of the analyzed incident. Twenty have a baseline and a hundred have expected lines.
// Usage: npm run bench -- recall [--entries 10000]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { quantile } from './mcp-client.mjs';

const { values } = parseArgs({ options: { entries: { type: 'string', default: '10000' } } });
const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
process.env.DSDEBUG_DB = join(folder, 'memory.db');
const built = (path) => import(new URL(`../../dist/${path}.js`, import.meta.url));
const { createAnalysisStore } = await built('analyses/analysis-store');
const { diagnose } = await built('diagnosis/diagnose');
const { recallMemories, recallNormals } = await built('memory/recall');
const { createMemory } = await built('memory/write');

const logs = fileURLToPath(new URL('../../sessions/etcd-leader-cut-off/logs', import.meta.url));
const { kept } = await diagnose([logs], {}, { baseFolder: folder, analyses: createAnalysisStore() });
const { recognition, asBaseline } = kept;
/** The text, or for most memories one that has only every third of its words. */
const vary = (text, i) => {
  const suffix = (i % 997).toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[digit]);
  return i % 100 === 0 ? text : text.replace(/\w+/g, (word, at) => (at % 3 === 0 ? word : word + suffix));
};
for (let i = 0; i < Number(values.entries); i++) {
  const incident = recognition.incidents[0].map((line) => ({ ...line, template: vary(line.template, i) }));
  const fingerprint = { incident, cause: recognition.causes[0], system: recognition.system };
  await createMemory({
    content: `Cause: ${vary('the leader lost its peers after a firewall change', i)}. Fix: step ${i}.`,
    evidence: [{ file: 'etcd.log', text: vary(recognition.errors[0], i) }],
    ...(i % 100 === 1 && { expected: [vary('apply request took too long', i)] }),
    learned: { fingerprint, ...(i % 500 === 2 && { baseline: asBaseline }) },
  });
}
const times = [];
for (let round = 0; round < 21; round++) {
  const startMs = performance.now();
  await recallNormals();
  const found = await recallMemories({ recognition, phrasings: ['the leader lost its peers'] });
  if (found[0]?.same_system !== true) throw new Error('the incident was not recalled');
  times.push(performance.now() - startMs);
}
process.stdout.write(
  `recall: first ${times[0].toFixed(0)} ms, median ${quantile(times, 0.5).toFixed(0)} ms\n`,
);
rmSync(folder, { recursive: true, force: true });
