// The scores of an online arcade, on MongoDB; it writes no log.
//   node arcade.mjs play              saves rounds with their replays, reads rankings from secondaries, follows changes
//   node arcade.mjs hoard             opens ever more clients, and closes none for 28 s
//   node arcade.mjs report            sorts and groups far too much in memory
//   node arcade.mjs command JSON      runs an administrator's command and prints its answer
// PACKAGES is the folder that has mongodb; MONGODB_URI says where the database is.
import { randomBytes, randomInt } from 'node:crypto';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const { MongoClient } = createRequire(join(process.env.PACKAGES, 'package.json'))('mongodb');
const [role, text] = process.argv.slice(2);
const connect = (appName, options) => new MongoClient(process.env.MONGODB_URI, { appName, ...options });
const ignore = () => {};

async function saveRound(db) {
  const [player, points] = [randomInt(300), randomInt(1000)];
  await db.collection('rounds').insertOne({ player, points, at: new Date(), replay: randomBytes(8000) });
  await db.collection('players').updateOne({ _id: player }, { $inc: { points } }, { upsert: true });
}

async function play() {
  const db = connect('score-api', { w: 'majority', wtimeoutMS: 4000, maxPoolSize: 12 }).db('arcade');
  const players = connect('ranking', { readPreference: 'nearest' }).db('arcade').collection('players');
  await saveRound(db);
  players.watch().on('change', ignore).on('error', ignore);
  for (let i = 0; i < 1500; i += 1) {
    saveRound(db).catch(ignore);
    if (i % 3 === 0) players.find().sort({ points: -1 }).limit(10).toArray().catch(ignore);
    await sleep(150 + randomInt(200));
  }
}

async function hoard() {
  const end = Date.now() + 28_000;
  for (let i = 0; Date.now() < end; i += 1) {
    if (i < 70) connect('badge-worker').db('arcade').collection('players').findOne().catch(ignore);
    await sleep(200);
  }
}

async function report() {
  const rounds = connect('season-report').db('arcade').collection('rounds');
  const stages = [
    { $set: { copy: { $range: [0, 40] } } },
    { $unwind: '$copy' },
    {
      $group: { _id: '$player', replays: { $push: { $concat: [{ $toString: '$copy' }, 'x'.repeat(9000)] } } },
    },
  ];
  await Promise.allSettled([1, 2, 3, 4].map(() => rounds.aggregate(stages).toArray()));
}

async function command() {
  const admin = connect('ops', { serverSelectionTimeoutMS: 3000 }).db('admin');
  process.stdout.write(JSON.stringify(await admin.command(JSON.parse(text))));
}

await { play, hoard, report, command }[role]();
process.exit(0);
