import { describe, expect, it } from 'vitest';
import { pathNames } from '#telemetry/table/nodes/path-names';

const UID = '0b1c2d3e-4f50-6172-8394-a5b6c7d8e9f0';

function namesOf(paths) {
  const names = pathNames(paths.map((path) => ({ path, label: undefined, addresses: [] })));
  return paths.map((path) => names.get(path) ?? '-');
}

describe('names from paths', () => {
  it.each([
    ['web-0.log web-0.previous.log web-0.stderr.log web-0.log#sidecar', 'web-0 web-0 web-0 web-0'],
    ['web1-access.log web1-error.log', 'web1 web1'],
    ['shop-out-0.log shop-error-0.log', 'shop shop'],
    ['n1/redis.log n2/redis.log', 'n1 n2'],
    ['n1/var/log/app.log n2/var/log/app.log', 'n1 n2'],
    ['n1/run-7/app.log n2/run-7/app.log n3/run-8/app.log', 'n1 n2 n3'],
    ['web1/app.log web2/app.log pool1/pgbouncer.log', 'web1 web2 pool1'],
    ['mq1/error.log mq1/rabbit@mq1.log mq2/error.log', 'mq1 mq1 mq2'],
    ['web1.log web1/error.log', 'web1 web1'],
    ['worker-1/run_id=7/attempt=1.log worker-1/run_id=8/attempt=1.log', 'worker-1 worker-1'],
    [`pods/shop_api-0_${UID}/api/0.log pods/shop_db-0_${UID}/db/0.log`, 'api-0 db-0'],
    [`containers/api-0_shop_api-${'a1'.repeat(32)}.log`, 'api-0'],
    ['sosreport-db1-2026-03-02-abcdefg/messages sosreport-db2-2026-03-02-hijklmn/messages', 'db1 db2'],
  ])('finds the node of %s', (paths, names) => {
    expect(namesOf(paths.split(' ')).join(' ')).toBe(names);
  });

  it.each([
    ['stdin', '-'],
    ['pasted', '-'],
    ['pods/redis.log pods/rabbitmq.log pods/cart.log', 'redis rabbitmq cart'],
    ['logs/app.log', 'app'],
    ['staging-7/redis.log staging-7/etcd.log', 'redis etcd'],
    ['web1-access.log web2-access.log', 'web1-access web2-access'],
    ['eu/db-0.log eu/db-1.log us/db-0.log us/db-1.log', 'eu/db-0 eu/db-1 us/db-0 us/db-1'],
    ['eu/n1/app.log eu/n2/app.log us/n1/app.log us/n2/app.log', 'eu/n1 eu/n2 us/n1 us/n2'],
    ['db-0.log old/db-0.log', 'db-0 old/db-0'],
  ])('does not join or invent nodes for %s', (paths, names) => {
    expect(namesOf(paths.split(' ')).join(' ')).toBe(names);
  });
});
