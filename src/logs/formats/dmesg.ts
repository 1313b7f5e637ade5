import { createEvent, type ReadResult } from './format.ts';

/** Reads the kernel's ring buffer: `[12345.678901] text`; its clock counts from the start of the machine, so it gives no time. */
export function readDmesg(text: string): ReadResult {
  const match = /^\[ {0,8}\d{1,8}\.\d{6}\] /.exec(text.slice(0, 24));
  return match ? createEvent('dmesg', text.slice(match[0].length), { component: 'kernel' }) : undefined;
}
