// The lab leaves a file a node, named after it; people number, turn, rename, cut and fetch twice what they hand over. Writes
// copies of recordings in such a form, with the truth and every record unchanged, for misses.mjs to judge.
//   Run after a build: node test/eval/hand-over.mjs WAY OUT [FOLDER...]
import { copyFileSync, mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventsOfText } from '../../dist/logs/read-events.js';
import { labelledIncidents } from './labelled-incidents.mjs';

const SETTINGS =
  '# On connection refused the client retries.\ntimeout = 30\n# No space left on device stops the server.\n';
const NOTES = '# Incident\nWe suspect a network partition or split brain.\nOut of memory was ruled out.\n';

/** The files of one node's log, by its name and text. */
const WAYS = {
  plain: (node, text) => ({ [`${node}.log`]: text }),
  'grep-n': eachLine((line, i) => `${i + 1}:${line}`),
  'cat-n': eachLine((line, i) => `${String(i + 1).padStart(6)}\t${line}`),
  indented: eachLine((line) => `    ${line}`),
  'newest-first': eachLine((_, i, lines) => lines.at(-1 - i)),
  /** As a machine leaves it that loses power. */
  hole: eachLine((line, i, lines) => (i === lines.length >> 1 ? '\0'.repeat(600) + line : line)),
  dashboard: (node, text) => ({ [`logs-from-server-in-${node}.log`]: text }),
  sosreport: (node, text) => ({ [`sosreport-${node}-2026-12-29-abcdefg/var/log/shop/server.log`]: text }),
  hours: (node, text) => ({
    [`2026/12/29/10/${node}.log`]: partOf(text, 0, 0.6),
    [`2026/12/29/11/${node}.log`]: partOf(text, 0.6, 1),
  }),
  'fetched-again': (node, text) => ({ [`${node}.log`]: partOf(text, 0, 0.7), [`${node} (1).log`]: text }),
  overlapping: (node, text) => ({
    [`${node}.log.1`]: partOf(text, 0, 0.7),
    [`${node}.log`]: partOf(text, 0.4, 1),
  }),
  bundle: (node, text) => ({ [`${node}.log`]: text, [`${node}.conf`]: SETTINGS, 'notes.md': NOTES }),
};

function eachLine(change) {
  return (node, text) => ({ [`${node}.log`]: (text.match(/.*\n/g) ?? []).map(change).join('') });
}

/** The records between two shares of a log's lines. */
function partOf(text, from, to) {
  const lines = text.match(/.*\n/g) ?? [];
  const starts = [0, ...eventsOfText(text).events.map(({ line }) => line - 1)];
  const at = (share) => starts.find((start) => start >= share * lines.length) ?? lines.length;
  return lines.slice(at(from), at(to)).join('');
}

const [way, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(WAYS, way) || out === undefined) {
  process.stderr.write(`usage: hand-over.mjs ${Object.keys(WAYS).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) handOver(incident, join(out, incident.name));

/** Left out are long runs, and hosts with several logs. */
function handOver({ logs, files, long }, target) {
  if (long || !files.every((file) => /^[\w.-]+\.log$/.test(file))) return;
  for (const file of files) {
    const { mtime } = statSync(join(logs, file));
    const handed = WAYS[way](file.replace(/\.log$/, ''), readFileSync(join(logs, file), 'utf8'));
    for (const [name, text] of Object.entries(handed)) {
      const path = join(target, 'logs', name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
      utimesSync(path, mtime, mtime);
    }
  }
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}
