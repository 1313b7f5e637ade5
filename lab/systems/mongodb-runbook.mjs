// MongoDB: the incidents of its own runbook.

import { edited, inSteps, misconfigured } from '../changes.mjs';
import { cutOff } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { plannedOn } from '../operations.mjs';
import { PACKAGES_FOLDER } from '../packages.mjs';
import { incident, runbookOf, startJobs } from '../runbook.mjs';
import { command, system as mongodb, stateOf, stopMember } from './mongodb.mjs';

/** Makes `count` documents on the primary itself, which have `fields`. */
const generate = (lab, into, count, fields) => {
  const pipeline = [
    { $documents: [{ n: { $range: [0, count] } }] },
    { $unwind: '$n' },
    { $set: fields },
    { $merge: into },
  ];
  return command(lab, 'db1', { aggregate: 1, pipeline, cursor: {} }, 'parcels');
};

const BY_NUMBER = { createIndexes: 'labels', indexes: [{ key: { n: 1 }, name: 'n' }] };

/** A job of the office that sends a command to the primary again and again. */
function startQuery(lab, name, query) {
  const script = `const { MongoClient } = require('${PACKAGES_FOLDER}/node_modules/mongodb');
new MongoClient('mongodb://app:parcels@db1/?directConnection=true').db('parcels').command(${JSON.stringify(query)}).then(
  () => process.exit(0), (error) => { console.error(error.message); process.exit(1); })`;
  const path = `/srv/${name}.cjs`;
  writeFile(lab.host('office'), path, script);
  startJobs(lab, 'office', { [name]: `node ${path}` });
}

export const system = runbookOf(mongodb, {
  'fell-off-the-oplog': incident(
    'db3',
    'replication-lag',
    '{culprits} was stopped in order while an import turned the oplog over; started again, it is too stale to follow; it is not mended',
    {
      also: ['state-divergence'],
      seconds: 30,
      leadUp: async (lab, [host]) => {
        await stopMember(lab, host);
        // The oplog is cut only behind a checkpoint.
        for (let i = 0; i < 6; i += 1) {
          generate(lab, 'labels', 400, { image: 'x'.repeat(100_000) });
          for (const name of ['db1', 'db2']) command(lab, name, { fsync: 1 });
          await lab.sleep(1);
        }
        await lab.sleep(5);
      },
      inject: (lab, [host]) => lab.startHost(host),
    },
  ),
  rollback: incident(
    'db1',
    'lost-update',
    'the primary {culprits} is cut off and acknowledges writes with w:1; when the link is back, it rolls them back',
    {
      also: ['network-partition', 'stale-leader'],
      seconds: 18,
      after: 25,
      inject: (lab, [host]) => {
        cutOff().inject(lab, [host]);
        const write = { insert: 'scans', documents: [{ station: 'Lille' }], writeConcern: { w: 1 } };
        for (let i = 0; i < 6; i += 1) command(lab, host.name, write, 'parcels');
      },
      heal: cutOff().heal,
    },
  ),
  'majority-behind': incident(
    ['db2', 'db3'],
    'replication-lag',
    'a backup locks both {culprits} against writes at once: the majority commit point stands still, and writes wait for it',
    {
      also: ['stale-read', 'latency-spike', 'throughput-collapse', 'consensus-timeout'],
      seconds: 32,
      inject: (lab, hosts) => hosts.map((host) => command(lab, host.name, { fsync: 1, lock: true })),
      heal: (lab, hosts) => hosts.map((host) => command(lab, host.name, { fsyncUnlock: 1 })),
    },
  ),
  'healthy-index-build': inSteps(
    '150000 documents made, two indexes built on them, one dropped, the collection validated and compacted',
    (lab, step) =>
      step === 'fill'
        ? generate(lab, 'labels', 150_000, { code: { $rand: {} } })
        : command(lab, 'db1', step, 'parcels'),
    [
      'fill',
      { createIndexes: 'labels', indexes: [{ key: { code: 1 }, name: 'code' }] },
      { createIndexes: 'labels', indexes: [{ key: { n: 1 }, name: 'n', unique: true }] },
      { dropIndexes: 'labels', index: 'code' },
      { validate: 'labels' },
      { compact: 'labels', force: true },
    ],
    { after: 8 },
  ),
  'healthy-initial-sync': plannedOn(
    'db3',
    '{culprits} stopped in order, emptied and filled by an initial sync',
    async (lab, host) => {
      await stopMember(lab, host);
      run(host, ['find', '/srv/db', '-mindepth', '1', '-delete']);
      await lab.startHost(host);
      await lab.sleep(12);
      await lab.until(`${host.name} is a secondary`, () => stateOf(lab, host.name) === 'SECONDARY');
    },
    { seconds: 2, after: 8 },
  ),
  'index-dropped': incident(
    'db1',
    'latency-spike',
    'an index is dropped on {culprits} that a frequent lookup needs: each now scans 500000 documents; later built again',
    {
      culpritsAccepted: ['db1', 'office'],
      before: 2,
      seconds: 22,
      after: 6,
      leadUp: async (lab) => {
        for (let i = 0; i < 2; i += 1) generate(lab, 'labels', 250_000, { code: { $rand: {} } });
        command(lab, 'db1', BY_NUMBER, 'parcels');
        startQuery(lab, 'lookup', { find: 'labels', filter: { n: 4711 } });
        await lab.sleep(14);
      },
      inject: (lab) => command(lab, 'db1', { dropIndexes: 'labels', index: 'n' }, 'parcels'),
      heal: (lab) => command(lab, 'db1', BY_NUMBER, 'parcels'),
    },
  ),
  'sort-exceeds-memory': incident(
    'office',
    'memory-exhaustion',
    'a report on {culprits} sorts 120 MB without an index and may not use the disk: it exceeds the limit of a sort again and again',
    {
      culpritsAccepted: ['office', 'db1'],
      before: 2,
      leadUp: (lab) => {
        generate(lab, 'labels', 1200, { image: 'x'.repeat(100_000) });
        return lab.sleep(14);
      },
      inject: (lab) => startQuery(lab, 'report', { find: 'labels', sort: { n: -1 }, allowDiskUse: false }),
    },
  ),
  'set-name-differs': misconfigured(
    'db3',
    edited('/srv/mongod.conf', 'replSetName: parcels', 'replSetName: rs0'),
    {
      pattern: 'cluster-id-mismatch',
      stop: stopMember,
      before: 8,
      seconds: 22,
      after: 10,
    },
  ),
  'healthy-priority-takeover': inSteps(
    'db2 is given a higher priority and takes over as primary; then db3 is hidden for backups',
    (lab, [name, index, settings]) => {
      const { config } = command(lab, name, { replSetGetConfig: 1 });
      Object.assign(config.members[index], settings);
      return command(lab, name, { replSetReconfig: { ...config, version: config.version + 1 } });
    },
    [
      ['db1', 1, { priority: 2 }],
      ['db2', 2, { priority: 0, hidden: true }],
    ],
    { apartSeconds: 16, before: 12, after: 1 },
  ),
});
