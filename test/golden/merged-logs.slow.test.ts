import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { type Alarm, alarmsIn, alarmsOf } from './alarms.ts';

const RECORDINGS = [
  'etcd-healthy-rolling-restart',
  'rabbitmq-network-partition',
  'redis-sentinel-cut-pair',
  'zookeeper-process-pause',
];

/** How collectors put the logs of several nodes into one file: the line of `node`, labelled. */
const POD = '-7f9c8d6b5-x2k4q';
const LABELS: Record<string, (node: string, line: string) => string> = {
  'docker compose': (node, line) => `${node.padEnd(12)} | ${line}`,
  'docker compose with numbers': (node, line) => `${`${node}-1`.padEnd(14)} | ${line}`,
  kubectl: (node, line) => `[pod/${node}${POD}/${node}] ${line}`,
  'fluent bit': (node, line) =>
    JSON.stringify({ log: line, kubernetes: { pod_name: `${node}${POD}`, container_name: node } }),
  'a shipper': (node, line) => JSON.stringify({ kubernetes: { pod: { name: node } }, message: line }),
};

/** The alarms, with service names for culprits. */
function byService(alarms: Alarm[]): Alarm[] {
  return alarms.map((each) => ({ ...each, culprits: each.culprits.map(withoutInstance) }));
}

const withoutInstance = (name: string): string => name.replace(POD, '').replace(/-1$/, '');

describe('logs of several nodes in one file give the same findings as separate files', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'merged-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each(RECORDINGS.flatMap((name) => Object.keys(LABELS).map((by) => [name, by] as const)))(
    '%s, labelled by %s',
    async (name, by) => {
      const logs = fileURLToPath(new URL(`${name}/logs`, import.meta.url));
      const merged = readdirSync(logs).flatMap((file) =>
        readFileSync(join(logs, file), 'utf8')
          .split('\n')
          .filter((line) => line !== '')
          .map((line) => LABELS[by]?.(basename(file, '.log'), line) ?? line),
      );
      const path = join(folder, `${name}-${by.replace(' ', '-')}.log`);
      writeFileSync(path, `${merged.join('\n')}\n`);
      expect(byService(await alarmsIn(path))).toEqual(byService(await alarmsOf(name)));
    },
  );
});

it.each(RECORDINGS)(
  '%s gives the same findings as `gcloud logging read` prints it: indented, newest first',
  async (name) => {
    const logs = fileURLToPath(new URL(`${name}/logs`, import.meta.url));
    const entries = readdirSync(logs).flatMap((file) =>
      eventsOfText(readFileSync(join(logs, file), 'utf8')).events.flatMap(({ raw, rest = [], timeMs = 0 }) =>
        [raw, ...rest].map((textPayload) => ({
          resource: { labels: { pod_name: basename(file, '.log') } },
          textPayload,
          timestamp: new Date(timeMs).toISOString(),
        })),
      ),
    );
    const newestFirst = entries.sort((a, b) => a.timestamp.localeCompare(b.timestamp)).reverse();
    const folder = temporaryFolder({ 'logs.json': JSON.stringify(newestFirst, null, 2) });
    expect(byService(await alarmsIn(folder))).toEqual(byService(await alarmsOf(name)));
  },
);
