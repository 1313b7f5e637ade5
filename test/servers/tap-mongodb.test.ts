// What a tap makes of the drivers for Node.js and Python, talking to a replica set of one MongoDB.
import { execFile } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MongoClient, type MongoClientOptions } from 'mongodb';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { relayTo } from '../experiments/protocols/conversation.ts';
import { fromConda } from './support/install.ts';
import { plantedValues } from './support/planted.ts';
import { freePort, type RunningServer, serverFolder, startServer } from './support/process.ts';

const [password = '', ...planted] = await plantedValues(27_017, 7);
const folder = serverFolder('mongodb');
const program = (name: string): string => join(fromConda('mongodb', 'pymongo'), 'bin', name);
const urlOf = (port: number, user = `ann:${password}@`): string =>
  `mongodb://${user}127.0.0.1:${port}/?directConnection=true`;
let server: RunningServer | undefined;
let serverPort = 0;

interface Row {
  _id: number;
  [field: string]: unknown;
}

beforeAll(async () => {
  serverPort = await freePort();
  const args = ['--dbpath', folder, '--bind_ip', '127.0.0.1', '--port', `${serverPort}`, '--nounixsocket'];
  const first = new MongoClient(urlOf(serverPort, ''), { serverSelectionTimeoutMS: 1_000 });
  const admin = first.db('admin');
  const ready = async (): Promise<boolean> => Boolean(await first.connect());
  server = await startServer({
    program: program('mongod'),
    args: [...args, '--replSet', 'one'],
    folder,
    ready,
  });
  await admin.command({
    replSetInitiate: { _id: 'one', members: [{ _id: 0, host: `127.0.0.1:${serverPort}` }] },
  });
  await vi.waitUntil(async () => (await admin.command({ hello: 1 })).isWritablePrimary, { timeout: 120_000 });
  await admin.command({ createUser: 'ann', pwd: password, roles: ['root'] });
  await first.close();
});

