// Services that log as Go's standard library does: without a level, and with few words for a start and an end.
import { describe, expect, it } from 'vitest';
import { diagnose } from '../../src/diagnosis/diagnose.ts';
import { condense } from '../../src/diagnosis/ranking/condense.ts';
import { caseOf, type Logs, modelOf } from './diagnose-logs.ts';
import { every, hashicorp as plain } from './write-log.ts';

const starts = (second: number): string =>
  `${second} biller 1.14.2 starting\n${second + 0.02} listening on :8080`;
const works = (fromS: number, toS: number, status = 200): string =>
  every(0.5, fromS, toS, `POST /bills/# ${status} 21 - 3.1 ms`);

function rootsOf(logs: Logs): string[] {
  const input = caseOf(logs);
  return condense(diagnose([input]).ranked, input.nodes)
    .filter(({ causedBy, hypothesis }) => causedBy === undefined && hypothesis.strength >= 0.5)
    .map(({ hypothesis: { pattern, culprits } }) => `${pattern} ${culprits.map(({ name }) => name).join()}`);
}

describe('instances that end at each start', () => {
  const loops = plain(
    '0 biller 1.14.2 starting',
    works(1, 60),
    every(3, 61, 100, 'biller 1.14.2 starting'),
    every(3, 61.001, 100, 'BILL_EVERY: missing unit in duration'),
  );
  const well = plain('0 biller 1.14.2 starting', works(1, 100));

  it('are one fault where none is spared', () => {
    expect(rootsOf({ 'biller-1.log': loops, 'biller-2.log': loops.replaceAll('.001Z', '.002Z') })).toEqual([
      'crash-loop biller-1,biller-2',
    ]);
  });
  it('are each its own where one is', () => {
    const logs = {
      'biller-1.log': loops,
      'biller-2.log': loops.replaceAll('.001Z', '.002Z'),
      'biller-3.log': well,
    };
    expect(rootsOf(logs).sort()).toEqual(['crash-loop biller-1', 'crash-loop biller-2']);
  });
  it('are none where what starts again and again has no version', () => {
    expect(
      rootsOf({ 'biller-1.log': plain(every(3, 0, 100, 'billing run starting')), 'biller-2.log': well }),
    ).toEqual([]);
  });
});

describe('a goodbye in bare words', () => {
  function endingAfter(first: string, last: string): string | undefined {
    const drains = `60 ${first}\n${works(60.1, 61.2)}\n61.2 ${last}`;
    const log = plain(starts(0), works(1, 57), works(59, 60), drains, starts(61.3), works(62, 100));
    return [...modelOf({ 'biller-1.log': log }).lives.values()][0]?.[0]?.ending;
  }

  it('is an orderly end where it comes in two steps', () => {
    expect(endingAfter('shutting down', 'stopped')).toBe('orderly');
  });
  it('is none where one of them is of a part', () => {
    expect(endingAfter('shutting down idle mail poller', 'POST /bills/7 200 21 - 3.1 ms')).toBe('unclean');
  });
});

describe('server errors between two planned restarts', () => {
  const restart = (second: number): string =>
    `${second} received SIGTERM, shutting down\n${starts(second + 1)}`;
  const between = (status: number): Logs => ({
    'biller-1.log': plain(
      starts(0),
      works(1, 60),
      restart(60),
      works(61.5, 88, status),
      restart(88),
      works(90, 150),
    ),
  });

  it('are told', () => expect(rootsOf(between(502))).toEqual(['cascading-failure biller-1']));
  it('are not where there are none', () => expect(rootsOf(between(200))).toEqual([]));
});
