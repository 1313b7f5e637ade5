import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const stopped = { name: 'api', command: 'api', ended_at: timeAt(64), exit_status: 1, stopped: true };

function manifestOf(fields: object = {}): string {
  return JSON.stringify({
    format: 1,
    command: ['pytest'],
    command_log: 'pytest.log',
    started_at: timeAt(0),
    command_started_at: timeAt(1),
    command_ended_at: timeAt(60),
    ended_at: timeAt(65),
    exit_status: 0,
    services: [stopped],
    complete: true,
    ...fields,
  });
}

/** A service that fails from second 61 on. */
const API = logOf(65, (second) =>
  second <= 60
    ? `INFO order ${second} stored`
    : [
        'ERROR connection to db lost: connection refused',
        second === 64 && 'FATAL panic: send on closed channel',
      ],
);
const diagnose = (fields?: object, api = API) =>
  diagnoseFiles({ 'api.log': api, 'dsdebug-recording.json': manifestOf(fields) });

describe('the analysis of a recording', () => {
  it('takes what follows the command for teardown, and states how each process ended', async () => {
    const { verdict, page, suspects } = await diagnose();
    expect([verdict, suspects]).toEqual([
      expect.stringMatching(/^No incident.* after a logged stop/),
      undefined,
    ]);
    expect(page).toContain(
      'the command (pytest.log) exited with status 0 at 08:01:00; api exited with status 1 when stopped by the recorder',
    );
  });

  it('takes the same lines for an incident while the command runs', async () => {
    expect((await diagnose({ command_ended_at: timeAt(65) })).verdict).not.toMatch(/^No /);
  });

  it('begins the teardown at Ctrl-C', async () => {
    const { verdict } = await diagnose({ command_ended_at: timeAt(65), interrupted_at: timeAt(60) });
    expect(verdict).toMatch(/^No incident/);
  });

  it('excuses nothing of a service that ended by itself', async () => {
    const { page, suspects, findings } = await diagnose({ services: [{ ...stopped, stopped: undefined }] });
    expect(page).toContain('api exited with status 1 at 08:01:04');
    expect(page).not.toContain('teardown');
    expect([suspects?.[0]?.component, findings?.[0]?.pattern]).toEqual(['api', 'node-crash']);
  });

  it('ends the start-up of services when the command starts', async () => {
    const api = logOf(15, (second) => [
      second === 0 && 'INFO Server listening on port 8080',
      second >= 2 && second <= 4 && 'ERROR connection to db lost: connection refused',
      `INFO order ${second} stored`,
    ]);
    expect((await diagnose({ command_started_at: timeAt(5) }, api)).verdict).toMatch(
      /^No incident.* at a logged start/,
    );
    expect((await diagnose({}, api)).verdict).toMatch(/^api logged .*connection refused/);
  });

  it("reads a test runner's progress and empty lines as plain output", async () => {
    const lines = ['F        [100%]', '', '1 failed'].map(
      (line) => `${timeAt(5).replace('Z', '000000Z')} ${line}\n`,
    );
    const { page } = await diagnoseFiles({ 'pytest.log': lines.join('') });
    expect(page).toContain('Read 2 records');
    expect(page).not.toMatch(/fatal|000000Z/);
  });

  it('lists the start of a service as just before a failure only if it came after the command', async () => {
    const files = (commandAt: number) => ({
      'db.log': logOf(200, (second) => [
        second === 0 && 'INFO settings loaded',
        `INFO checkpoint ${second} written`,
        second > 105 && second < 125 && 'ERROR write failed',
      ]),
      'api.log': logOf(200, (second) => second >= 100 && `INFO order ${second} stored`),
      'dsdebug-recording.json': manifestOf({
        command_started_at: timeAt(commandAt),
        command_ended_at: timeAt(200),
        ended_at: timeAt(201),
      }),
    });
    // Without a time in question, so few kinds would be shown as a list of all lines.
    const asked = { since: timeAt(10) };
    expect((await diagnoseFiles(files(50), asked)).page).toContain('first line of api');
    expect((await diagnoseFiles(files(102), asked)).page).not.toContain('first line of api');
  });

  it('takes the runs of a repeated command for neither nodes nor restarts', async () => {
    const files = [1, 2, 3, 4].flatMap((run) => [
      [`run-0${run}/dsdebug-recording.json`, manifestOf({ run, exit_status: 1, services: [] })],
      [
        `run-0${run}/pytest.log`,
        `${timeAt(10 * run)} INFO Server listening on port 80\n${timeAt(10 * run + 1)} FATAL panic: no order\n`,
      ],
    ]);
    const { page, summary } = await diagnoseFiles(Object.fromEntries(files));
    expect(summary?.nodes?.map(({ node }) => node)).toEqual(['pytest']);
    expect(page).toContain('the command exited with status 1 in 4 runs');
    expect(page).not.toMatch(/restarted|started again/);
  });
});
