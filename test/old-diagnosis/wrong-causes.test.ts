import { describe, expect, it } from 'vitest';
import { lineCount } from '../../src/old-diagnosis/records/observations/spells.ts';
import { describeSighting } from '../../src/old-diagnosis/records/requests/sighting.ts';
import { buildLogs } from '../synthetic/diagnose-logs.ts';
import { every, log4j } from '../synthetic/write-log.ts';
import { answerFor } from './changes/answer-for.ts';

const work = every(1, 0, 1_200, 'INFO order # stored');
const rootCauses = ({ findings }) =>
  findings.filter(({ role }) => role === 'root-cause').map(({ pattern }) => pattern);

describe('two peers that refuse a node in turn, 300 times each', () => {
  const logs = {
    'api.log': log4j(
      work,
      ...[1, 2].map((n) =>
        every(0.2, 1_100.1, 1_160, `ERROR leader lost: connection refused to 10.0.0.${n}:2380`),
      ),
    ),
  };

  it('each get their own count, as an estimate', () => {
    const { observations } = buildLogs(logs).input;
    for (const host of ['10.0.0.1', '10.0.0.2']) {
      const own = observations.filter(
        ({ signal, text }) => signal === 'connection-refused' && text.includes(host),
      );
      expect(Math.abs(lineCount(own) - 300)).toBeLessThan(30);
      const [{ observer, subjects }] = own;
      const sighting = {
        kind: 'unreached',
        nodes: subjects,
        writers: [observer],
        count: 300,
        observations: own,
      };
      expect(describeSighting(sighting)).toContain('logged about 300 failed connections');
    }
  });

  it('are each a suspect once', async () => {
    const names = (await answerFor(logs)).suspects.flatMap(({ component }) => component.split(', '));
    expect(names.sort()).toEqual(['10.0.0.1:2380', '10.0.0.2:2380']);
  });
});

