import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Folders } from '#experiments/recording/folders';
import { OutputLog } from '#experiments/recording/output-log';
import { programName } from '#formats/files/program-name';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

/** The files for some output that arrives byte by byte, with `T` for each time. */
function save(command: string, text: string): Record<string, string> {
  const out = temporaryFolder();
  const folders = new Folders(out, false, () => {});
  const stream = new OutputLog(folders, programName(command.split(' ')), command.split(' ')).stream();
  for (const byte of Buffer.from(text)) stream.write(Buffer.of(byte));
  stream.end();
  folders.base.finish({});
  const read = (name: string): string => readFileSync(join(out, name), 'utf8').replace(/^\S{29}Z/gm, 'T');
  return Object.fromEntries(readdirSync(out).map((name) => [name, read(name)]));
}

it('gives each line a time, drops colors, and keeps redrawn text', () => {
  expect(save('node src/server.js', '\x1b[31mcafé\x1b[0m\r\n10%\r99%\n  last')).toEqual({
    'server.log': 'T café\nT 10%\nT 99%\nT   last\n',
  });
});

it('keeps empty lines, and adds none for carriage returns', () => {
  expect(save('app', 'a\r\n\r\n\n\rb\rc\r')).toEqual({ 'app.log': 'T a\nT \nT \nT b\nT c\n' });
});

it('saves redrawn text before its line ends, in the log of its container', () => {
  const out = temporaryFolder();
  const folders = new Folders(out, false, () => {});
  new OutputLog(folders, 'app', ['app']).stream().write(Buffer.from('api-1  | disk full\r10%\r20%'));
  folders.base.finish({});
  expect(readFileSync(join(out, 'api-1.log'), 'utf8')).toMatch(/^\S+ disk full\n\S+ 10%\n$/);
});

it('splits the output of Compose by container', () => {
  const text =
    ' Network shop Created\n\x1b[36mdb     | \x1b[0mready\napi-1  |   at a.js\napi-1 exited with code 137\n';
  expect(save('docker compose up', text)).toEqual({
    'compose.log': 'T  Network shop Created\n',
    'db.log': 'T ready\n',
    'api-1.log': 'T   at a.js\nT api-1 exited with code 137\n',
  });
});

it('splits it when a script runs Compose, but leaves tables whole', () => {
  expect(
    save('npm run test:e2e', 'Attaching to db, ../x\ndb  | up\nweb-2  | up\ncart.js  | 80\n../x | up\n'),
  ).toEqual({
    'test-e2e.log': 'T Attaching to db, ../x\nT cart.js  | 80\nT ../x | up\n',
    'db.log': 'T up\n',
    'web-2.log': 'T up\n',
  });
});

it.each([
  ['timeout -k 5 60 node test_x.mjs', 'test_x'],
  ['env CI=1 nice -n 5 python3.12 -B tests/run.py', 'run'],
  ['cd api && bundle exec rspec', 'rspec'],
  ['/usr/bin/time stdbuf -oL ./worker', 'worker'],
  ['flock /tmp/lock node --require ./trace.js api.js', 'api'],
  ['node', 'output'],
])('names %j after the program that it runs', (command, name) => {
  expect(programName(command.split(' '))).toBe(name);
});
