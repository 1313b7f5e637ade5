import type { LogEvent } from '../event.ts';
import { createEvent, type LogFormat, type ReadResult } from './format.ts';

const HEAD = /^API: [A-Z]\w{1,60}(?:$|[(.])/;
const MEMBER = /^(?: +\S|(?:Time|DeploymentID|RequestID|RemoteHost|Host|UserAgent|Error): )/;
const TIME = /^Time: (\d{2}):(\d{2}):(\d{2}) UTC (\d{2})\/(\d{2})\/(\d{4})$/;

function readMinio(text: string): ReadResult {
  return HEAD.test(text) ? createEvent('minio', '', { level: 'error' }) : undefined;
}

function finishMinio(event: LogEvent): void {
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

/** Errors on MinIO's console. The time, the message and the stack follow the first line. */
export const minioFormat: LogFormat = {
  name: 'minio',
  lead: /^AP/,
  parse: readMinio,
  takesLine: (_record, text) => MEMBER.test(text),
  finish: finishMinio,
  samples: [
    {
      text: 'API: SYSTEM()\nTime: 10:30:45 UTC 01/15/2024\nError: drive not found',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      message: 'drive not found',
    },
  ],
};
