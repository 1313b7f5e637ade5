import { describe, expect, it } from 'vitest';
import { compareRotations, readRotation } from '#formats/files/rotation';

function inOrder(...paths: string[]): string[] {
  const known = new Set(paths);
  const rotations = paths.map((path) => ({ path, rotation: readRotation(path, (name) => known.has(name)) }));
  return rotations.sort((a, b) => compareRotations(a.rotation, b.rotation)).map(({ path }) => path);
}

function sourceOf(path: string, ...others: string[]): string {
  return readRotation(path, (name) => others.includes(name)).source;
}

describe('readRotation', () => {
  it.each([
    ['app.log', 'app.log'],
    ['app.log.1', 'app.log'],
    ['svc/app.log.2.gz', 'svc/app.log'],
    ['app.log.zst', 'app.log'],
    ['app-2026-11-01.log', 'app.log'],
    ['app.2026-11-01.3.log.gz', 'app.log'],
    ['app-2026-11-01T10-20-30.123.log', 'app.log'],
    ['app.log.20261101', 'app.log'],
    ['app.log-20261101.gz', 'app.log'],
    ['app.log.2026-11-01-13', 'app.log'],
    ['mongod.log.2026-11-01T10-00-00', 'mongod.log'],
    ['postgresql-2026-11-01_000000.log', 'postgresql.log'],
    ['kube/0.log.20261101-101500.gz', 'kube/0.log'],
    ['2026-11-01.log', 'log'],
    ['2026-11-01/app.log', 'app.log'],
    ['eu/2026/11/01/10/app.log.gz', 'eu/app.log'],
    ['20261101T1030Z/db-1/app.log', 'db-1/app.log'],
    ['2026-11-01/db-1/app.log', 'db-1/app.log'],
    ['a/20261101/server.log', 'a/server.log'],
    ['2026-11-01/01/server.log', '01/server.log'],
    ['release-2026-11-01/app.log', 'release-2026-11-01/app.log'],
    ['logs-from-etcd-in-etcd-0.log', 'etcd-0.log#etcd'],
    ['app.log.old', 'app.log'],
    ['web-0.previous.log', 'web-0.log'],
    ['web-0-previous.txt', 'web-0.txt'],
    ['preview.log', 'preview.log'],
    ['web-previous-year.log', 'web-previous-year.log'],
    ['pods/shop_web-0_3e14c8df-19ab-4c77-a276-0c5fd3a90b12/nginx/3.log', 'pods/web-0.log#nginx'],
    [
      'pods/shop_web-0_3e14c8df-19ab-4c77-a276-0c5fd3a90b12/nginx/3.log.20261101-101500.gz',
      'pods/web-0.log#nginx',
    ],
    [`web-0_shop_nginx-${'0a'.repeat(32)}.log`, 'web-0.log#nginx'],
    ['kubelet.host-1.root.log.INFO.20261101-101500.4711', 'host-1.log#kubelet.INFO'],
    ['cockroach.db-1.roach.2026-11-01T10_15_00Z.004711.log', 'db-1.log#cockroach'],
  ])('reads %s as a rotated file of %s', (path, source) => {
    expect(sourceOf(path)).toBe(path === '2026-11-01.log' ? 'log' : source);
  });

  it('takes a bare number for rotation only beside the file without it', () => {
    expect(sourceOf('syslog.1', 'syslog')).toBe('syslog');
    expect(sourceOf('node.1', 'node.2')).toBe('node.1');
    expect(sourceOf('app.1.log', 'app.log')).toBe('app.log');
    expect(sourceOf('redis.1.log', 'redis.2.log')).toBe('redis.1.log');
  });

  it.each([
    'etcd1.log',
    'node-2.log',
    'worker-20261.log',
    '0.log',
    '10.0.0.3.log',
    'app-20269999.log',
    'v1.2.3',
    'shop_web-0_nginx/3.log',
    'web-0_shop_nginx-0a0a.log',
    'kubelet.host-1.root.log',
  ])('leaves %s as it is', (name) => {
    expect(sourceOf(name)).toBe(name);
  });
});

describe('compareRotations', () => {
  it('puts numbered files oldest first and the live file last', () => {
    const pieces = ['app.log.10.gz', 'app.log.2.gz', 'app.log.1', 'app.log'];
    expect(inOrder(...pieces.toReversed())).toEqual(pieces);
  });

  it('puts the runs of a container in their order, rotated files of each before its last', () => {
    const folder = 'shop_web-0_3e14c8df-19ab-4c77-a276-0c5fd3a90b12/nginx';
    const pieces = ['9.log.20261101-101500', '9.log', '10.log'].map((name) => `${folder}/${name}`);
    expect(inOrder(...pieces.toReversed())).toEqual(pieces);
  });

  it('puts dated files by date, then by number', () => {
    const pieces = [
      'a-2026-10-31.1.log',
      'a-2026-11-01.1.log',
      'a-2026-11-01.2.log',
      'a-2026-11-01.10.log',
      'a.log',
    ];
    expect(inOrder(...pieces.toReversed())).toEqual(pieces);
  });

  it('keeps the files of one log together and counts numbers in names by value', () => {
    const pieces = ['node2.log.1', 'node2.log', 'node10.log.1', 'node10.log', 'x/a.log'];
    expect(inOrder(...pieces.toReversed())).toEqual(pieces);
  });
});

it('ignores the number of a repeated download, unless namesakes exist', () => {
  expect(sourceOf('db (1).log')).toBe('db.log');
  expect(sourceOf('db (1).log', 'db.log')).toBe('db (1).log');
  expect(sourceOf('db (1).log', 'db (2).log')).toBe('db (1).log');
});
