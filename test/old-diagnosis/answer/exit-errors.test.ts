import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { checkpoints, postgresStart } from '../../synthetic/routine-logs.ts';
import { every, log4j, postgres } from '../../synthetic/write-log.ts';

// The logs are synthetic, with the messages of Kafka and PostgreSQL.

const top = mkdtempSync(join(tmpdir(), 'dsdebug-last-errors-'));
afterAll(() => rmSync(top, { recursive: true }));

async function firstFinding(name: string, text: string) {
  const folder = mkdtempSync(join(top, 'case-'));
  writeFileSync(join(folder, name), name.endsWith('.gz') ? gzipSync(text) : text);
  return (await analyzeLogs({ ...REQUEST, paths: [folder] }, { baseFolder: top })).analysis.findings[0];
}

const START = 'LOG:  starting PostgreSQL 15.4 on x86_64-pc-linux-gnu';
const RESTARTS = 'LOG:  terminating any other active server processes';
const REASON = 'FATAL:  the moon is in the wrong phase';
const database = (...blocks: string[]): string =>
  postgres(10)(postgresStart, every(1, 1, 58, 'LOG:  checkpoint complete: wrote # buffers'), ...blocks);
const STOP = `
  58 LOG:  received fast shutdown request
  58.1 FATAL:  terminating walreceiver process due to administrator command
  58.2 LOG:  database system is shut down`;

describe('a process that exits at every start', () => {
  const loop = database(
    STOP,
    every(10, 59, 110, START),
    every(10, 59.1, 110, REASON),
    every(10, 59.2, 110, RESTARTS),
  );

  it.each(['db.log', 'db.log.gz'])(
    'is quoted with its first error, even one that matches no signal, from %s',
    async (name) => {
      const finding = await firstFinding(name, loop);
      expect(finding?.pattern).toBe('crash-loop');
      const [first] = finding?.evidence ?? [];
      expect(first).toMatchObject({ text: expect.stringContaining(REASON), note: 'error before exit' });
      expect(finding?.recommendations?.[0]).toContain(`${name}:${first?.line}`);
    },
  );

  it('is quoted with the cause in its stack trace, at that line', async () => {
    const cause = 'Caused by: java.io.IOException: Found null in currentEpoch';
    const text = log4j(
      every(10, 0, 60, 'INFO Registered kafka:type=kafka.Log4jController MBean'),
      every(10, 1, 60, 'ERROR Fatal error during KafkaServer startup. Prepare to shutdown'),
    ).replaceAll('shutdown\n', `shutdown\njava.lang.RuntimeException: Unable to run\n${cause}\n`);
    const [first] = (await firstFinding('broker.log', text))?.evidence ?? [];
    expect(first).toMatchObject({ text: cause, record: expect.stringContaining('Fatal error during') });
    expect(text.split('\n')[(first?.line ?? 0) - 1]).toBe(cause);
  });
});

describe('errors that did not cause the exit', () => {
  it('are not quoted from the graceful shutdown before a failed start', async () => {
    const denied =
      'postgres: could not access the server configuration file "postgresql.conf": Permission denied';
    const finding = await firstFinding('db.log', database(STOP) + `${denied}\n`.repeat(4));
    expect(finding?.evidence[0]?.text).toBe(denied);
  });

  it('are not quoted from the recovery after a crash', async () => {
    const finding = await firstFinding(
      'db.log',
      postgres(10)(
        postgresStart,
        checkpoints,
        `60 LOG:  server process (PID 57) was terminated by signal 9: Killed
         60.001 ${RESTARTS}
         60.1 FATAL:  the database system is in recovery mode
         60.5 LOG:  database system was interrupted; last known up at 2026-11-20 10:00:57 UTC
         63 LOG:  database system is ready to accept connections`,
      ),
    );
    expect(finding?.pattern).toBe('node-crash');
    expect(finding?.evidence[0]?.text).not.toContain('in recovery mode');
  });
});
