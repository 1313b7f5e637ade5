import { describe, expect, it } from 'vitest';
import type { NodeActivity, Observation } from '../../../src/diagnosis/case.ts';
import { nameSharedServer } from '../../../src/diagnosis/naming/name-shared-server.ts';
import type { Node } from '../../../src/nodes/node-directory.ts';
import { describeRule } from '../describe-rule.ts';
import { caseWith, says, stream } from '../observe.ts';
import { every, service } from '../write-log.ts';

const members = [1, 2, 3, 4].map((n) => stream(`hub${n}`));
const bus: Node = { ...stream('bus'), kind: 'broker' };
const store: Node = { ...stream('store'), kind: 'database' };
const silent: NodeActivity = {
  firstMs: 0,
  lastMs: 0,
  count: () => 0,
  keptFromMs: 0,
  silentSince: () => 0,
  lastBefore: () => 0,
  firstAfter: () => undefined,
};

/** Whom the members are told to have lost; the given ones are quiet meanwhile. */
function lostBy(quiet: readonly Node[], losses: readonly Observation[]): string[] {
  const input = caseWith([...members, ...quiet], losses);
  const activity = new Map([...input.activity, ...quiet.map((node) => [node, silent] as const)]);
  const named = nameSharedServer({ ...input, activity }).observations;
  return [...new Set(named.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
}

const allLoseAll = members.flatMap((one, i) =>
  members.filter((other) => other !== one).map((other) => says(50 + i, one, 'peer-unreachable', [other])),
);

describe('name-shared-server', () => {
  it('says of the one quiet server what members that all lose each other say', () => {
    expect(lostBy([bus], allLoseAll)).toEqual(['bus']);
  });

  it('says it of nobody where no server is known', () => {
    expect(lostBy([], allLoseAll)).toEqual([]);
  });

  it('leaves it to the members where several servers come into question', () => {
    expect(lostBy([bus, store], allLoseAll)).toHaveLength(4);
  });

  it('leaves it to members that have connections with each other', () => {
    const connect = allLoseAll.map((seen) => ({ ...seen, signal: 'connection-timeout' }));
    expect(lostBy([bus], connect)).toHaveLength(4);
    expect(lostBy([], connect)).toHaveLength(4);
  });

  it('leaves it to the members where the server goes on writing', () => {
    expect(nameSharedServer(caseWith([...members, bus], allLoseAll)).observations).toEqual(allLoseAll);
  });

  it('leaves it to a member that alone is lost by all, and loses all', () => {
    const [first] = members;
    const cut = allLoseAll.filter(({ observer, subjects }) => observer === first || subjects[0] === first);
    expect(lostBy([bus], cut)).toHaveLength(4);
  });
});

const nats = (...lines: number[]): string =>
  lines
    .map((second) => {
      const at = `[9] 2026/11/20 10:00:${String(second).padStart(2, '0')}.1`;
      return `${at}00000 [INF] Starting nats-server\n${at}50000 [INF] Listening for client connections on 0.0.0.0:4222\n${at}60000 [INF] Server is ready\n`;
    })
    .join('');
const names = ['oven', 'shelf', 'till', 'van'];
const talk = (lostS: number, foundS: number): Record<string, string> =>
  Object.fromEntries(
    names.map((name) => {
      const others = names.filter((other) => other !== name);
      const lose = others.map(
        (other, i) => `${lostS + i / 10} warn "node ${other} disconnected unexpectedly"`,
      );
      const find = others.map((other, i) => `${foundS + i / 10} info "node ${other} reconnected"`);
      return [
        `${name}.log`,
        service(name)(
          '2 info "service starting"',
          every(1, 3, 30, 'info "order placed" "n":#'),
          ...lose,
          ...find,
          every(1, foundS + 1, 90, 'info "order placed" "n":#'),
        ),
      ];
    }),
  );

const stopsVan = (name: string): string =>
  service(name)(
    '2 info "service starting"',
    every(1, 3, name === 'van' ? 40 : 90, 'info "order placed" "n":#'),
    name === 'van'
      ? `40.1 info "SIGTERM received, shutting down"\n44 info "service starting"\n${every(1, 45, 90, 'info "order placed" "n":#')}`
      : '40.3 warn "node van disconnected unexpectedly"\n45 info "node van reconnected"',
  );

describeRule('members that hear each other through a broker', {
  patterns: ['node-crash', 'process-pause'],
  fires: [
    {
      name: 'all lose all while the broker says nothing',
      pattern: 'process-pause',
      culprits: ['bus'],
      startS: 40,
      logs: { 'bus.log': nats(1), ...talk(40, 55) },
    },
    {
      name: 'all lose all until the broker is started again',
      pattern: 'node-crash',
      culprits: ['bus'],
      startS: 40,
      logs: { 'bus.log': nats(1, 54), ...talk(40, 56) },
    },
  ],
  quiet: [
    {
      name: 'one is stopped and started again, and lost by all others',
      logs: {
        'bus.log': nats(1),
        ...Object.fromEntries(names.map((name) => [`${name}.log`, stopsVan(name)])),
      },
    },
  ],
});
