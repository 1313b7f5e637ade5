// Logs as `--since` gives them: of a quiet node they hold nothing from before the trouble. They are written for the tests.
import { describe, expect, it } from 'vitest';
import { describeRule } from './describe-rule.ts';
import { caseOf, diagnoseLogs, type Logs, modelOf, nodeNamed } from './diagnose-logs.ts';
import { every, postgres, redis, service } from './write-log.ts';

const works = (from: number, to: number): string => every(0.5, from, to, 'info "key stored"');
const starts = (s: number): string =>
  `${s} info "service starting" "version":"1.4"\n${s + 0.5} info "listening" "port":8080`;
const logsOf = (lines: Record<string, string[]>): Logs =>
  Object.fromEntries(Object.entries(lines).map(([name, own]) => [`${name}.log`, service(name)(...own)]));
const first = (logs: Logs): string | undefined => {
  const [finding] = diagnoseLogs(logs);
  return finding && `${finding.pattern} ${finding.culprits}`;
};

describe('a log that opens with a start', () => {
  const refused = (to: number): string => every(2, 0, to, 'warn "cannot send to store: connection refused"');
  const BANNER = '50 LOG:  starting PostgreSQL 15.4 on x86_64-pc-linux-gnu';
  const standby = (...said: string[]): Logs => ({
    'db1.log': postgres(31)('30 LOG:  unexpected EOF on standby connection'),
    'db2.log': postgres(57)(BANNER, ...said),
  });

  it('is that of a restart where a running caller was refused for long', () => {
    expect(first(logsOf({ agent: [refused(40)], store: [starts(40)] }))).toBe('node-crash store');
  });
  it('is that of a first start where the caller has just started too', () => {
    expect(first(logsOf({ agent: [starts(0), refused(10)], store: [starts(10)] }))).toBeUndefined();
  });
  it('is that of a first start where the caller was up a moment sooner', () => {
    expect(first(logsOf({ agent: [refused(6)], store: [starts(6)] }))).toBeUndefined();
  });
  it('is that of a crash where it recovers, and a fellow lost somebody before', () => {
    const recovers = '50.1 LOG:  database system was not properly shut down; automatic recovery in progress';
    expect(first(standby(recovers))).toBe('node-crash db2');
  });
  it('is no crash where it has nothing to recover', () => {
    expect(first(standby())).toBeUndefined();
  });
});

describe('a server that ends before its banner', () => {
  const endsWith = (words: string): string[] => {
    const tries = [10, 15, 20].map((s) =>
      postgres(100 + s)(`${s} ${words}\n${s + 0.01} LOG:  database system is shut down`),
    );
    return [...modelOf({ 'db1.log': tries.join('') }).lives.values()].flat().map(({ ending }) => ending);
  };

  it('failed to start where its first word is fatal', () => {
    expect(endsWith('FATAL:  the control file is of no use')).toContain('failed-start');
  });
  it('did not where it says nothing of the kind', () => {
    expect(endsWith('LOG:  nothing to do')).not.toContain('failed-start');
  });
});

describe('an address that no log claims', () => {
  const WATCHES = [
    '30 X # +sdown slave 10.0.0.8:6379 10.0.0.8 6379',
    '55 X # -sdown slave 10.0.0.8:6379 10.0.0.8 6379',
  ];
  const hostsOf = (said: string): string[] => {
    const logs = {
      'owl.log': redis(11)(...WATCHES),
      'jay.log': redis(12)(...WATCHES),
      'plum.log': redis(13)(said),
    };
    return [...nodeNamed(modelOf(logs).input, 'plum').hosts];
  };

  it('is that of the node that wakes as it is back', () => {
    expect(hostsOf('54.9 S # Connection with master lost.')).toEqual(['10.0.0.8']);
  });
  it('is not that of one that wakes at another time', () => {
    expect(hostsOf('70 S # Connection with master lost.')).toEqual([]);
  });
  it('is not that of one that only goes on with its work then', () => {
    expect(hostsOf('54.9 M * DB saved on disk')).toEqual([]);
  });
});

describe('members that say too little to be compared', () => {
  const familiesOf = (lines: Record<string, string[]>): number =>
    new Set(caseOf(logsOf(lines)).nodes.map(({ cluster: family }) => family)).size;
  const little = [works(0, 5)];

  it.each([
    ['db-1.prod.example', 'db-2.prod.example', 1],
    ['shard-a1', 'shard-c2', 1],
    ['db-1.prod.example', 'web-1.prod.example', 2],
    ['db-1.prod.example', 'db-1.test.example', 2],
  ])('%s and %s are of %i families', (one, other, families) => {
    expect(familiesOf({ [one]: little, [other]: little })).toBe(families);
  });
  it('are of one where they vote for each other', () => {
    expect(familiesOf({ birch: ['3 info "granting vote for cedar"'], cedar: little })).toBe(1);
  });
});

const refusedBy = (node: string): string =>
  every(2, 30, 70, `error "cannot reach ${node}: connection refused"`);
const unrouted = (node: string): string => every(2, 30, 70, `error "cannot reach ${node}: no route to host"`);
const CLIENT_LEAVES = '12 warn "read from 10.9.9.9:51234: connection reset by peer"';

describeRule('a cut in logs that hold no start', {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'a member is refused while it seeks votes',
      pattern: 'network-partition',
      culprits: ['kv3'],
      startS: 30,
      logs: logsOf({
        kv1: [works(0, 90), refusedBy('kv3')],
        kv2: [works(0, 90), refusedBy('kv3')],
        kv3: [every(3, 31, 72, 'info "starting a new election"')],
      }),
    },
    {
      name: 'a client that left before does not date it',
      pattern: 'network-partition',
      culprits: ['kv3'],
      startS: 30,
      withinS: 2,
      logs: logsOf({
        kv1: [works(0, 90), unrouted('kv3')],
        kv2: [works(0, 90), unrouted('kv3')],
        kv3: [works(0, 90), CLIENT_LEAVES, unrouted('kv1'), unrouted('kv2')],
      }),
    },
  ],
  quiet: [
    {
      name: 'a member is refused and says nothing meanwhile',
      logs: logsOf({
        kv1: [works(0, 90), refusedBy('kv3')],
        kv2: [works(0, 90), refusedBy('kv3')],
        kv3: [works(0, 30), works(70, 90)],
      }),
    },
    {
      name: 'a client leaves',
      healthy: true,
      logs: logsOf({ kv1: [works(0, 90)], kv3: [works(0, 90), CLIENT_LEAVES] }),
    },
  ],
});

describe('the lines of a cut that only others tell of', () => {
  const ID = 'c2ae6e6813e4c5a9';
  const cutWith = (...third: string[]) => {
    const fellow = [works(0, 90), every(3, 30, 60, `warn "ping of ${ID}: no route to host"`)];
    return diagnoseLogs(logsOf({ kv1: fellow, kv2: fellow, kv3: third }))[0];
  };
  const notesWith = (...third: string[]) => cutWith(...third)?.evidence.map(({ note }) => note);

  it('show that the node ran meanwhile', () => {
    expect(notesWith(every(2, 0, 90, 'info "key stored"'))).toContain('still running');
  });
  it('do not where it wrote nothing', () => {
    expect(notesWith(works(0, 29), works(61, 90))).not.toContain('still running');
  });
  it('come with whose id they give', () => {
    expect(cutWith(works(0, 90))?.summary).toContain(`${ID} is kv3`);
  });
});
