// Logs that begin long after their processes did; they are written for the tests.
import { describeRule } from './describe-rule.ts';
import { every, service } from './write-log.ts';

const starts = (s: number): string =>
  `${s} info "service starting" "version":"1.4"\n${s + 0.5} info "listening" "port":8080`;
const REFUSED = every(1, 30, 55, 'error "cannot reach kv3: connection refused"');
const TIMED_OUT = every(1, 30, 55, 'warn "failed to heartbeat to kv3: read tcp: i/o timeout"');
const works = (from: number, to: number): string => every(0.5, from, to, 'info "key stored"');

const members = (fellows: string[], third: string[]) => ({
  'kv1.log': service('kv1')(...fellows),
  'kv2.log': service('kv2')(...fellows),
  'kv3.log': service('kv3')(...third),
});
const ofThird = { culprits: ['kv3'], startS: 30 };

describeRule('logs that begin amid a life', {
  patterns: ['node-crash', 'process-pause'],
  fires: [
    {
      name: 'the first word of a quiet member is its new start',
      pattern: 'node-crash',
      ...ofThird,
      logs: members([works(0, 90), REFUSED], [starts(55)]),
    },
    {
      name: 'a member is refused while silent, and starts in unknown words',
      pattern: 'node-crash',
      ...ofThird,
      logs: members([works(0, 90), REFUSED], [works(0, 30), '55 info "hello"', works(56, 90)]),
    },
    {
      name: 'the first word of a quiet member is its waking',
      pattern: 'process-pause',
      ...ofThird,
      logs: members([works(0, 90), TIMED_OUT], ['55 warn "write to kv1: broken pipe"']),
    },
  ],
  quiet: [
    {
      name: 'a member comes up after the others',
      healthy: true,
      logs: members([starts(28), REFUSED, works(56, 90)], [starts(55)]),
    },
    {
      name: 'a log begins with a goodbye',
      healthy: true,
      logs: members([works(0, 90), REFUSED], ['29.9 info "received SIGTERM, shutting down"', starts(55)]),
    },
    { name: 'a new member that nobody missed', healthy: true, logs: members([works(0, 90)], [starts(55)]) },
  ],
});

const pings = (id: (n: number) => string): string =>
  every(3, 30, 60, (n) => `warn "ping of ${id(n)}: no route to host"`);

describeRule('members that call each other by ids alone', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'all but one miss the same id',
      pattern: 'network-partition',
      ...ofThird,
      logs: members([works(0, 90), pings(() => 'c2ae6e6813e4c5a9')], [works(0, 90)]),
    },
  ],
  quiet: [
    {
      name: 'the ids are those of requests',
      logs: members([works(0, 90), pings((n) => `c2ae6e6813e4c5a${n}`)], [works(0, 90)]),
    },
  ],
});
