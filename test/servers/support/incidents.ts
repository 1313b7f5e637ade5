// Recorded incidents as a collector would store them.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventsOfText } from '#formats/logs/text-events';

/** Sessions with one log file per node. */
export const INCIDENTS = ['etcd-leader-cut-off', 'patroni-leader-cut-off', 'rabbitmq-one-link-lost'];

export interface StoredLine {
  node: string;
  /** Never decreases within a node, and differs from line to line. */
  timeNs: bigint;
  text: string;
}

/** Each line is a record. One without a time of its own follows the line before it. */
export function loadIncident(name: string) {
  const folder = fileURLToPath(new URL(`../../../sessions/${name}/logs`, import.meta.url));
  const lines: StoredLine[] = [];
  for (const file of readdirSync(folder)) {
    const text = readFileSync(join(folder, file), 'utf8');
    const { events } = eventsOfText(text, { nowMs: statSync(join(folder, file)).mtimeMs });
    const times = new Map(events.map(({ line, timeMs }) => [line, timeMs]));
    let timeNs = toNanos(events.find(({ timeMs }) => timeMs !== undefined)?.timeMs ?? 0);
    for (const [index, line] of text.replace(/\n$/, '').split('\n').entries()) {
      const own = toNanos(times.get(index + 1) ?? 0);
      timeNs = own > timeNs ? own : timeNs + 1n;
      lines.push({ node: file.replace(/\.log$/, ''), timeNs, text: line });
    }
  }
  lines.sort((a, b) => Number(a.timeNs - b.timeNs));
  const iso = (line: StoredLine | undefined, marginMs: number) =>
    new Date(Number((line?.timeNs ?? 0n) / 1_000_000n) + marginMs).toISOString();
  return { folder, lines, since: iso(lines[0], -1000), until: iso(lines.at(-1), 1000) };
}

function toNanos(timeMs: number): bigint {
  return BigInt(Math.floor(timeMs)) * 1_000_000n;
}
