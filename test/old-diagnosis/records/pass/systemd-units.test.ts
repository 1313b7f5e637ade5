import { describe, expect, it } from 'vitest';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, syslog } from '../../../synthetic/write-log.ts';
import { analyze, as, callers, MACHINE, RUNNING, rootCauses, serves, starts } from '../machine-logs.ts';

const journal = (...blocks: string[]): string => syslog('store1')(...blocks, MACHINE);
const systemd = (second: number, ...texts: string[]): string =>
  texts.map((text, i) => `${second + i / 1_000} systemd[1]: ${text}`).join('\n');
const exits = (unit: string): string[] => [
  `${unit}.service: Main process exited, code=exited, status=1/FAILURE`,
  `${unit}.service: Failed with result 'exit-code'.`,
];

describe.each([
  ['name and description', 'copy-out.service - Copy to the archive'],
  ['description alone', 'Copy to the archive'],
])('a job that systemd logs by %s', (_, label) => {
  const fails = (second: number, tag = 'copy-out'): string =>
    [
      systemd(second, `Starting ${label}...`),
      `${second + 1} ${tag}[${second}]: connect to 10.9.9.9:8080: connection refused`,
      systemd(second + 1.1, ...exits('copy-out'), `Failed to start ${label}.`),
    ].join('\n');
  const ends = (second: number): string =>
    systemd(
      second,
      `Starting ${label}...`,
      'copy-out.service: Deactivated successfully.',
      `Finished ${label}.`,
    );
  const server = as('store[90]:', ...RUNNING);

  it.each(['copy-out', 'bash'])(
    'is not a crash loop of the server if it keeps failing, with output tagged %s',
    async (tag) =>
      expect(
        await rootCauses({ 'store1.log': journal(server, ...[20, 50, 75, 110].map((s) => fails(s, tag))) }),
      ).toEqual([]),
  );

  it('is not a crash if it fails once while the server is quiet', async () =>
    expect(await rootCauses({ 'store1.log': journal(ends(20), fails(50), ends(80)) })).toEqual([]));

  it('is not a crash if the log begins while it runs', async () => {
    const log = syslog('store1')(
      fails(1).split('\n').slice(1).join('\n'),
      fails(40),
      as('store[90]:', serves(5, 140)),
    );
    expect(await rootCauses({ 'store1.log': log })).toEqual([]);
  });

  it('is not a crash if it fails during a planned restart', async () => {
    const restart = [starts(0), serves(1, 50), '50 received SIGTERM, shutting down'];
    const log = journal(
      as('store[90]:', ...restart),
      fails(49),
      as('store[95]:', starts(53), serves(54, 140)),
    );
    expect(await rootCauses({ 'store1.log': log })).toEqual([]);
  });

  it('does not hide the crash of the server', async () => {
    const runs = [as('store[90]:', starts(0), serves(1, 50)), as('store[95]:', starts(80), serves(81, 140))];
    const logs = {
      'store1.log': journal(...runs, fails(20), fails(60), fails(100)),
      ...callers('connection refused'),
    };
    expect(await rootCauses(logs)).toEqual([expect.stringMatching(/^node-crash store1 5[02]$/)]);
  });
});

describe('a unit that finishes once it has started the server of its name', () => {
  it('does not make a job of that server', async () => {
    const finished = systemd(0.1, 'Starting store.service - Parcels...', 'Finished store.service - Parcels.');
    const server = as('store[90]:', serves(3, 50), every(0.01, 80, 80.6, 'stored parcel #'), serves(81, 140));
    expect(
      await rootCauses({ 'store1.log': journal(finished, server), ...callers('request timed out') }),
    ).toEqual(['process-pause store1 50']);
  });
});

describe('a server that logs no startup line', () => {
  const loop = [50, 53, 56, 59].map((second) =>
    [
      systemd(second, 'Started store.service - Parcel store.'),
      `${second + 0.2} store[${second}]: the moon is in the wrong phase`,
      systemd(second + 0.3, ...exits('store')),
    ].join('\n'),
  );
  const log = journal(
    as('store[20]:', serves(1, 49)),
    systemd(49.5, 'Stopping store.service - Parcel store...'),
    ...loop,
    systemd(80, 'Started store.service - Parcel store.'),
    as('store[95]:', serves(81, 140)),
  );

  it('is in a crash loop until a start succeeds, and its last output is quoted', async () => {
    const [first] = (await analyze({ 'store1.log': log })).findings;
    expect(first).toMatchObject({ pattern: 'crash-loop', end: expect.stringContaining('10:01:20') });
    expect(first?.evidence.find(({ note }) => note === 'error before exit')?.text).toContain('wrong phase');
  });

  it('is not started by a login or another unit', async () => {
    const others = [
      systemd(60, ...exits('mailer'), 'Started mailer.service - Outgoing mail.'),
      '70 systemd[412]: Listening on store-agent.socket - Keys of the store.',
    ];
    expect(await rootCauses({ 'store1.log': journal(as('store[20]:', serves(1, 140)), ...others) })).toEqual(
      [],
    );
  });
});

