import { describe, expect, it } from 'vitest';
import { evidenceOf, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, syslog } from '../../../synthetic/write-log.ts';
import {
  AGENT,
  analyze,
  as,
  callers,
  MACHINE,
  PAUSED,
  RUNNING,
  rootCauses,
  serves,
  starts,
} from '../machine-logs.ts';

describe('the other programs of a machine', () => {
  const journal = (...blocks: string[]): string => syslog('store1')(...blocks, AGENT, MACHINE);

  it('do not hide a pause of the server in a shared log', async () =>
    expect(
      await rootCauses({
        'store1.log': journal(as('store[90]:', ...PAUSED)),
        ...callers('request timed out'),
      }),
    ).toEqual(['process-pause store1 50']));

  it('do not hide it in separate logs', async () => {
    const logs = {
      'store1/server.log': log4j(as('INFO', ...PAUSED)),
      'store1/syslog': syslog('store1')(MACHINE),
      'store1/agent.log': log4j(every(4, 0.1, 140, 'INFO shipped # lines')),
      'store2/server.log': log4j(as('INFO', ...RUNNING)),
      'store2/syslog': syslog('store2')(MACHINE),
      'store2/agent.log': log4j(every(4, 0.6, 140, 'INFO shipped # lines')),
    };
    expect(await rootCauses({ ...logs, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('do not hide it as sidecars of a pod', async () => {
    const sidecar = every(4, 0.1, 140, 'store-exporter INFO pushed # series');
    const pod = log4j(as('store INFO', ...PAUSED), sidecar).replace(
      /^(\[.*?\]) (\S+) /gm,
      '[pod/store1/$2] $1 ',
    );
    expect(await rootCauses({ 'store1.log': pod, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('leave it a partition if the server keeps logging', async () =>
    expect(
      await rootCauses({
        'store1.log': journal(as('store[90]:', ...RUNNING)),
        ...callers('no route to host'),
      }),
    ).toEqual(['network-partition store1 52']));

  it('still report the disk that all share', async () => {
    const full = every(5, 60, 90, 'CRON[7]: cannot write /var/spool/x: No space left on device');
    expect(await rootCauses({ 'store1.log': journal(as('store[90]:', ...RUNNING), full) })).toEqual([
      'disk-full store1 60',
    ]);
  });

  it('still report that it was killed for lack of memory and did not restart', async () => {
    const killed = '52 kernel: Out of memory: Killed process 90 (store) total-vm:9000000kB';
    const logs = {
      'store1.log': journal(as('store[90]:', starts(0), serves(1, 50)), killed),
      ...callers('connection refused'),
    };
    expect(await rootCauses(logs)).toEqual(['memory-exhaustion store1 52']);
  });

  it('do not include programs whose names only have the same prefix', async () => {
    const own = every(2, 52, 80, 'login-service[91]: store2:7000: no route to host');
    const { findings } = await analyze({ 'store1.log': journal(as('store[90]:', ...RUNNING), own) });
    expect(findings[0]?.pattern).toBe('network-partition');
  });

  it('are listed with their machine among the changes', async () => {
    const rare = '60 sshd[7]: error: no more sessions';
    const { changes } = await analyze({ 'store1.log': journal(as('store[90]:', ...RUNNING), rare) });
    expect(changes.find(({ row }) => row.text.includes('no more sessions'))?.row.nodes).toEqual(['store1']);
  });

  it.each([
    [
      'in a log that they share',
      {
        'store1.log': syslog('store1')(
          as('store[90]:', serves(1, 50)),
          '5 vpn[7]: connected to peer store2',
          MACHINE,
        ),
        'store2.log': syslog('store2')(as('store[90]:', ...RUNNING), MACHINE),
      },
    ],
    [
      'in logs of their own',
      {
        'store1/server.log': log4j('5 INFO connected to peer store2'),
        'store1/work.log': log4j(as('INFO', serves(1, 50))),
        'store2/server.log': log4j(as('INFO', ...RUNNING)),
        'store2/work.log': log4j(as('INFO', serves(2, 140))),
      },
    ],
  ])('do not include unknown programs that stop logging for good, %s', async (_, logs) => {
    const { verdict } = await analyze({ ...logs, ...callers('') });
    expect(verdict).toContain('store1 stopped logging');
  });

  it('count among the lines that were read', async () => {
    const log = journal(as('store[90]:', ...RUNNING));
    const { summary } = await analyze({ 'store1.log': log });
    expect(summary.nodes[0]?.lines).toBe(log.split('\n').length - 1);
  });
});

describe('a systemd record about a unit', () => {
  const ended = (second: number, unit: string, status: string): string =>
    `${second} systemd[1]: ${unit}.service: Main process exited, code=exited, status=${status}\n${second} systemd[1]: ${unit}.service: Failed with result 'exit-code'.`;
  /** A server that logs no shutdown is down from second 50 to 80. */
  const away = (tag: string, ...more: string[]): Logs => ({
    'store1.log': syslog('store1')(
      as(`${tag}[90]:`, starts(0), serves(1, 50)),
      as(`${tag}[95]:`, starts(80), serves(81, 140)),
      ...more,
    ),
    ...callers('connection refused'),
  });
  const stopping = (what: string): string => `50 systemd[1]: Stopping ${what}...`;

  it('is a graceful shutdown if it stops the only unit in the log', async () =>
    expect(await rootCauses(away('java', stopping('Parcel keeper')))).toEqual([]));

  it('is a graceful shutdown if it stops the unit named like the server', async () =>
    expect(await rootCauses(away('keeperd', MACHINE, stopping('keeperd.service - Parcel keeper')))).toEqual(
      [],
    ));

  it('is not a failure if a virtual machine exits with the status of SIGTERM', async () =>
    expect(await rootCauses(away('java', MACHINE, ended(50, 'keeper', '143/n/a')))).toEqual([]));

  it('is not a shutdown of the server if it stops another unit', async () =>
    expect(await rootCauses(away('java', MACHINE, stopping('mailer.service - Outgoing mail')))).toEqual([
      expect.stringMatching(/^node-crash store1 5[02]$/),
    ]));

  it('is a crash of the server if that ends at the same time', async () => {
    const { findings } = await analyze(away('java', MACHINE, ended(50, 'keeper', '1/FAILURE')));
    expect(findings[0]?.evidence.map(({ text }) => text)).toContainEqual(
      expect.stringContaining('status=1/FAILURE'),
    );
  });

  it('is also a crash in the JSON export of the journal', async () => {
    const asJson = (_: string, time: string, tag: string, pid: string | undefined, text: string): string =>
      JSON.stringify({
        __REALTIME_TIMESTAMP: `${Date.parse(time)}000`,
        _HOSTNAME: 'store1',
        SYSLOG_IDENTIFIER: tag,
        _PID: pid,
        MESSAGE: text,
      });
    const logs = away('java', MACHINE, ended(50, 'keeper', '1/FAILURE'));
    const journal = logs['store1.log']?.replace(/^(\S+) store1 (\w+)(?:\[(\d+)\])?: (.*)$/gm, asJson) ?? '';
    const { findings } = await analyze({ ...logs, 'store1.log': journal });
    expect(findings[0]?.summary).toContain('store1 crashed');
  });

  it('is not a shutdown in the kernel log of a boot', () => {
    const { observations } = evidenceOf({
      'store1.log': '[    2.100000] systemd[1]: Stopping Journal Service...\n',
    });
    expect(observations.map(({ signal }) => signal)).not.toContain('process-stopping');
  });

  it('does not apply to a server whose name is in the boilerplate of systemd', async () => {
    const log = syslog('store1')(
      as('status-api[90]:', ...RUNNING),
      MACHINE,
      ended(60, 'offsite-copy', '1/FAILURE'),
    );
    expect(await rootCauses({ 'store1.log': log })).toEqual([]);
  });

  it.each(['offsite-copy', 'motd-news'])(
    'is not a crash of a server that keeps running when %s fails',
    async (unit) => {
      const logs = {
        'store1/server.log': log4j(as('INFO', ...RUNNING)),
        'store1/syslog': syslog('store1')(MACHINE, ended(60, unit, '1/FAILURE')),
        'store2/server.log': log4j(as('INFO', starts(0), serves(2, 140))),
        'store2/syslog': syslog('store2')(MACHINE),
      };
      expect(await rootCauses(logs)).toEqual([]);
    },
  );
});
