import { describe, expect, it } from 'vitest';
import { evidenceOf, type Logs } from '../synthetic/diagnose-logs.ts';
import { every, log4j, syslog } from '../synthetic/write-log.ts';
import {
  AGENT,
  analysed,
  as,
  callers,
  MACHINE,
  PAUSED,
  RUNNING,
  serves,
  starts,
  told,
} from './machine-logs.ts';

describe('the other programs of a machine', () => {
  const journal = (...blocks: string[]): string => syslog('store1')(...blocks, AGENT, MACHINE);

  it('are no sign of life of a server that stands still, in a log that they share', async () =>
    expect(
      await told({ 'store1.log': journal(as('store[90]:', ...PAUSED)), ...callers('request timed out') }),
    ).toEqual(['process-pause store1 50']));

  it('are none in logs beside its own', async () => {
    const logs = {
      'store1/server.log': log4j(as('INFO', ...PAUSED)),
      'store1/syslog': syslog('store1')(MACHINE),
      'store1/agent.log': log4j(every(4, 0.1, 140, 'INFO shipped # lines')),
      'store2/server.log': log4j(as('INFO', ...RUNNING)),
      'store2/syslog': syslog('store2')(MACHINE),
      'store2/agent.log': log4j(every(4, 0.6, 140, 'INFO shipped # lines')),
    };
    expect(await told({ ...logs, ...callers('request timed out') })).toEqual(['process-pause store1 50']);
  });

  it('are none where they are the sidecars of a pod', async () => {
    const sidecar = every(4, 0.1, 140, 'store-exporter INFO pushed # series');
    const pod = log4j(as('store INFO', ...PAUSED), sidecar).replace(
      /^(\[.*?\]) (\S+) /gm,
      '[pod/store1/$2] $1 ',
    );
    expect(await told({ 'store1.log': pod, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('do not date its crash, though one of them complains of it', async () => {
    const server = [
      as('store[90]:', starts(0), serves(1, 50)),
      as('store[95]:', starts(80), serves(81, 140)),
    ];
    const monitor = every(3, 53, 80, 'watcher[70]: localhost:7000: connection refused');
    expect(
      await told({ 'store1.log': journal(...server, monitor), ...callers('connection refused') }),
    ).toEqual(['node-crash store1 52']);
  });

  it('leave it a cut where the server itself writes on', async () =>
    expect(
      await told({ 'store1.log': journal(as('store[90]:', ...RUNNING)), ...callers('no route to host') }),
    ).toEqual(['network-partition store1 52']));

  it('still tell of the disk that all of them share', async () => {
    const full = every(5, 60, 90, 'CRON[7]: cannot write /var/spool/x: No space left on device');
    expect(await told({ 'store1.log': journal(as('store[90]:', ...RUNNING), full) })).toEqual([
      'disk-full store1 60',
    ]);
  });

  it('still tell that it was killed for want of memory, and did not come back', async () => {
    const killed = '52 kernel: Out of memory: Killed process 90 (store) total-vm:9000000kB';
    const logs = {
      'store1.log': journal(as('store[90]:', starts(0), serves(1, 50)), killed),
      ...callers('connection refused'),
    };
    expect(await told(logs)).toEqual(['memory-exhaustion store1 52']);
  });

  it('are not those whose names only begin like one of them', async () => {
    const own = every(2, 52, 80, 'login-service[91]: store2:7000: no route to host');
    const { findings } = await analysed({ 'store1.log': journal(as('store[90]:', ...RUNNING), own) });
    expect(findings[0]?.pattern).toBe('network-partition');
  });

  it('are listed with their machine among the changes', async () => {
    const rare = '60 sshd[7]: error: no more sessions';
    const { digest } = await analysed({ 'store1.log': journal(as('store[90]:', ...RUNNING), rare) });
    expect(digest?.changes.find(({ row }) => row.text.includes('no more sessions'))?.row.nodes).toEqual([
      'store1',
    ]);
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
  ])('are not those in unknown words that fall silent for good, %s', async (_, logs) => {
    const { findings } = await analysed({ ...logs, ...callers('') });
    expect(findings.map(({ title }) => title)).toEqual([expect.stringContaining('store1 stopped logging')]);
  });

  it('count among the lines that were read', async () => {
    const log = journal(as('store[90]:', ...RUNNING));
    const { summary } = await analysed({ 'store1.log': log });
    expect(summary.nodes[0]?.lines).toBe(log.split('\n').length - 1);
  });
});

describe('what systemd says of a unit', () => {
  const ended = (second: number, unit: string, status: string): string =>
    `${second} systemd[1]: ${unit}.service: Main process exited, code=exited, status=${status}\n${second} systemd[1]: ${unit}.service: Failed with result 'exit-code'.`;
  /** A server that says no goodbye is away from second 50 to 80. */
  const away = (tag: string, ...more: string[]): Logs => ({
    'store1.log': syslog('store1')(
      as(`${tag}[90]:`, starts(0), serves(1, 50)),
      as(`${tag}[95]:`, starts(80), serves(81, 140)),
      ...more,
    ),
    ...callers('connection refused'),
  });
  const stopping = (what: string): string => `50 systemd[1]: Stopping ${what}...`;

  it('is a goodbye where it stops the one unit of a log', async () =>
    expect(await told(away('java', stopping('Parcel keeper')))).toEqual([]));

  it('is a goodbye where it stops the unit that is called like the server', async () =>
    expect(await told(away('keeperd', MACHINE, stopping('keeperd.service - Parcel keeper')))).toEqual([]));

  it('is no failure where a virtual machine ends with the status of SIGTERM', async () =>
    expect(await told(away('java', MACHINE, ended(50, 'keeper', '143/n/a')))).toEqual([]));

  it('is no goodbye of the server where it stops another', async () =>
    expect(await told(away('java', MACHINE, stopping('mailer.service - Outgoing mail')))).toEqual([
      expect.stringMatching(/^node-crash store1 5[02]$/),
    ]));

  it('is the crash of the server where that ends with it', async () => {
    const { findings } = await analysed(away('java', MACHINE, ended(50, 'keeper', '1/FAILURE')));
    expect(findings[0]?.evidence.map(({ text }) => text)).toContainEqual(
      expect.stringContaining('status=1/FAILURE'),
    );
  });

  it('is that too in the JSON of the journal', async () => {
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
    const { findings } = await analysed({ ...logs, 'store1.log': journal });
    expect(findings[0]?.summary).toContain('store1 crashed');
  });

  it('is no goodbye in what the kernel keeps of a boot', () => {
    const { observations } = evidenceOf({
      'store1.log': '[    2.100000] systemd[1]: Stopping Journal Service...\n',
    });
    expect(observations.map(({ signal }) => signal)).not.toContain('process-stopping');
  });

  it('is not of a server whose name is among its usual words', async () => {
    const log = syslog('store1')(
      as('status-api[90]:', ...RUNNING),
      MACHINE,
      ended(60, 'offsite-copy', '1/FAILURE'),
    );
    expect(await told({ 'store1.log': log })).toEqual([]);
  });

  it.each(['offsite-copy', 'motd-news'])(
    'is no crash of a server that runs on where %s fails',
    async (unit) => {
      const logs = {
        'store1/server.log': log4j(as('INFO', ...RUNNING)),
        'store1/syslog': syslog('store1')(MACHINE, ended(60, unit, '1/FAILURE')),
        'store2/server.log': log4j(as('INFO', starts(0), serves(2, 140))),
        'store2/syslog': syslog('store2')(MACHINE),
      };
      expect(await told(logs)).toEqual([]);
    },
  );
});
