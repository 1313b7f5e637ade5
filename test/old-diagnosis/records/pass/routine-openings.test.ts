import { describe, expect, it } from 'vitest';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j } from '../../../synthetic/write-log.ts';
import { analyzeFiles } from '../../analyze-files.ts';

const OPENING = ['compacted segment', 'refreshed the routing cache', 'rotated session keys'];
const lines = (messages: string[], second: number): string =>
  messages.map((message, i) => `${second + i / 10} INFO ${message}`).join('\n');
const work = (fromS: number, toS: number): string => every(2, fromS, toS, 'INFO served request');

/** The first node repeats its opening lines after a gap. The peers' times differ, since copies are read once. */
function fleet(peerLog: (fromS: number) => string): Logs {
  const peers = Array.from({ length: 12 }, (_, i) => [`app-${i + 1}.log`, peerLog(2 + i / 100)]);
  const first = log4j(lines(OPENING, 0), work(2, 100), lines(OPENING, 130), work(132, 240));
  return { 'app-0.log': first, ...Object.fromEntries(peers) };
}

const crashes = async (logs: Logs) =>
  (await analyzeFiles(logs)).findings.filter(({ pattern }) => pattern === 'node-crash');

describe('opening lines that return after a gap', () => {
  it('are a restart if the peers open with them too', async () => {
    expect(await crashes(fleet((fromS) => log4j(lines(OPENING, 0), work(fromS, 240))))).toMatchObject([
      { culprits: ['app-0'] },
    ]);
  });

  it('are routine if the peers log them in passing', async () => {
    const others = ['opened journal', 'loaded plugins', 'warmed the pool'];
    const peerLog = (fromS) => log4j(lines(others, 0), work(fromS, 60), lines(OPENING, 61), work(62, 240));
    expect(await crashes(fleet(peerLog))).toEqual([]);
  });
});
