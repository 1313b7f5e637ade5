// Whether two messages with the same key are about the same thing.
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { serialize } from 'bson';
import { describe, expect, it } from 'vitest';
import { neighborsIn, sharesKey } from '#experiments/events/conflicts';
import type { Event } from '#experiments/events/event';
import { type CallFacts, ofFile, sqliteReader } from '#experiments/preloads/calls';
import { PathNames } from '#experiments/preloads/paths';
import { dissect } from '#experiments/protocols/dissect';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { client, server, type Turn } from '../protocols/conversation.ts';
import { littleEndian, login, packet } from '../protocols/mysql-packets.ts';
import { command, pg } from '../protocols/samples.ts';
import { sampleEvent } from './sample-event.ts';

let count = 0;
const eventOf = (facts: Partial<CallFacts>): Event =>
  sampleEvent(++count, { from: 'app', to: 'db', words: '', ...facts });

function areRelated(a: Event, b: Event): boolean {
  expect(neighborsIn([a, b])(a).includes(b)).toBe(sharesKey(a, b));
  expect(neighborsIn([a, b])(b).includes(a)).toBe(sharesKey(a, b));
  return sharesKey(a, b);
}

describe('files', () => {
  function setUp() {
    const home = temporaryFolder({});
    const names = new PathNames(home);
    for (const name of ['one', 'two', 'one/inner']) {
      mkdirSync(join(home, name));
      names.addTemporary(join(home, name));
    }
    symlinkSync(join(home, 'one'), join(home, 'link'), 'junction');
    const at = (...paths: string[]): Event =>
      eventOf(
        ofFile(
          {
            type: 'file',
            call: 1,
            operation: 'writeFile',
            paths: paths.map((path) => join(home, path)),
          },
          names,
        ),
      );
    const inDatabase = (path: string): Event =>
      eventOf(
        sqliteReader(names)({
          type: 'sql',
          call: 1,
          connection: 1,
          database: path.endsWith('.db') ? join(home, path) : path,
          statement: 'DELETE FROM jobs',
        }),
      );
    return { at, inDatabase };
  }

  it('in two temporary folders have one name, and share no key', () => {
    const { at } = setUp();
    const [a, b] = [at('one/result'), at('two/result')];
    expect([a.text, a.meaning.keys]).toEqual([b.text, ['TMP/result']]);
    expect([areRelated(a, b), areRelated(at('one'), b), areRelated(at('.'), b)]).toEqual([
      false,
      false,
      false,
    ]);
  });

  it.each([
    [['one/result'], 'one/result'],
    [['link/result'], 'one/result'],
    [['one'], 'one/inner/result'],
    [['two/a', 'one/b'], 'one/b'],
  ])('share the key of %j and %s', (paths, other) => {
    const { at } = setUp();
    expect(areRelated(at(...paths), at(other))).toBe(true);
  });

  it.each([
    ['one/app.db', 'two/app.db', false],
    ['', '', false],
    [':memory:a', ':memory:b', false],
    [':memory:a', ':memory:a', true],
    ['one/app.db', 'link/app.db', true],
  ])('of SQLite at "%s" and "%s" share a table: %s', (a, b, isShared) => {
    const { inDatabase } = setUp();
    expect(areRelated(inDatabase(a), inDatabase(b))).toBe(isShared);
  });
});

function last(...turns: Turn[]): Event {
  const dissector = dissect();
  return eventOf(turns.flatMap(([side, bytes]) => dissector.read(side, bytes)).at(-1));
}

const redis = (...lines: string[]) => last(...lines.map((line) => client(command(...line.split(' ')))));
function postgres(parameters: string, ...statements: string[]): Event {
  const startup = `\0\x03\0\0${parameters.replaceAll(' ', '\0')}\0\0`;
  return last(
    client(`\0\0\0${String.fromCharCode(4 + startup.length)}${startup}`),
    ...statements.map((text) => client(pg('Q', `${text}\0`))),
  );
}
function mysql(database: string, ...commands: string[]): Event {
  const capabilities = (1 << 3) | (1 << 9) | (1 << 15);
  const greeting = `\x0a9.6.0\0${'\0'.repeat(13)}${littleEndian(capabilities, 2)}${'\0'.repeat(20)}`;
  return last(
    server(packet(0, greeting)),
    client(login(capabilities, `ann\0\x03a\0c${database}\0`)),
    ...commands.map((text) => client(packet(0, text))),
  );
}
function mongodb($db: string): Event {
  const body = Buffer.from(serialize({ delete: 'jobs', $db }));
  return last(client(Buffer.from(Int32Array.of(21 + body.length, 1, 0, 2013, 0).buffer), '\0', body));
}
const DELETE = 'DELETE FROM jobs';

it.each<[string, Event, Event, boolean]>([
  ['Redis', redis('SELECT 1', 'DEL a'), redis('DEL a'), false],
  ['Redis', redis('SELECT 1', 'MULTI', 'DEL a', 'EXEC'), redis('DEL a'), false],
  ['Redis', redis('SELECT 0', 'DEL a'), redis('DEL a'), true],
  ['Redis', redis('SELECT 1', 'PUBLISH a b'), redis('SUBSCRIBE a'), true],
  ['Redis', redis('SELECT 1', 'MOVE a 0'), redis('GET a'), true],
  ['PostgreSQL', postgres('user ann database one', DELETE), postgres('user ann database two', DELETE), false],
  ['PostgreSQL', postgres('user one', 'BEGIN', DELETE, 'COMMIT'), postgres('user two', DELETE), false],
  [
    'PostgreSQL',
    postgres('user ben database one', DELETE),
    postgres('user one', 'DELETE FROM public.jobs'),
    true,
  ],
  ['MySQL', mysql('one', `\x03${DELETE}`), mysql('two', `\x03${DELETE}`), false],
  ['MySQL', mysql('one', '\x02two', `\x03${DELETE}`), mysql('one', `\x03${DELETE}`), false],
  ['MySQL', mysql('one', '\x03USE `two`', `\x03${DELETE}`), mysql('two', `\x03${DELETE}`), true],
  ['MySQL', mysql('one', '\x03DELETE FROM two.jobs'), mysql('two', `\x03${DELETE}`), true],
  ['MongoDB', mongodb('one'), mongodb('two'), false],
  ['MongoDB', mongodb('one'), mongodb('one'), true],
])('tells the databases of %s apart (%#)', (_, a, b, isShared) => {
  expect(a.meaning.keys).toHaveLength(1);
  expect(a.meaning.keys).toEqual(b.meaning.keys);
  expect(areRelated(a, b)).toBe(isShared);
});
