// Writes one hour of a cluster's logs, the same on every run: node eval/bench/generate-logs.mjs FOLDER MIB
// `app.jsonl` and `mixed.log` have that size and five nodes each. The folders `nodes-N` hold JSON in one file per node,
// and `otlp*` spans and logs. They have the sizes below, but at most MIB. `meta.json` describes them all.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FAILING_SERVICE, writeOtlp } from './generate-otlp.mjs';
import { jsonRecord, textRecord } from './log-formats.mjs';
import { CULPRIT, faultMessage, routineMessages } from './log-messages.mjs';
import { createRandom } from './random.mjs';

const START_MS = Date.UTC(2026, 0, 15, 10);
const SPAN_MS = 3_600_000;
const FAULT_START_MS = START_MS + 42 * 60_000;
const FAULT_MS = 90_000;
/** During the fault, one record in this many reports it. */
const FAULT_EVERY = 10;
const MIB_BY_NODES = { 5: 20, 100: 50, 500: 20 };
const OTLP_MIB = 80;
const FLUSH_CHARS = 1 << 20;

const isFaultAt = (ms) => ms >= FAULT_START_MS && ms < FAULT_START_MS + FAULT_MS;

/** Writes `mib` MiB of records, each to the file that `fileOf` names for its node. Returns the number of lines. */
function writeLogs(mib, nodes, format, fileOf) {
  const random = createRandom(20_260_115);
  const routineMessage = routineMessages(random);
  const pending = new Map();
  const bytes = mib * 2 ** 20;
  let lines = 0;
  for (let written = 0; written < bytes;) {
    const ms = START_MS + Math.floor((written / bytes) * SPAN_MS);
    const isFault = isFaultAt(ms) && random.below(FAULT_EVERY) === 0;
    const node = isFault && random.below(2) === 0 ? CULPRIT : `node-${1 + random.below(nodes)}`;
    const message = isFault ? faultMessage(random, node === CULPRIT) : routineMessage();
    const record = `${format(message, ms, node, random)}\n`;
    written += record.length;
    lines += message.stack ? record.split('\n').length - 1 : 1;
    const file = fileOf(node);
    const text = (pending.get(file) ?? '') + record;
    if (text.length >= FLUSH_CHARS) appendFileSync(file, text);
    pending.set(file, text.length >= FLUSH_CHARS ? '' : text);
  }
  for (const [file, text] of pending) appendFileSync(file, text);
  return lines;
}

const [folder, size] = process.argv.slice(2);
const mib = Number(size);
const dealt = Object.entries(MIB_BY_NODES).map(([nodes, most]) => ({ nodes, mib: Math.min(mib, most) }));
const lines = {};
for (const [name, format] of Object.entries({ 'app.jsonl': jsonRecord, 'mixed.log': textRecord }))
  lines[name] = writeLogs(mib, 5, format, () => join(folder, name));
for (const { nodes, mib: dealtMib } of dealt) {
  const name = `nodes-${nodes}`;
  mkdirSync(join(folder, name));
  lines[name] = writeLogs(dealtMib, nodes, jsonRecord, (node) => join(folder, name, `${node}.log`));
}
const otlpMib = Math.min(mib, OTLP_MIB);
const otlp = {
  mib: otlpMib,
  culprit: FAILING_SERVICE,
  ...writeOtlp(folder, otlpMib * 2 ** 20, { startMs: START_MS, spanMs: SPAN_MS, isFaultAt }),
};
const meta = { lines, dealt, otlp, culprit: CULPRIT, middleMs: START_MS + SPAN_MS / 2 };
writeFileSync(join(folder, 'meta.json'), JSON.stringify(meta));
