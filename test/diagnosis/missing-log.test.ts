import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, type Logs, modelOf } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every, service } from './write-log.ts';

// The log of the node at fault is the one that is hardest to get. The cases are written for this test.

const roots = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.join()}`);
const both = (...blocks: string[]): Logs => ({
  'kv1.log': app('kv1', ...blocks),
  'kv2.log': app('kv2', ...blocks),
});
const says = (text: string, fromS = 50, toS = 75): string => every(2, fromS, toS, `error "${text}"`);

describe('a member whose log is missing', () => {
  it('is the one at fault where its fellows name it in a sentence', () => {
    expect(roots(both(says("can't connect to server on 'kv3': connection refused")))).toEqual([
      'node-crash kv3',
    ]);
  });

  it('is one node, though it is missed by its name and by its address', () => {
    const byAddress = says('dial tcp 10.0.0.3:2380: i/o timeout');
    const logs = { 'kv1.log': app('kv1', says('peer kv3 is unreachable'), byAddress), 'kv2.log': app('kv2') };
    expect(roots(logs)).toEqual(['network-partition kv3']);
  });

  it('is not the address that is missed at another time', () => {
    const logs = both(
      says('peer kv3 is unreachable', 20, 30),
      says('dial tcp 10.0.0.9:80: i/o timeout', 90, 110),
    );
    expect(modelOf(logs).input.directory.resolve('10.0.0.9')?.name).toBe('10.0.0.9');
  });

  it('has died where its connections are closed for all at one blow', () => {
    const closed = '50 error "lost connection to peer kv3: connection reset by peer"';
    const [first] = diagnoseLogs(both(closed, '50.2 warn "peer kv3 is unreachable"'));
    expect(first).toMatchObject({ pattern: 'node-crash', culprits: ['kv3'] });
    expect(first?.summary).toContain('lost all connections to kv3 at once');
  });

  it('has not, where they then wait for it in vain', () => {
    const closed = '50 error "lost connection to peer kv3: connection reset by peer"';
    expect(roots(both(closed, says('dial tcp kv3:2380: i/o timeout', 52)))).toEqual([
      'network-partition kv3',
    ]);
  });

  it('is not confused with the member that reports it under an id that nobody bears', () => {
    const [reporter, failed] = ['62ceb891e572fab0587058cd', '31f32e4aa58c0e8633533cee'];
    const logs = {
      'kv1.log': app('kv1', `0.1 info "my id is ${reporter}"`),
      'kv2.log': app('kv2', `50 warn "FAIL message received from ${reporter} about ${failed}"`),
    };
    const input = caseOf(logs);
    expect(input.directory.resolve(reporter)?.name).toBe('kv1');
    expect(input.observations.filter(({ tone }) => tone === 'bad').map(({ subjects }) => subjects)).toEqual([
      [],
    ]);
  });
});

describe('the absence of a member whose log is missing', () => {
  const refused = (fromS: number, toS: number): string =>
    says('dial tcp kv3:2380: connection refused', fromS, toS);
  const restarted = (name: string, atS: number, ...blocks: string[]): string =>
    service(name)(
      '0 info "service starting"\n0.3 info "listening"',
      every(1, 1, atS - 1, 'info "request done" "n":#'),
      `${atS} info "received SIGTERM, shutting down"\n${atS + 8} info "service starting"\n${atS + 8.3} info "listening"`,
      every(1, atS + 9, 150, 'info "request done" "n":#'),
      ...blocks,
    );
  const afterTwoRestarts = (toS: number): Logs => ({
    'kv1.log': restarted('kv1', 20, refused(80, toS)),
    'kv2.log': restarted('kv2', 45, refused(80, toS)),
  });
  const firstOf = (logs: Logs) => diagnoseLogs(logs).find(({ culprits }) => culprits.includes('kv3'));

  it('is its turn where its fellows were restarted for as long', () => {
    expect(roots(afterTwoRestarts(90))).toEqual([]);
    expect(firstOf(afterTwoRestarts(90))?.summary).toContain('most likely part of a rolling restart');
  });
  it('is a fault where it takes far longer than theirs', () => {
    expect(firstOf(afterTwoRestarts(130))).toMatchObject({ role: 'root-cause', severity: 'critical' });
  });
  it('is a late start where it is missed from the first tries on', () => {
    expect(firstOf(both(refused(3, 30)))).toMatchObject({ role: 'background' });
  });
  it('is a fault where it never comes', () => {
    expect(roots(both(refused(3, 120)))).toEqual(['node-crash kv3']);
  });
  it('is worth a question where it is brief', () => {
    expect(firstOf(both(refused(50, 54)))).toMatchObject({ role: 'root-cause', severity: 'medium' });
  });
  it('is so too where its log bears no times, and a fault where it is long', () => {
    const withUntimed = (toS: number): Logs => ({
      ...both(refused(50, toS)),
      'kv3.log': 'job done\n'.repeat(20),
    });
    expect(firstOf(withUntimed(54))?.severity).toBe('medium');
    expect(firstOf(withUntimed(90))?.severity).toBe('critical');
  });
  it('ends with its own refusals where another member is away after it', () => {
    const next = says('dial tcp kv4:2380: connection refused', 60, 64);
    expect(firstOf(both(`${refused(50, 54)}\n${next}`))?.end).toContain('10:00:52');
  });
});
