#!/usr/bin/env node
// Adds recordings to those that the tests hold the diagnosis to: test/recordings/SYSTEM.tar.gz. One of the same name is
// replaced. Paths of this machine in stack traces become /opt/...; nothing else of a log is changed.
//   node lab/keep.mjs RECORDING...
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PACKAGES_FOLDER } from './packages.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

const recordings = process.argv.slice(2);
const wrong = recordings.find((folder) => !existsSync(join(folder, 'truth.json')));
if (recordings.length === 0 || wrong !== undefined) {
  process.stderr.write(
    `${wrong ?? 'nothing was given'}: expected folders that run.mjs wrote, each with its truth.json\n`,
  );
  process.exit(2);
}
const systemOf = (folder) => JSON.parse(readFileSync(join(folder, 'truth.json'), 'utf8')).system;
for (const system of new Set(recordings.map(systemOf)))
  keep(
    join(ROOT, 'test/recordings', `${system}.tar.gz`),
    recordings.filter((folder) => systemOf(folder) === system),
  );

function keep(archive, folders) {
  const work = mkdtempSync(join(tmpdir(), 'keep-'));
  try {
    if (existsSync(archive)) execFileSync('tar', ['-xzf', archive, '-C', work]);
    for (const folder of folders) {
      const copy = join(work, basename(folder));
      rmSync(copy, { recursive: true, force: true });
      cpSync(folder, copy, { recursive: true, preserveTimestamps: true });
      rmSync(join(copy, 'extra'), { recursive: true, force: true });
      for (const name of readdirSync(copy, { recursive: true })) removePaths(join(copy, name));
    }
    const plain = ['--sort=name', '--owner=0', '--group=0', '--mode=u=rwX,go=rX'];
    writeFileSync(
      archive,
      execFileSync('tar', ['-cz', ...plain, '-C', work, ...readdirSync(work)], { maxBuffer: 2 ** 26 }),
    );
  } finally {
    rmSync(work, { recursive: true });
  }
}

/** The time of the last change stays: it tells the year of logs that name none. */
function removePaths(path) {
  const stats = statSync(path);
  if (!stats.isFile()) return;
  const text = readFileSync(path, 'latin1')
    .replaceAll(resolve(ROOT), '/opt')
    .replaceAll(PACKAGES_FOLDER, '/opt/lab-packages')
    .replaceAll(join(tmpdir(), 'lab'), '/opt/lab')
    .replaceAll(`${homedir()}/.`, '/opt/.');
  writeFileSync(path, text, 'latin1');
  utimesSync(path, stats.atime, stats.mtime);
}
