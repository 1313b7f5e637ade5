// Writes copies of recordings with other host names or addresses, for misses.mjs to score. The lab numbers its hosts
// and assigns IPv4 addresses in the same order, which real clusters rarely do.
// Usage: node eval/scripts/rename.mjs MODE OUT [FOLDER...]
import { mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { labelledIncidents } from './labelled-incidents.mjs';

const ADDRESS = /(?<![\d.])10\.(\d+)\.(\d+)\.(\d+)(?!\d|\.\d)(:\d+)?/g;
const NUMBERED = /^[a-z]+(?:-?\d+|-[a-e])$/;
const WORDS =
  `odin freya thor loki baldur sif tyr idun njord vidar bragi ullr frigg hoder vali magni modi skadi nanna eir
  gefion saga fulla hlin aegir`.split(/\s+/);

/** Each mode rewrites a text, given the numbered names of a recording. */
const MODES = {
  ipv6: (text) =>
    text.replace(ADDRESS, (_, a, b, c, port) =>
      port ? `[fd00:${a}:${b}::${c}]${port}` : `fd00:${a}:${b}::${c}`,
    ),
  scattered: (text) =>
    text.replace(
      ADDRESS,
      (_, a, b, c, port = '') => `10.${a}.${(b * 7 + c * 3) % 11}.${(c * 97 + 31) % 251}${port}`,
    ),
  words: (text, names) =>
    names.reduce(
      (rest, name, i) =>
        rest.replace(new RegExp(`(?<![A-Za-z\\d])${name}(?![A-Za-z\\d])`, 'g'), WORDS[i] ?? name),
      text,
    ),
};

const [mode, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(MODES, mode) || out === undefined) {
  process.stderr.write(`usage: rename.mjs ${Object.keys(MODES).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const { name, logs, files, nodes } of labelledIncidents(folders)) {
  const names = Object.keys(nodes).filter((node) => NUMBERED.test(node));
  for (const file of [...files, '../truth.json']) {
    const [from, to] = [join(logs, file), join(out, name, 'logs', MODES[mode](file, names))];
    mkdirSync(dirname(to), { recursive: true });
    writeFileSync(to, MODES[mode](readFileSync(from, 'utf8'), names));
    // Timestamps without a year take it from the file's modification time.
    const { atime, mtime } = statSync(from);
    utimesSync(to, atime, mtime);
  }
}
