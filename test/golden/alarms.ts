import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';

export interface Alarm {
  pattern: string;
  culprits: string[];
  start: string | undefined;
}

/** The high and critical findings for a folder or file. */
export async function alarmsIn(path: string): Promise<Alarm[]> {
  const request = { paths: [path], max_findings: 10 };
  const { analysis } = await analyzeLogs(request, { baseFolder: tmpdir() });
  return analysis.findings
    .filter(({ severity }) => severity === 'critical' || severity === 'high')
    .map(({ pattern, culprits, start }) => ({ pattern, culprits, start }));
}

const ofRecordings = new Map<string, Promise<Alarm[]>>();

/** The alarms of a recording as it is stored. Many tests compare with them, so each is analyzed once. */
export function alarmsOf(recording: string): Promise<Alarm[]> {
  const alarms =
    ofRecordings.get(recording) ?? alarmsIn(fileURLToPath(new URL(`${recording}/logs`, import.meta.url)));
  ofRecordings.set(recording, alarms);
  return alarms;
}