describe('a wrong cause', () => {
  it('is not read into a corrupt TLS record', async () => {
    const answerTo = (error: string) =>
      answerFor({ 'worker.log': log4j(work, every(2, 600.5, 700, `ERROR query failed: ${error}`)) });
    expect(rootCauses(await answerTo('SSL error: sslv3 alert bad record mac'))).not.toContain(
      'tls-auth-failure',
    );
    expect(rootCauses(await answerTo('SSL error: sslv3 alert certificate expired'))).toContain(
      'tls-auth-failure',
    );
  });

  it('is not a failed handshake between nodes that never name each other', async () => {
    const failing = (stepS: number, peer: string) =>
      every(stepS, 600.1, 700, `ERROR TLS handshake with ${peer} failed: x509: certificate has expired`);
    const { findings } = await answerFor({
      'api.log': log4j(work, failing(2, 'auth-1')),
      'auth-1.log': log4j(every(2, 0, 1_200, 'INFO issued token #')),
      'mail.log': log4j(every(3, 0, 1_200, 'INFO sent letter #'), failing(20, 'smtp-9')),
    });
    expect(findings[0].title).toContain('between auth-1 and api are rejected');
  });

  it('is not a running server that refuses connections, if its log is silent', async () => {
    const titlesWith = async (log: string) =>
      (
        await answerFor(
          {
            'db-1.log': log4j(log),
            'api.log': log4j(work, every(1, 600.5, 700, 'ERROR connection refused to db-1:5432')),
          },
          { detail: 'full' },
        )
      ).findings.map(({ title }) => title);
    const page = 'INFO wrote page #';
    const running = expect.stringContaining('was running but refused');
    expect(await titlesWith(every(1, 0, 1_200, page))).toContainEqual(running);
    expect(await titlesWith(`${every(1, 0, 605, page)}\n${every(1, 700, 1_200, page)}`)).not.toContainEqual(
      running,
    );
  });

  it('is not a pause, if the node logs at its usual pace while calls to it time out', async () => {
    const patternsUntil = async (endS: number) =>
      (
        await answerFor(
          {
            'db-1.log': log4j(every(20, 0, 1_200, 'INFO wrote page #')),
            'api.log': log4j(work, every(2, 608, endS, 'ERROR request to db-1:5432 failed: read timed out')),
          },
          { detail: 'full' },
        )
      ).findings.map(({ pattern }) => pattern);
    expect(await patternsUntil(617)).toContain('process-pause');
    expect(await patternsUntil(720)).not.toContain('process-pause');
  });

  it('is not more load, if only the errors make more lines', async () => {
    const served = (n: number) => `INFO served order ${n} took=${n > 300 ? 3_000 : 20 + (n % 7)}ms`;
    const titleWith = async (line: string) =>
      (await answerFor({ 'api.log': log4j(every(3, 0.5, 1_200, served), every(1, 900.6, 1_200, line)) }))
        .findings[0].title;
    expect(await titleWith('ERROR ledger rejects posting #')).toMatch(/became slow$/);
    expect(await titleWith('INFO accepted posting #')).toContain('under 4 times the normal load');
  });

  it('is not a server that cuts off one client and keeps running', async () => {
    const { suspects, findings } = await answerFor({
      'nats.log': log4j(
        every(5, 0, 1_200, 'INFO delivered batch #'),
        every(
          50,
          600.1,
          1_200,
          'INFO 10.9.7.44:50842 - cid:111 - "v1.13.0:go:wallboard" - Slow Consumer Detected: WriteDeadline of 2s exceeded',
        ),
      ),
      'wallboard.log': log4j(
        work,
        every(50, 601, 1_200, 'WARN disconnected from nats error=EOF'),
        every(50, 604, 1_200, 'INFO reconnected to nats'),
      ),
    });
    expect(suspects?.[0]?.component).toBe('wallboard');
    expect(findings.flatMap(({ culprits }) => culprits)).not.toContain('nats');
  });

  it('is not an error that ended while others go on', async () => {
    const full = every(
      0.2,
      600.2,
      620,
      (n) => `ERROR ${n % 2 ? 'write failed' : 'could not extend the journal'}: No space left on device`,
    );
    const verdictWith = async (toS: number) =>
      (
        await answerFor({
          'db.log': log4j(every(2, 0, 1_200, 'INFO wrote page #'), full),
          'api.log': log4j(work, every(0.1, 601.45, toS, 'ERROR db rejects posting #')),
        })
      ).verdict;
    expect(await verdictWith(620)).toMatch(/root cause/i);
    expect(await verdictWith(1_200)).not.toMatch(/root cause/i);
  });

  it('is not a steady error that hits little of the work', async () => {
    const answer = await answerFor({
      'api.log': log4j(work, every(30, 3.5, 1_200, 'ERROR password authentication failed for user "probe"')),
    });
    expect(answer.steady).toHaveLength(1);
    expect(rootCauses(answer)).toEqual([]);
  });

  it('is not the wait between the steps of a workflow', async () => {
    const flows = Array.from({ length: 200 }, (_, i) => ({
      id: `workflow_id=task-${7_000 + i}`,
      at: 5 * i,
      waitS: i < 100 ? 1 : 60,
    }));
    const { findings } = await answerFor({
      'api.log': log4j(...flows.map(({ id, at }) => `${at} INFO workflow started ${id}`)),
      'worker.log': log4j(
        ...flows.flatMap(({ id, at, waitS }) => [
          `${at + 0.2} INFO activity completed activity=prepare ${id}`,
          `${at + 0.3 + waitS} INFO activity completed activity=run ${id}`,
        ]),
      ),
    });
    expect(findings.map(({ pattern }) => pattern)).not.toContain('message-delay');
  });
});

it('counts an error that is thrown at one place as one, whoever logs it', async () => {
  const trace =
    '\njava.lang.IllegalStateException: no agents\n\tat com.shop.Scheduler.pick(Scheduler.java:248)\n';
  const log = log4j(
    work,
    '600.5 ERROR could not notify the subnet@',
    '603.5 ERROR port creation went wrong@',
  ).replaceAll('@\n', trace);
  const { changes } = await answerFor({ 'api.log': log });
  expect(changes).toMatchObject([{ count: 2, frame: expect.stringContaining('Scheduler.java:248') }]);
});
