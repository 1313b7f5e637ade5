// What holds of software whose own words are not known; written for the tests.
import { describe, expect, it } from 'vitest';
import { guessedFailedStarts } from '../../src/diagnosis/guesses/guessed-failed-starts.ts';
import { diagnoseLogs, type Logs, modelOf } from './diagnose-logs.ts';
import { every, mongodb, service } from './write-log.ts';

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

describe('a failed initialization in unknown words', () => {
  const guessedOf = (words: string): string[] => {
    const model = modelOf({
      'hive1.log': member(every(4, 51.5, 80, `error "${words}: bootstrap of the comb aborted"`)),
      'hive2.log': member('52 warn "hive1: connection refused"'),
    });
    return [
      ...new Set(guessedFailedStarts(model, model.input.unworded?.() ?? []).map(({ signal }) => signal)),
    ];
  };

  it('is of a call where it names another node', () => expect(guessedOf('send to hive2')).toEqual([]));
  it('is of the process where it names none', () =>
    expect(guessedOf('the queen')).toEqual(['startup-failed']));
});

describe('a process that is missed and then says what its log began with', () => {
  const opening = (s: number, level: string, steps: number): string[] =>
    ['hived version 4.2', 'hived is starting', 'Initializing combs', 'Loading configuration']
      .slice(0, steps)
      .map((words, i) => `${s + i / 10} ${level} "${words}"`);
  const livesOf = (level: string, steps: number): number | undefined => {
    const { lives } = modelOf({
      'hive1.log': hive(
        '0 info "smoke blown"\n0.01 info "lid lifted"\n0.02 info "frames set"',
        ...opening(0.1, level, steps),
        works(1, 50),
        ...opening(80, level, steps),
        works(81, 120),
      ),
      'hive2.log': member(every(3, 52, 80, 'warn "hive1: i/o timeout"')),
    });
    return [...lives].find(([{ name }]) => name === 'hive1')?.[1].length;
  };

  it.each(['info', 'warn'])('is a new one after several steps of a start, at level %s', (level) =>
    expect(livesOf(level, 4)).toBe(2),
  );
  it('is the same where they are errors', () => expect(livesOf('error', 4)).toBe(1));
  it('is the same after one', () => expect(livesOf('info', 1)).toBe(1));
});

describe('a connection that is lost just before a first banner', () => {
  const livesOf = (...before: string[]): number | undefined => {
    const { lives } = modelOf({
      'hive1.log': hive(
        '0 info "keeper started"',
        '10 info "drone runner started"',
        starts(14),
        works(15, 90),
      ),
      'door.log': service('door')(...before, '10 info "hive1: connection reset by peer"', works(15, 90)),
    });
    return [...lives].find(([{ name }]) => name === 'hive1')?.[1].length;
  };

  it('is of the start where the witness opens its log with it', () => expect(livesOf()).toBe(1));
  it('is of a life before where the witness was at work', () => expect(livesOf(works(0, 10))).toBe(2));
});

describe('a failed login whose reason stands deep in its record', () => {
  const fails = (reason: string): Logs => ({
    'db1.log': mongodb(
      every(2, 0, 120, 'I STORAGE "Checkpoint taken"'),
      every(2, 50.5, 90, `I ACCESS "Could not check the cookie" "error":"${reason}"`),
    ),
  });

  it('is not guessed to be a refusal where that reason is known to be harmless', () =>
    expect(firstOf(fails('Authentication session abandoned'))).toBeUndefined());
  it('is where it is not', () => expect(firstOf(fails('it has crumbled'))).toBe('tls-auth-failure'));
});
