import { type LogEvent } from '../event.ts';
import { createEvent, type ReadResult } from './format.ts';

const HEAD = /^API: [A-Z]\w{1,60}(?:$|[(.])/;
const MEMBER = /^(?: +\S|(?:Time|DeploymentID|RequestID|RemoteHost|Host|UserAgent|Error): )/;
const TIME = /^Time: (\d{2}):(\d{2}):(\d{2}) UTC (\d{2})\/(\d{2})\/(\d{4})$/;

/** Reads the head of an error on MinIO's console; its time, its text and the stack follow, a line each. */
export function readMinio(text: string): ReadResult {
  return HEAD.test(text) ? createEvent('minio', '', { level: 'error' }) : undefined;
}

/** Whether a line belongs to the error that is open. */
export function continuesMinio(text: string): boolean {
  return MEMBER.test(text);
}

/** Gives an error of MinIO its time and its message. */
export function finishMinio(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const lines = rest.map((line) => line.trimEnd());
  for (const line of lines) {
    const [, hour, minute, second, month, day, year] = (TIME.exec(line) ?? []).map(Number);
    if (year === undefined) continue;
    event.timeMs = Date.UTC(year, Number(month) - 1, day, hour, minute, second);
    break;
  }
  event.message = lines.find((line) => line.startsWith('Error: '))?.slice(7) ?? raw;
}
