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
});