describe('a server that logs nothing before systemd reports its exit', () => {
  const after = (end: string): Logs => ({
    'store1.log': journal(systemd(50, end), as('store[95]:', starts(80), serves(81, 140))),
  });

  it('crashed at that time', async () =>
    expect(await rootCauses(after('store.service: Main process exited, code=killed, status=9/KILL'))).toEqual(
      ['node-crash store1 50'],
    ));

  it('did not crash if the exit was a stop', async () =>
    expect(
      await rootCauses({ ...after('Stopping store.service - Parcels...'), ...callers('connection refused') }),
    ).not.toContainEqual(expect.stringContaining('node-crash')));
});

describe('a server that ends without a message', () => {
  const summaryWith = async (...more: string[]): Promise<string | undefined> => {
    const runs = [as('store[90]:', starts(0), serves(1, 50)), as('store[95]:', starts(80), serves(81, 140))];
    const logs = { 'store1.log': syslog('store1')(...runs, ...more), ...callers('connection refused') };
    return (await analyze(logs)).findings[0]?.summary;
  };

  it('went down with its machine if that boots before it restarts', async () =>
    expect(
      await summaryWith(systemd(78, 'Reached target sysinit.target - System Initialization.')),
    ).toContain('whole machine'));

  it('crashed if the machine keeps running', async () =>
    expect(await summaryWith(MACHINE)).not.toContain('whole machine'));
});

describe('the folder of a machine', () => {
  const nodesOf = async (logs: Logs): Promise<string[]> =>
    (await analyze(logs)).summary.nodes.map(({ node }) => node).sort();
  const others = {
    'store2/syslog': syslog('store2')(MACHINE),
    'store1/nginx/error.log': log4j(every(9, 1, 140, 'WARN buffered')),
  };

  it('holds the logs of its subfolders', async () =>
    expect(await nodesOf({ 'store1/syslog': journal(), ...others })).toEqual(['store1', 'store2']));

  it('is not a machine if no record has that host name', async () =>
    expect(await nodesOf({ 'store1/syslog': syslog('elm')(MACHINE), ...others })).toContain('nginx'));
});

describe('a server that its supervisor starts with a delay', () => {
  const supervised = (...more: string[]): Logs => ({
    'store1.log': journal(
      systemd(1, 'Started warden.service - Runs the store.'),
      every(1, 2, 12, 'warden[40]: INFO: Lock owner: None; I am store1, try #'),
      '8 warden[40]: ConnectionResetError: [Errno 104] Connection reset by peer',
      as('warden[90]:', starts(15), serves(16, 25)),
      ...more,
    ),
  });

  it('has not crashed before its first banner', async () =>
    expect(
      (await analyze(supervised(as('warden[90]:', serves(25, 140))))).findings.map(({ pattern }) => pattern),
    ).not.toContain('node-crash'));
  it('has crashed before its second banner', async () =>
    expect(await rootCauses(supervised(as('warden[95]:', starts(35), serves(36, 140))))).toEqual([
      expect.stringMatching(/^node-crash store1 2[45]$/),
    ]));
});

describe('a server that ends without a message before its machine boots', () => {
  const rebooted = (...rootCauses: string[]): Logs => ({
    'store1.log': journal(
      as('store[90]:', starts(0), serves(1, 50)),
      systemd(50.2, ...rootCauses),
      systemd(79, 'Reached target sysinit.target - System Initialization.'),
      as('store[95]:', starts(80), serves(81, 140)),
    ),
    ...callers('connection refused'),
  });

  it('was stopped if the machine began to shut down', async () =>
    expect(await rootCauses(rebooted('Stopped target multi-user.target - Multi-User System.'))).toEqual([]));
  it('crashed if only a session ended', async () =>
    expect(await rootCauses(rebooted('Stopped target default.target - Main User Target.'))).toEqual([
      expect.stringMatching(/^node-crash store1 /),
    ]));
});
