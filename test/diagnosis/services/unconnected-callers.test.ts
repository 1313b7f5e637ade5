import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

const [FROM_S, END_S] = [60, 100];
const caller = (failsFromS: number): string =>
  log4j(
    every(0.5, 1, failsFromS, 'INFO score stored'),
    every(1, failsFromS + 3, END_S, 'ERROR httpcore.ConnectTimeout: timed out'),
  );
const serves = (toS: number): string => log4j(every(0.25, 1, toS, 'INFO "GET /works/# HTTP/1.1" 200 14'));
const works = (toS: number): string => log4j(every(0.25, 1, toS, 'INFO page engraved'));

const rootsWith = (others: Logs, secondFromS = FROM_S): string[] =>
  diagnoseLogs({ 'uploads-1.log': caller(FROM_S), 'uploads-2.log': caller(secondFromS), ...others })
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.join()}`);

describe('callers that get no connection and do not say to whom', () => {
  it('miss the only server of requests that is silent from then on', () =>
    expect(rootsWith({ 'rights.log': serves(FROM_S), 'engraver.log': works(FROM_S) })).toEqual([
      'network-partition rights',
    ]));

  it('are advised to try that server first', () => {
    const logs = {
      'uploads-1.log': caller(FROM_S),
      'uploads-2.log': caller(FROM_S),
      'rights.log': serves(FROM_S),
    };
    expect(JSON.stringify(diagnoseLogs(logs)[0])).toContain('test the connection to rights from uploads-1');
  });

  it('miss none that is known where two such are silent', () =>
    expect(rootsWith({ 'rights.log': serves(FROM_S), 'prices.log': serves(FROM_S) })).toEqual([
      'network-partition ',
    ]));

  it('do not miss one that serves on', () =>
    expect(rootsWith({ 'rights.log': serves(END_S) })).toEqual(['network-partition ']));

  it('have the fault themselves where it is one alone', () =>
    expect(rootsWith({ 'rights.log': serves(END_S) }, END_S)).toEqual(['network-partition uploads-1']));
});
