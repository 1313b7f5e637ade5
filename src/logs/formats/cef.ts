import type { Level } from '../event.ts';
import { createEvent, type LogFormat, type ReadResult } from './format.ts';

function readCef(text: string): ReadResult {
  if (!text.startsWith('CEF:')) return undefined;
  const [, vendor, product, , , name, severity] = text.split('|', 7);
  if (name === undefined || severity === undefined) return undefined;
  return createEvent('cef', name, { level: levelOfCefSeverity(severity), component: `${vendor} ${product}` });
}

/** The severity is 0 to 10, or `Low`, `Medium`, `High` or `Very-High`. */
function levelOfCefSeverity(severity: string): Level {
  const grade = /^\d+$/.test(severity) ? Number(severity) : { Low: 2, Medium: 5, High: 7 }[severity];
  if (grade === undefined || grade > 8) return 'fatal';
  if (grade > 6) return 'error';
  return grade > 3 ? 'warn' : 'info';
}

/** ArcSight's Common Event Format: `CEF:0|vendor|product|version|id|name|severity|pairs`. */
export const cefFormat: LogFormat = {
  name: 'cef',
  lead: /^CE/,
  parse: readCef,
  samples: [
    { text: 'CEF:0|Acme|Firewall|1.0|100|port scan|7|src=10.0.0.1', level: 'error', message: 'port scan' },
  ],
};
