// The lab leaves a file a node, named after it; people number, turn, rename, cut and fetch twice what they hand over. Writes
// copies of recordings in such a form, with the truth and every record unchanged, for misses.mjs to judge.
//   Run after a build: node test/eval/hand-over.mjs WAY OUT [FOLDER...]
import { copyFileSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventsOfText } from '../../dist/logs/read-events.js';
import { labelledIncidents } from './labelled-incidents.mjs';

const SETTINGS =
  '# On connection refused the client retries.\ntimeout = 30\n# No space left on device stops the server.\n';
const NOTES = '# Incident\nWe suspect a network partition or split brain.\nOut of memory was ruled out.\n';

/** As the C library tells them; Go has its own, in lower case. */
const IN_CHINESE = {
  'Connection refused': '拒绝连接',
  'Connection timed out': '连接超时',
  'Connection reset by peer': '连接被对方重设',
  'Broken pipe': '断开的管道',
  'No route to host': '没有到主机的路由',
  'Network is unreachable': '网络不可达',
  'No space left on device': '设备上没有空间',
  'Too many open files': '打开的文件过多',
  'Read-only file system': '只读文件系统',
  'Input/output error': '输入/输出错误',
  'Address already in use': '地址已在使用',
};

/** The files of one node's log, by its name and text; `all.txt` takes those of all nodes. */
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
  doubled: (node, text) => ({
    [`${node}.log`]: recordsOf(text)
      .map((record) => record + record)
      .join(''),
  }),
  /** Their fractions are nought. */
  seconds: eachLine((line) =>
    line.replace(/(?<=\d\d:\d\d:\d\d[.,])\d+/g, (digits) => '0'.repeat(digits.length)),
  ),
  mapped: eachLine((line) =>
    line.replace(/(?<![\d.])10(?:\.\d+){3}(?!\.?\d)(?=(:\d)?)/g, (host, port) =>
      port ? `[::ffff:${host}]` : `::ffff:${host}`,
    ),
  ),
  chinese: eachLine((line) =>
    Object.entries(IN_CHINESE).reduce((text, words) => text.replaceAll(...words), line),
  ),
  tail: (node, text) => ({ 'all.txt': `==> ${node}.log <==\n${text}\n` }),
  grep: (node, text) => ({ 'all.txt': text.replace(/^(?=.*\n)/gm, `${node}.log:`) }),
  bundle: (node, text) => ({ [`${node}.log`]: text, [`${node}.conf`]: SETTINGS, 'notes.md': NOTES }),
};

function eachLine(change) {
  return (node, text) => ({ [`${node}.log`]: (text.match(/.*\n/g) ?? []).map(change).join('') });
}

function recordsOf(text) {
  const lines = text.match(/.*\n/g) ?? [];
  const starts = [...new Set([0, ...eventsOfText(text).events.map(({ line }) => line - 1)])];
  return starts.map((start, i) => lines.slice(start, starts[i + 1]).join(''));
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
  rmSync(join(target, 'logs/all.txt'), { force: true });
  for (const file of files) {
    const { mtime } = statSync(join(logs, file));
    const handed = WAYS[way](file.replace(/\.log$/, ''), readFileSync(join(logs, file), 'utf8'));
    for (const [name, text] of Object.entries(handed)) {
      const path = join(target, 'logs', name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text, { flag: name === 'all.txt' ? 'a' : 'w' });
      utimesSync(path, mtime, mtime);
    }
  }
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}
