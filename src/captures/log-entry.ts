import type { Entry } from './entry.ts';

/** A log record as a database stores it. */
export interface StoredLog {
  node: string;
  /** Nanoseconds since the epoch. */
  timeNs: bigint;
  /** The line as the program wrote it, or only its message. May have several lines. */
  text: string;
  /** The severity, if it is stored apart from the text. */
  level?: string;
  /** What a collector parsed out of the line or added to it: trace id, logger, error. Not the labels of the node. */
  fields?: Readonly<Record<string, unknown>>;
}

/** `2026-11-02T10:00:00.123456789Z` */
export function formatNanos(timeNs: bigint): string {
  const seconds = new Date(Number(timeNs / 1_000_000_000n) * 1000).toISOString().slice(0, 19);
  return `${seconds}.${String(timeNs % 1_000_000_000n).padStart(9, '0')}Z`;
}

/** A record as lines of its node's file. Each line gets the stored time as a prefix, as with `kubectl logs --timestamps`. */
export function logEntry({ node, timeNs, text }: StoredLog): Entry {
  const time = formatNanos(timeNs);
  const lines = text.replace(/\r?\n$/, '').split('\n');
  return { file: [`${node}.log`], text: lines.map((line) => `${time} ${line}`).join('\n') };
}
