import { tmpdir } from 'node:os';
import { analyzeLogs } from '../../src/diagnosis/analyze-logs.ts';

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
