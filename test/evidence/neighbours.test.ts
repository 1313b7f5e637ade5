import { describe, expect, it } from 'vitest';
import type { Logs } from '../synthetic/diagnose-logs.ts';
import { every, log4j, syslog } from '../synthetic/write-log.ts';
import { analysed, as, callers, MACHINE, PAUSED, RUNNING, serves, starts, told } from './machine-logs.ts';

const LOGIN = '30 systemd[1]: Started session-7.scope - Session 7 of User marta.';
const journal = (host: string, ...blocks: string[]): string => syslog(host)(...blocks, MACHINE, LOGIN);
const misses = (tag: string, whom: string): string =>
  every(3, 60, 90, `${tag}[7]: connect to ${whom}: no route to host`);
const servers = (...beside: string[]): Logs => ({
  'store1.log': journal('store1', as('store[90]:', ...RUNNING), ...beside),
  'store2.log': journal('store2', as('store[91]:', starts(0), serves(2, 140)), ...beside),
});

describe('a neighbour of the server on a whole machine', () => {
  it.each(['postfix/smtp', 'fleetd'])(
    'raises no alarm where %s misses a server of its own, and is named',
    async (tag) => {
      const logs = servers(misses(tag, '10.9.9.9:25'));
      expect(await told(logs)).toEqual([]);
      expect((await analysed(logs)).warnings?.join()).toContain(`not diagnosed: ${tag.split('/')[0]}.`);
    },
  );

  it.each(['store', 'kafka'])(
    'is only a new error, no partition, in a log of its own, on machines called %s',
    async (name) => {
      const machine = (host: string): Logs => ({
        [`${host}/syslog`]: journal(host),
        [`${host}/store/server.log`]: log4j(as('INFO', ...RUNNING), `9 INFO this is ${host}`),
        [`${host}/fleet/agent.log`]: log4j(
          every(3, 60, 90, `ERROR ${host}: connect to 10.9.9.9:25: no route to host`),
        ),
      });
      expect(await told({ ...machine(`${name}1`), ...machine(`${name}2`) })).toEqual([
        `program-error ${name}1 60`,
      ]);
    },
  );

  it('is only a new error under its well-known name, where the log of the machine is not there', async () => {
    const machine = (host: string): Logs => ({
      [`${host}/store/server.log`]: log4j(as('INFO', ...RUNNING), `9 INFO this is ${host}`),
      [`${host}/munin/munin-node.log`]: log4j(
        every(3, 60, 90, `ERROR ${host}: connect to 10.9.9.9:25: no route to host`),
      ),
    });
    expect(await told({ ...machine('store1'), ...machine('store2') })).toEqual(['program-error store1 60']);
  });

  it('is no sign of life of a server that stands still', async () => {
    const log = journal('store1', as('store[90]:', ...PAUSED), misses('fleetd', '10.9.9.9:25'));
    expect(await told({ 'store1.log': log, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('is a witness where it misses a node that has a log', async () => {
    const logs = {
      ...servers(),
      'store1.log': journal('store1', as('store[90]:', ...RUNNING), misses('fleetd', 'store2:7000')),
    };
    expect(await told(logs)).toEqual([expect.stringMatching(/^network-partition store. 60$/)]);
  });

  it('is known by its name beside a well-known server that writes next to nothing', async () => {
    const log = journal('store1', as('mosquitto[90]:', starts(0)), misses('collectd', '10.9.9.9:2003'));
    expect(await told({ 'store1.log': log })).toEqual([]);
  });

  it('is never a well-known server, however little that writes', async () => {
    const log = journal('store1', as('agent[90]:', ...RUNNING), misses('redis-server', '10.9.9.9:6379'));
    expect(await told({ 'store1.log': log })).toEqual([expect.stringMatching(/^network-partition /)]);
  });

  it('is told from the server by its unit where the journal calls both by their interpreter', async () => {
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
    expect(await told({ 'store1.log': json, ...callers('request timed out') })).toEqual([
      'process-pause store1 50',
    ]);
  });

  it('is the service where it is all that the machine runs', async () => {
    const logs = { 'mail1.log': journal('mail1', misses('postfix/smtp', '10.9.9.9:25')) };
    expect(await told(logs)).toEqual([expect.stringMatching(/^network-partition /)]);
  });

  it('is none in a log of some units, which somebody has chosen', async () => {
    const log = syslog('store1')(as('store[90]:', ...RUNNING), misses('fleetd', '10.9.9.9:25'));
    expect(await told({ 'store1.log': log })).toEqual([expect.stringMatching(/^network-partition /)]);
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

  it('is stopped as planned where the server ran until then', async () =>
    expect(await told(away('50 systemd[1]: Stopping store.service - Parcels...'))).toEqual([]));

  it('is stopped too late for a goodbye where the server had long been refusing', async () =>
    expect(await told(away('79 systemd[1]: Stopping store.service - Parcels...'))).toEqual([
      expect.stringMatching(/^node-crash store1 5[02]$/),
    ]));

  it('is not another that fails at its last record, and is started again', async () => {
    const other = [
      '50 systemd[1]: mailer.service: Main process exited, code=exited, status=1/FAILURE',
      '54 systemd[1]: Started mailer.service - Outgoing mail.',
    ];
    expect(
      await told({
        'store1.log': journal('store1', as('keeper[90]:', starts(0), serves(1, 50.4)), ...other),
      }),
    ).not.toContainEqual('node-crash store1 50');
  });
});
