// Apache Kafka: the incidents of its own runbook.
import { edited, inSteps, misconfigured } from '../changes.mjs';
import { stopGently } from '../faults.mjs';
import { run, signal } from '../network.mjs';
import { incident, runbookOf } from '../runbook.mjs';
import { system as kafka, ordinary, stopBroker, tool } from './kafka.mjs';

const ARCHIVERS = ['archiver1', 'archiver2'];
const QUICK_RETENTION = 'log.retention.check.interval.ms=3000\nlog.segment.delete.delay.ms=3000\n';

const configure = (lab, settings) =>
  tool(lab, 'ConfigCommand', `--alter --entity-type topics --entity-name readings --add-config ${settings}`);

/** A client is stopped in order and started with these settings. */
async function redeploy(lab, name, settings) {
  await stopGently(lab.host(name));
  lab.scenario.clientSettings = settings;
  await lab.startHost(lab.host(name));
  return name;
}

export const system = runbookOf(kafka, {
  'poll-interval-exceeded': incident(
    ARCHIVERS,
    'livelock',
    '{culprits} take 9 s for a batch and may take 6: they are thrown out of the group, cannot commit, and get the batch again',
    {
      also: ['membership-flapping', 'message-duplication', 'throughput-collapse'],
      clientSettings: 'max.poll.interval.ms=6000\n',
      seconds: 40,
      inject: (_lab, hosts) => hosts.map((host) => run(host, ['touch', '/srv/slow'])),
      heal: (_lab, hosts) => hosts.map((host) => run(host, ['rm', '/srv/slow'])),
    },
  ),
  'unclean-election': incident(
    'kafka1',
    'message-loss',
    'kafka2 and kafka3 stopped in order, {culprits} takes readings alone and is killed; the two come back and lead, out of sync; later it returns and truncates',
    {
      also: ['node-crash', 'lost-update'],
      culpritsAccepted: ['kafka1', 'kafka2', 'kafka3'],
      settings: 'unclean.leader.election.enable=true\n',
      seconds: 22,
      after: 22,
      leadUp: async (lab) => {
        configure(lab, 'min.insync.replicas=1');
        for (const name of ['kafka2', 'kafka3']) await stopBroker(lab, lab.host(name));
        await lab.sleep(10);
      },
      inject: async (lab, [host]) => {
        signal(host, 'SIGKILL');
        for (const name of ['kafka2', 'kafka3']) await lab.startHost(lab.host(name));
      },
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
  'offsets-out-of-range': incident(
    ARCHIVERS,
    'message-loss',
    '{culprits} stopped in order for longer than readings are kept; started again, they find their offsets deleted and skip ahead',
    {
      settings: QUICK_RETENTION,
      seconds: 12,
      after: 8,
      leadUp: (lab) => configure(lab, 'retention.ms=8000,segment.ms=4000'),
      inject: async (lab, hosts) => {
        await Promise.all(hosts.map(stopGently));
        await lab.sleep(30);
        await Promise.all(hosts.map(lab.startHost));
      },
    },
  ),
  'too-few-in-sync': incident(
    ordinary,
    'quorum-loss',
    '{culprits} stopped in order while min.insync.replicas is 3 of 3: no reading is taken until it is back',
    {
      after: 20,
      leadUp: (lab) => configure(lab, 'min.insync.replicas=3'),
      inject: (lab, [host]) => stopBroker(lab, host),
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
  'records-too-large': incident(
    'windfarm',
    'message-loss',
    'max.message.bytes of the topic set below the size of the readings of {culprits}, which are refused and dropped; later raised',
    {
      also: ['poison-message'],
      culpritsAccepted: ['windfarm', 'kafka1', 'kafka2', 'kafka3'],
      inject: (lab) => configure(lab, 'max.message.bytes=400'),
      heal: (lab) => configure(lab, 'max.message.bytes=1000000'),
    },
  ),
  'advertised-name-unknown': misconfigured(
    'kafka3',
    edited('/srv/server.properties', '//kafka3:9092', '//kafka3.internal:9092'),
    { pattern: 'dns-failure', also: ['replication-lag'], stop: stopBroker, seconds: 30, after: 20 },
  ),
  'healthy-retention': inSteps(
    'the retention of the readings shortened: segments roll and are deleted all the time, behind the consumers',
    configure,
    ['segment.ms=4000', 'retention.ms=15000'],
    { settings: QUICK_RETENTION, seconds: 20, after: 5 },
  ),
  'instance-id-shared': incident(
    'archiver2',
    'duplicate-node-id',
    '{culprits} is deployed with the group.instance.id of archiver1: each fences the other, and is started again by its supervisor',
    {
      also: ['membership-flapping', 'crash-loop'],
      culpritsAccepted: ARCHIVERS,
      before: 2,
      seconds: 4,
      leadUp: async (lab) => {
        await Promise.all(ARCHIVERS.map((name) => redeploy(lab, name, `group.instance.id=${name}\n`)));
        await lab.sleep(14);
      },
      inject: async (lab) => {
        for (const name of ['archiver2', 'archiver1', 'archiver2', 'archiver1']) {
          await redeploy(lab, name, 'group.instance.id=archiver1\n');
          await lab.sleep(6);
        }
      },
    },
  ),
  'tls-to-plain-port': incident(
    'archiver1',
    'tls-auth-failure',
    '{culprits} is deployed with security.protocol=SSL, and the listeners of the brokers speak plain text; it is not mended',
    {
      also: ['version-skew'],
      notes: 'A protocol setting, not a certificate.',
      before: 8,
      seconds: 20,
      inject: (lab, [host]) => redeploy(lab, host.name, 'security.protocol=SSL\nreconnect.backoff.ms=1000\n'),
    },
  ),
  'partition-folders-deleted': incident(
    'kafka2',
    'disk-failure',
    'a cleaner of temporary files deletes the folders of the readings under {culprits}: at the next segment its only log directory fails, and it ends; later started again',
    {
      also: ['node-crash', 'data-corruption'],
      notes: 'The files are gone; the device itself is sound.',
      before: 6,
      after: 18,
      leadUp: (lab) => configure(lab, 'segment.ms=8000'),
      inject: (_lab, [host]) => run(host, ['sh', '-c', 'rm -r /srv/data/kafka/readings-*']),
      heal: (lab, [host]) => lab.startHost(host),
    },
  ),
  'healthy-static-consumers-rolled': inSteps(
    'the archivers are given a group.instance.id each, and then restarted in turn once more',
    (lab, name) => redeploy(lab, name, `group.instance.id=${name}\n`),
    [...ARCHIVERS, ...ARCHIVERS],
    { apartSeconds: 6, before: 8, after: 6 },
  ),
});
