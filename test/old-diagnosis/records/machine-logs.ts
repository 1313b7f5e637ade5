import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../../src/old-diagnosis/answer/types.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { type Logs, REQUEST } from '../../synthetic/diagnose-logs.ts';
import { atSecond, every, log4j } from '../../synthetic/write-log.ts';

// These lines are written for the tests, modeled on those of Debian's programs.

export async function analyze(logs: Logs): Promise<Analysis> {
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: temporaryFolder(logs) })).analysis;
}

/** The pattern, culprit and start second of each root cause of at least medium severity. */
export async function rootCauses(logs: Logs): Promise<string[]> {
  return (await analyze(logs)).findings
    .filter(({ role, severity }) => role === 'root-cause' && severity !== 'low' && severity !== 'info')
    .map(
      ({ pattern, culprits, start = '' }) =>
        `${pattern} ${culprits} ${Math.round((Date.parse(start) - atSecond(0)) / 1_000)}`,
    );
}

export const starts = (second: number): string =>
  `${second} Starting server version 2.1\n${second + 0.2} listening on port 7000\n${second + 0.3} connected to peer store2`;
export const serves = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'stored parcel #');
/** Puts a header before the text of each line. */
export const as = (head: string, ...blocks: string[]): string =>
  blocks.join('\n').replace(/^([\d.]+) /gm, `$1 ${head} `);

export const AGENT = every(4, 0.1, 140, 'metrics-agent[412]: pushed # series');
export const MACHINE = [
  every(20, 3, 140, 'CRON[#]: (root) CMD (debian-sa1 1 1)'),
  every(9, 2, 140, 'kernel: [UFW BLOCK] IN=eth0 OUT= LEN=# PROTO=TCP'),
  every(31, 7, 140, 'sshd[#]: Connection reset by 203.0.113.9 port 5#'),
].join('\n');
const caller = (error: string): string =>
  log4j(
    every(1, 1, 140, 'INFO shelves counted'),
    error === '' ? '' : every(2, 52, 80, `ERROR store1:7000: ${error}`),
  );
export const callers = (error: string): Logs => ({
  'shop1.log': caller(error),
  'shop2.log': `${caller(error)}\n`,
});
export const PAUSED = [starts(0), serves(1, 50), every(0.01, 80, 80.6, 'stored parcel #'), serves(81, 140)];
export const RUNNING = [starts(0), serves(1, 140)];
