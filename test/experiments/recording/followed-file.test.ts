import { appendFileSync, copyFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FollowedFile } from '#experiments/recording/followed-file';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

function follow(files: Record<string, string> = { 'app.log': 'old\n', 'app.log.5': 'older\n' }) {
  const path = join(temporaryFolder(files), 'app.log');
  let saved = '';
  const file = new FollowedFile(path, 'app', {
    appendLog(_, lines) {
      saved += lines;
    },
  });
  const poll = (): string => {
    file.poll();
    return saved;
  };
  const close = (): string => {
    poll();
    file.close();
    return saved;
  };
  return { path, poll, close, log: (text: string, suffix = '') => appendFileSync(path + suffix, text) };
}

it('saves whole lines that are appended, and the rest at the end', () => {
  const { log, poll, close } = follow();
  log('a\nb');
  expect(poll()).toBe('a\n');
  log('c\nd');
  expect(close()).toBe('a\nbc\nd\n');
});

it('waits for a file that does not exist yet, or that was deleted', () => {
  const { path, log, poll, close } = follow({});
  expect(poll()).toBe('');
  log('a\n');
  poll();
  rmSync(path);
  poll();
  log('b\n');
  expect(close()).toBe('a\nb\n');
});

it('reads a renamed file until its writer has moved to the new one', () => {
  const { path, log, poll, close } = follow();
  log('a\n');
  renameSync(path, `${path}.1`);
  log('');
  poll();
  log('b\n', '.1');
  log('c\n');
  expect(close()).toBe('a\nb\nc\n');
});

it('finds the files of several rotations between two polls', () => {
  const { path, log, close } = follow();
  for (const [i, text] of ['a\n', 'b\n', 'c\n'].entries()) {
    log(text);
    utimesSync(path, i + 1, i + 1);
    renameSync(path, `${path}.${3 - i}`);
  }
  log('d\n');
  log('other\n', '-error');
  expect(close()).toBe('a\nb\nc\nd\n');
});

it.each([['old\n'], ['']])('takes the last lines of a truncated file from its copy (%j)', (before) => {
  const { path, log, close } = follow({ 'app.log': before });
  log('a\n');
  copyFileSync(path, `${path}.1`);
  writeFileSync(path, 'longer than all that was there\n');
  expect(close()).toBe('a\nlonger than all that was there\n');
});

it('reads a copy that overwrites the one before it', () => {
  const { path, log, poll, close } = follow();
  for (const round of [1, 2, 3]) {
    log(`a${round}\n`);
    copyFileSync(path, `${path}.1`);
    utimesSync(`${path}.1`, round, round);
    writeFileSync(path, `b${round}\n`);
    poll();
  }
  expect(close()).toBe('a1\nb1\na2\nb2\na3\nb3\n');
});

it('says when files may have been rotated out of existence between two polls', () => {
  const { path, log, poll } = follow();
  for (const text of ['a\n', 'b\n', 'c\n']) {
    log(text);
    renameSync(path, `${path}.1`);
  }
  log('d\n');
  expect(poll).toThrow('rotated so fast');
  expect(poll()).toBe('a\nc\nd\n');
});

it('saves nothing twice if it polls between the copy and the truncation', () => {
  const { path, log, poll, close } = follow({ 'app.log': '' });
  log('a\n');
  copyFileSync(path, `${path}.1`);
  poll();
  writeFileSync(path, 'b\n');
  expect(close()).toBe('a\nb\n');
});

it('keeps a line that is longer than one read whole', () => {
  const { log, close } = follow();
  const line = `${'x'.repeat(3_000_000)}\n`;
  log(line);
  expect(close() === line).toBe(true);
});
