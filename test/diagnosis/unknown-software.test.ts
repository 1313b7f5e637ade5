// What holds of software whose own words are not known; written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs, modelOf } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const hive = service('hive');
const starts = (s: number): string => `${s} info "service starting"\n${s + 0.3} info "listening"`;
const works = (from: number, to: number): string => every(2, from, to, 'info "comb flushed" "n":#');
const member = (...lines: string[]): string => hive(starts(0), works(1, 120), ...lines);
const firstOf = (logs: Logs): string | undefined => diagnoseLogs(logs)[0]?.pattern;

describe('a member that stops in the moment in which it loses the others', () => {
  const stopsAfter = (words: string): Logs => ({
    'hive1.log': member('50.4 error "hive3 is not responding"'),
    'hive2.log': member('50.9 error "hive3 is not responding"'),
    'hive3.log': hive(
      starts(0),
      works(1, 50),
      `50 error "hive1: ${words}"\n50.01 info "shutting down server"`,
      starts(80),
    ),
  });

  it('was cut off where it had waited for them in vain', () =>
    expect(firstOf(stopsAfter('connection timed out'))).toBe('network-partition'));
  it('was stopped where it only closed its connections', () =>
    expect(firstOf(stopsAfter('connection lost'))).toBeUndefined());
});

describe('a secret that is refused, once, in unknown words', () => {
  const refuses = (other: string): string => `50 error "${other} sent a bad cookie for the swarm"`;

  it('is wrong where each of two refuses that of the other', () =>
    expect(firstOf({ 'hive1.log': member(refuses('hive2')), 'hive2.log': member(refuses('hive1')) })).toBe(
      'tls-auth-failure',
    ));
  it('says nothing where one alone does', () =>
    expect(firstOf({ 'hive1.log': member(refuses('hive2')), 'hive2.log': member() })).toBeUndefined());
});

describe('two members that lose each other', () => {
  const loses = (other: string): string => every(3, 50, 80, `warn "${other}: connection timed out"`);
  const withThirds = (said: string): Logs => ({
    'hive1.log': hive(starts(0), loses('hive2')),
    'hive2.log': hive(starts(0), loses('hive1')),
    'hive3.log': member(said),
    'hive4.log': member(said),
  });

  it('have one link cut where the others are content', () =>
    expect(firstOf(withThirds(''))).toBe('asymmetric-partition'));
  it('have not where the others hint at the loss of one of them', () =>
    expect(firstOf(withThirds('49 info "waggle of hive2 is overdue"'))).toBe('network-partition'));
});

describe('a silent member that wakes to broken connections', () => {
  const pausesWith = (words: string): number => {
    const missed = member(every(3, 52, 80, `warn "hive3: ${words}"`));
    const silent = hive(starts(0), works(1, 50), '80 warn "hive1: connection reset by peer"', works(81, 120));
    return modelOf({ 'hive1.log': missed, 'hive2.log': missed, 'hive3.log': silent }).pauses.length;
  };

  it('stood still where others waited for it', () => expect(pausesWith('request timed out')).toBe(1));
  it('did not where no route led to it', () => expect(pausesWith('no route to host')).toBe(0));
});