afterAll(async () => {
  await server?.kill();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

async function open(port: number, options?: MongoClientOptions): Promise<MongoClient> {
  const client = await MongoClient.connect(urlOf(port), options);
  onTestFinished(() => client.close());
  return client;
}

/** Runs lines of Python, in which `shop` is a database. */
async function runPython(port: number, options: string, lines: string): Promise<void> {
  const script = join(folder, 'client.py');
  const start = `import pymongo\nclient = pymongo.MongoClient("${urlOf(port)}${options}")\nshop = client.shop`;
  writeFileSync(script, `${start}\n${lines}\nclient.close()\n`);
  await promisify(execFile)(program('python3'), [script]);
}

const withoutChores = (lines: string[]): string[] =>
  lines.filter((line) => !/hello|ismaster|sasl|ping|endSessions/i.test(line));

it('has the commands, cursors and errors of the driver for Node.js worded', async () => {
  const { port, lines } = await relayTo(serverPort);
  const client = await open(port);
  const jobs = client.db('shop').collection<Row>('jobs');
  await jobs.insertMany([{ _id: 1, due: new Date(0) }, { _id: 2 }]);
  await jobs.find({}, { batchSize: 1, limit: 2 }).toArray();
  await jobs.findOneAndUpdate({ _id: 2 }, { $inc: { tries: 1 } });
  await expect(jobs.insertOne({ _id: 1 })).rejects.toThrow('duplicate');
  await expect(jobs.findOne({ $nope: 1 })).rejects.toThrow('$nope');
  await expect(jobs.insertOne({ _id: 3 }, { writeConcern: { w: 'west' as 'majority' } })).rejects.toThrow(
    'west',
  );
  await client.withSession((session) =>
    session.withTransaction(() => jobs.deleteOne({ _id: 2 }, { session })),
  );
  expect(withoutChores(lines())).toEqual([
    '> insert jobs {documents: [{_id: 1, due: 1970-01-01T00:00:00.000Z}, {_id: 2}]} {insert}',
    '< {n: 2} @insert',
    '> find jobs {filter: {}, limit: 2} {find}',
    '< {_id: 1, due: 1970-01-01T00:00:00.000Z} (1 document) @find',
    ...['> getMore jobs {getMore}', '< {_id: 2} (1 document) @getMore'],
    expect.stringMatching(/^> findAndModify jobs \{query: \{_id: 2\}, .*update: \{\$inc: \{tries: 1\}\}/),
    '< {value: {_id: 2}, lastErrorObject: {n: 1, updatedExisting: true}} @findAndModify',
    '> insert jobs {documents: [{_id: 1}]} {insert}',
    expect.stringMatching(/^< ERROR 11000 E11000 duplicate key .* \{n: 0\} \(failed\) @insert$/),
    '> find jobs {filter: {$nope: 1}, limit: 1} {find}',
    expect.stringMatching(/^< ERROR 2 BadValue unknown top level operator.* \(failed\) @find$/),
    '> insert jobs {documents: [{_id: 3}], writeConcern: {w: "west"}} {insert}',
    expect.stringMatching(/^< ERROR 79 UnknownReplWriteConcern .* \(failed\) @insert$/),
    '> delete jobs {deletes: [{q: {_id: 2}, limit: 1}], startTransaction: true} {delete}',
    ...['< {n: 1} @delete', '> commitTransaction {commitTransaction}', '< ok @commitTransaction'],
  ]);
});

it('has monitoring and a change stream await no reply', async () => {
  const { port, lines } = await relayTo(serverPort);
  const [client, other] = [await open(port, { heartbeatFrequencyMS: 500 }), await open(serverPort)];
  const stream = client.db('shop').collection('orders').watch();
  await stream.tryNext();
  await other.db('shop').collection<Row>('orders').insertOne({ _id: 7 });
  await stream.next();
  const heartbeats = () => lines().filter((line) => /^< hello ok \{.*\}$/.test(line)).length;
  await vi.waitUntil(() => heartbeats() >= 2, { timeout: 60_000, interval: 500 });
  await client.close();
  expect(lines()).toEqual(
    expect.arrayContaining([
      ...['> hello', '> getMore orders', '< nextBatch orders (0 documents)'],
      expect.stringMatching(
        /^< nextBatch orders \{operationType: "insert", fullDocument: \{_id: 7\}.*document\)$/,
      ),
    ]),
  );
  expect(lines().join('\n')).not.toMatch(/\(failed\)|\{getMore\}/);
});

it.each(['', '&compressors=zlib'])(
  'has the sequences and quiet writes of PyMongo worded%s',
  async (options) => {
    const { port, lines } = await relayTo(serverPort);
    await runPython(
      port,
      options,
      `shop.stock.drop()
shop.stock.insert_many([{"_id": i, "text": "x" * 30_000} for i in range(4)])
list(shop.stock.find(batch_size=3))
list(shop.stock.find({}, {"text": 0}, batch_size=1, cursor_type=pymongo.CursorType.EXHAUST))
shop.stock.update_one({"_id": 1}, {"$set": {"left": 4711}})
shop.stock.with_options(write_concern=pymongo.WriteConcern(w=0)).delete_one({"_id": 9})
client.bulk_write([pymongo.InsertOne({"_id": 5}, namespace="shop.stock")])`,
    );
    expect(lines()).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^> insert stock \{documents: \[\{_id: 0, text: "xxx.* \{insert\}$/),
        expect.stringMatching(/^< \{_id: 3, text: "x+"\} \(1 document\) @getMore$/),
        expect.stringMatching(/^< .*\{_id: 3\} \(1 document\)/),
        expect.stringMatching(
          /^> update stock \{updates: \[\{q: \{_id: 1\}, u: \{\$set: \{left: 4711\}\}.* \{update\}$/,
        ),
        '< {n: 1, nModified: 1} @update',
        '> delete stock {deletes: [{q: {_id: 9}, limit: 1}], writeConcern: {w: 0}}',
        expect.stringMatching(/^< .*nInserted: 1.* @bulkWrite$/),
      ]),
    );
    expect(lines().join('\n')).not.toMatch(/\(failed\)|\d bytes|OP_/);
  },
);

it('has no planted secret in its lines', async () => {
  const { port, lines } = await relayTo(serverPort);
  const client = await open(port);
  const [a, b, c, d, e, f] = planted;
  const users = client.db('shop').collection<Row>('users');
  const changes = users.watch();
  await changes.tryNext();
  await users.createIndex({ 'login.password': 1 }, { unique: true });
  await users.insertMany([a, b].map((value, i) => ({ _id: i, name: 'ann', login: { password: value } })));
  await expect(users.insertOne({ _id: 5, login: { password: a } })).rejects.toThrow(a);
  await client.withSession((session) =>
    session.withTransaction(() =>
      users.updateOne({ _id: 1 }, { $set: { 'login.password': c } }, { session }),
    ),
  );
  for (let seen = 0; seen < 3; seen++) await changes.next();
  await users.find().toArray();
  await users.distinct('login.password');
  await users.aggregate([{ $project: { plain: '$login.password' } }], { batchSize: 1 }).toArray();
  await client.db('admin').command({ createUser: 'ben', pwd: d, roles: [] });
  await runPython(
    port,
    '&compressors=zlib',
    `shop.settings.insert_one({"name": "api_key", "value": "${e}"})
shop.settings.find_one_and_update({"name": "api_key"}, {"$set": {"value": "${f}"}})
shop.settings.find_one()
shop.refresh_token.insert_one({"value": "${f}"})
shop.refresh_token.find_one()`,
  );
  expect(lines()).toContainEqual(
    expect.stringMatching(/^< \{_id: 0, name: "ann", login: \{password: \[REDACTED\]\}\}/),
  );
  expect(lines()).toContain('> saslContinue [REDACTED] {saslContinue}');
  expect(lines()).toContainEqual(expect.stringMatching(/^> \w+ speculativeAuthenticate \[REDACTED\] /));
  for (const value of [password, ...planted]) expect(lines().join('\n')).not.toContain(value);
});
