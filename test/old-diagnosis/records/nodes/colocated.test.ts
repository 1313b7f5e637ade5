import { describe, expect, it } from 'vitest';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, syslog } from '../../../synthetic/write-log.ts';
import {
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

const LOGIN = '30 systemd[1]: Started session-7.scope - Session 7 of User marta.';
const journal = (host: string, ...blocks: string[]): string => syslog(host)(...blocks, MACHINE, LOGIN);
const cannotReach = (tag: string, whom: string): string =>
  every(3, 60, 90, `${tag}[7]: connect to ${whom}: no route to host`);
const servers = (...beside: string[]): Logs => ({
  'store1.log': journal('store1', as('store[90]:', ...RUNNING), ...beside),
  'store2.log': journal('store2', as('store[91]:', starts(0), serves(2, 140)), ...beside),
});

describe('another program in the system log of a server', () => {
  it.each(['postfix/smtp', 'fleetd'])(
    'raises no alarm if %s cannot reach a server of its own',
    async (tag) => {
      const logs = servers(cannotReach(tag, '10.9.9.9:25'));
      expect(await rootCauses(logs)).toEqual([]);
      expect((await analyze(logs)).warnings?.join()).toContain(`not diagnosed: ${tag.split('/')[0]}.`);
    },
  );

  it.each(['store', 'kafka'])(
    'causes only a new error, not a partition, in the folders of %s machines',
    async (name) => {
      const machine = (host: string): Logs => ({
        [`${host}/syslog`]: journal(host),
        [`${host}/store/server.log`]: log4j(as('INFO', ...RUNNING), `9 INFO this is ${host}`),
        [`${host}/fleet/agent.log`]: log4j(
          every(3, 60, 90, `ERROR ${host}: connect to 10.9.9.9:25: no route to host`),
        ),
      });
      expect(await rootCauses({ ...machine(`${name}1`), ...machine(`${name}2`) })).toEqual([
        `program-error ${name}1 60`,
      ]);
    },
  );

  it('causes only a new error if it is well known and there is no system log', async () => {
    const machine = (host: string): Logs => ({
      [`${host}/store/server.log`]: log4j(as('INFO', ...RUNNING), `9 INFO this is ${host}`),
      [`${host}/munin/munin-node.log`]: log4j(
        every(3, 60, 90, `ERROR ${host}: connect to 10.9.9.9:25: no route to host`),
      ),
    });
    expect(await rootCauses({ ...machine('store1'), ...machine('store2') })).toEqual([
      'program-error store1 60',
    ]);
  });

  it('does not hide a pause of the server', async () => {
    const log = journal('store1', as('store[90]:', ...PAUSED), cannotReach('fleetd', '10.9.9.9:25'));
    expect(await rootCauses({ 'store1.log': log, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('counts as an observer if it cannot reach a node that has a log', async () => {
    const logs = {
      ...servers(),
      'store1.log': journal('store1', as('store[90]:', ...RUNNING), cannotReach('fleetd', 'store2:7000')),
    };
    expect(await rootCauses(logs)).toEqual([expect.stringMatching(/^network-partition store. 60$/)]);
  });

  it('is recognized by name next to a known server that logs very little', async () => {
    const log = journal('store1', as('mosquitto[90]:', starts(0)), cannotReach('collectd', '10.9.9.9:2003'));
    expect(await rootCauses({ 'store1.log': log })).toEqual([]);
  });

  it('is never a known server, however little that logs', async () => {
    const log = journal('store1', as('agent[90]:', ...RUNNING), cannotReach('redis-server', '10.9.9.9:6379'));
    expect(await rootCauses({ 'store1.log': log })).toEqual([expect.stringMatching(/^network-partition /)]);
  });

  it('is distinguished by its unit if the journal tags both with their interpreter', async () => {
    const asJson = (_: string, time: string, tag: string, pid: string | undefined, text: string): string =>
      JSON.stringify({
        __REALTIME_TIMESTAMP: `${Date.parse(time)}000`,
        _HOSTNAME: 'store1',
        SYSLOG_IDENTIFIER: /store|watch/.test(tag) ? 'python3' : tag,
        _SYSTEMD_UNIT: `${tag}.service`,
        _PID: pid,
        MESSAGE: text,
      });
    const log = journal('store1', as('store[90]:', ...PAUSED), every(2, 0.1, 140, 'watch[7]: # files wait'));
    const json = log.replace(/^(\S+) store1 (\w+)(?:\[(\d+)\])?: (.*)$/gm, asJson);
    expect(await rootCauses({ 'store1.log': json, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('is the service if the machine runs nothing else', async () => {
    const logs = { 'mail1.log': journal('mail1', cannotReach('postfix/smtp', '10.9.9.9:25')) };
    expect(await rootCauses(logs)).toEqual([expect.stringMatching(/^network-partition /)]);
  });

  it('is not a neighbor in a log of selected units', async () => {
    const log = syslog('store1')(as('store[90]:', ...RUNNING), cannotReach('fleetd', '10.9.9.9:25'));
    expect(await rootCauses({ 'store1.log': log })).toEqual([expect.stringMatching(/^network-partition /)]);
  });
});

describe('the unit of a server', () => {
  const away = (...more: string[]): Logs => ({
    'store1.log': journal(
      'store1',
      as('stored[90]:', starts(0), serves(1, 50)),
      as('stored[95]:', starts(80), serves(81, 140)),
      ...more,
    ),
    ...callers('connection refused'),
  });

  it('is a planned stop if the server ran until then', async () =>
    expect(await rootCauses(away('50 systemd[1]: Stopping store.service - Parcels...'))).toEqual([]));

  it('is not a graceful shutdown if the server had long been refusing connections', async () =>
    expect(await rootCauses(away('79 systemd[1]: Stopping store.service - Parcels...'))).toEqual([
      expect.stringMatching(/^node-crash store1 5[02]$/),
    ]));

  it('is not another unit that fails at the end of the log and restarts', async () => {
    const other = [
      '50 systemd[1]: mailer.service: Main process exited, code=exited, status=1/FAILURE',
      '54 systemd[1]: Started mailer.service - Outgoing mail.',
    ];
    expect(
      await rootCauses({
        'store1.log': journal('store1', as('keeper[90]:', starts(0), serves(1, 50.4)), ...other),
      }),
    ).not.toContainEqual(expect.stringMatching(/^node-crash store1 5[02]$/));
  });
});
