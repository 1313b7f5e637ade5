import { expect, it } from 'vitest';
import { diagnoseLogs, type Logs, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, service } from '../../../synthetic/write-log.ts';

const work = every(0.5, 0, 300, 'INFO order # taken');
const rowsIn = (logs: Logs) =>
  timelineOf(logs).rows.map(({ kind, component, scope, suffering, why, file }) => ({
    kind,
    component,
    scope,
    suffering,
    why,
    file,
  }));

/** A server that logs as pino-http does, and answers with 503 from second 100 to 160. */
function server(name: string, failingStepS = 0.5, ...more: string[]): Logs {
  const fields = (status: number): string =>
    `"req":{"method":"GET","url":"/stock/#"},"res":{"statusCode":${status}},"responseTime":5`;
  const served = `info "request completed" ${fields(200)}`;
  const failed = `error "request errored" ${fields(503)},"err":{"message":"failed with status code 503"}`;
  return {
    [`${name}.log`]: service(name)(
      every(0.5, 0, 100, served),
      every(failingStepS, 100, 160, failed),
      every(0.5, 160, 300, served),
      ...more,
    ),
  };
}

it("does not take a server's own 503 line for a failed call", () => {
  expect(rowsIn(server('inventory'))).toMatchObject([{ kind: 'error', component: 'inventory' }]);
  expect(diagnoseLogs(server('inventory'))[0]?.title).toContain('requests to inventory fail');
});

it('still counts the failed calls that such a server logs in other lines', () => {
  const calls = every(1, 100, 160, 'error "AxiosError: Request failed with status code 502"');
  expect(rowsIn(server('inventory', 0.5, calls))).toMatchObject([
    { kind: 'error' },
    { kind: 'failed-calls', component: 'inventory', scope: 'inclusive' },
  ]);
});

it('counts "cannot reach X" against X', () => {
  const logs = {
    ...server('shop', 0.5, every(1, 100, 160, 'error "cannot reach ledger"')),
    'ledger.log': log4j(work),
  };
  expect(rowsIn(logs)).toContainEqual({
    kind: 'unreached',
    component: 'ledger',
    scope: 'own',
    suffering: ['shop'],
    why: 'from 10:01:40 to 10:02:39, shop logged 60 failed connections for ledger',
    file: 'shop.log',
  });
  expect(diagnoseLogs(logs)[0]?.culprits).toEqual(['ledger']);
});

it('gives no row for members of one cluster that cannot reach each other', () => {
  const lost = every(1, 100, 160, 'ERROR cannot reach store2');
  expect(rowsIn({ 'store1.log': log4j(work, lost), 'store2.log': log4j(work) })).toEqual([]);
});

it('counts a wait for a pool against its owner', () => {
  const waits = every(1, 100, 160, 'ERROR ledger: timeout waiting for connection from pool');
  expect(rowsIn({ 'shop.log': log4j(work, waits), 'ledger.log': log4j(work) })).toMatchObject([
    { kind: 'pool-waits', component: 'shop', scope: 'own' },
  ]);
});

it('blames the instance that fails, and not the one with a few errors', () => {
  const few = every(
    0.5,
    100,
    160,
    'info "request completed" "req":{"method":"GET","url":"/stock/#"},"res":{"statusCode":200}',
  );
  const logs = { ...server('shop-1', 15, few), ...server('shop-2') };
  expect(diagnoseLogs(logs)[0]?.culprits).toEqual(['shop-2']);
});
