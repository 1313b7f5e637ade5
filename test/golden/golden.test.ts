import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { analyzeLogs } from '../../src/index.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));
const expectation = z.strictObject({
  what: z.string(),
  quiet: z.boolean().optional(),
  first: z
    .strictObject({
      pattern: z.array(z.string()),
      culprits: z.array(z.string()).optional(),
      startNear: z.iso.datetime(),
      withinS: z.number().default(10),
    })
    .optional(),
});

/** The first finding of these is not the injected fault, its node or its start. They must not blame another node. */
const UNNAMED = [
  'bird-cut-pair',
  'etcd-quorum-paused',
  'galera-transfer-denied',
  'moosefs-master-pause',
  'mosquitto-site-cut-off',
  'nats-leader-cut-off',
  'ovsdb-leader-crash',
  'pgpool-watchdog-pause',
  'postgres-two-primaries',
  'redis-crash-loop',
  'redis-sentinel-cut-pair',
  'serf-one-way',
];

/** Recordings of real clusters, with a fault injected or none. */
describe('recorded incidents', () => {
  const cases = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  it.each(cases.map((entry) => entry.name))('%s', async (name) => {
    const { quiet, first: expected } = expectation.parse(
      JSON.parse(readFileSync(`${folder}${name}/expect.json`, 'utf8')),
    );
    const { root, findings = [] } = await analyzeLogs({
      paths: [`${folder}${name}/logs`],
      max_bytes: 40_000,
    });
    const alarms = findings.filter(({ severity }) => severity === 'critical' || severity === 'high');
    if (quiet) expect(alarms.map(({ title }) => title)).toEqual([]);
    const [first] = findings;
    if (expected?.culprits && (first?.confirmed || !UNNAMED.includes(name)))
      expect(first?.culprits?.toSorted()).toEqual(expected.culprits.toSorted());
    if (expected && !UNNAMED.includes(name)) {
      expect(expected.pattern).toContain(first?.pattern);
      const offMs = Math.abs(Date.parse(first?.start ?? '') - Date.parse(expected.startNear));
      expect(offMs).toBeLessThan(expected.withinS * 1_000);
    }
    for (const { file, line, text = '' } of findings.flatMap(({ evidence = [] }) => evidence))
      expect(readFileSync(`${root}/${file}`, 'utf8').split('\n')[line - 1]).toContain(text.replace(/…$/, ''));
  });
});
