import { analyzeLogs } from '../../src/analysis/analyze-logs.ts';
import type { Analysis } from '../../src/analysis/finding.ts';
import { temporaryFolder } from '../logs/files/temporary-folder.ts';
import { type Logs, REQUEST } from '../synthetic/diagnose-logs.ts';
import { atSecond, every, log4j } from '../synthetic/write-log.ts';

// The lines are written for the tests of whole machines, after those of Debian's programs.

export async function analysed(logs: Logs): Promise<Analysis> {
  return (await analyzeLogs({ ...REQUEST, paths: ['.'] }, { baseFolder: temporaryFolder(logs) })).analysis;
}

/** The findings that ask for something to be done: pattern, node and the second at which they begin. */
export async function told(logs: Logs): Promise<string[]> {
  return (await analysed(logs)).findings
    .filter(({ role, severity }) => role === 'root-cause' && severity !== 'low' && severity !== 'info')
    .map(
      ({ pattern, culprits, start = '' }) =>
        `${pattern} ${culprits} ${Math.round((Date.parse(start) - atSecond(0)) / 1_000)}`,
    );
}

export const starts = (second: number): string =>
  `${second} Starting server version 2.1\n${second + 0.2} listening on port 7000\n${second + 0.3} connected to peer store2`;
export const serves = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'stored parcel #');
/** Lines of the server with a head before each text. */
export const as = (head: string, ...blocks: string[]): string =>
  blocks.join('\n').replace(/^([\d.]+) /gm, `$1 ${head} `);

export const AGENT = every(4, 0.1, 140, 'metrics-agent[412]: pushed # series');
export const MACHINE = [
  every(20, 3, 140, 'CRON[#]: (root) CMD (debian-sa1 1 1)'),
  every(9, 2, 140, 'kernel: [UFW BLOCK] IN=eth0 OUT= LEN=# PROTO=TCP'),
  every(31, 7, 140, 'sshd[#]: Connection reset by 203.0.113.9 port 5#'),
].join('\n');
const caller = (complaint: string): string =>
  log4j(
    every(1, 1, 140, 'INFO shelves counted'),
    complaint === '' ? '' : every(2, 52, 80, `ERROR store1:7000: ${complaint}`),
  );
export const callers = (complaint: string): Logs => ({
  'shop1.log': caller(complaint),
  'shop2.log': `${caller(complaint)}\n`,
});
export const PAUSED = [starts(0), serves(1, 50), every(0.01, 80, 80.6, 'stored parcel #'), serves(81, 140)];
export const RUNNING = [starts(0), serves(1, 140)];
