import { createEvent, type ReadResult } from './format.ts';

/** Reads ArcSight's `CEF:0|vendor|product|version|id|name|severity|pairs`. */
export function readCef(text: string): ReadResult {
  if (!text.startsWith('CEF:')) return undefined;
  const [, vendor, product, , , name, severity] = text.split('|', 7);
  if (name === undefined || severity === undefined) return undefined;
  const grade = /^\d+$/.test(severity) ? Number(severity) : { Low: 2, Medium: 5, High: 7 }[severity];
  const level =
    grade === undefined
      ? 'fatal'
      : grade <= 3
        ? 'info'
        : grade <= 6
          ? 'warn'
          : grade <= 8
            ? 'error'
            : 'fatal';
  return createEvent('cef', name, { level, component: `${vendor} ${product}` });
}
