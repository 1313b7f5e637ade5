import { fileURLToPath } from 'node:url';
import { analyzeLogs } from '#index';

export interface Alarm {
  pattern: string;
  culprits: string[];
  /** To the second. */
  start: string | undefined;
}

/** The high and critical findings for a folder or file. */
export async function alarmsIn(path: string): Promise<Alarm[]> {
  const { findings = [] } = await analyzeLogs({ paths: [path], max_bytes: 40_000 });
  return findings
    .filter(({ severity }) => severity === 'critical' || severity === 'high')
    .map(({ pattern, culprits = [], start }) => ({ pattern, culprits, start: start?.slice(0, 19) }));
}

const ofRecordings = new Map<string, Promise<Alarm[]>>();

/** The alarms of a recording as it is stored. Many tests compare with them, so each is analyzed once. */
export function alarmsOf(recording: string): Promise<Alarm[]> {
  const alarms =
    ofRecordings.get(recording) ?? alarmsIn(fileURLToPath(new URL(`${recording}/logs`, import.meta.url)));
  ofRecordings.set(recording, alarms);
  return alarms;
}
