import { createEvent, type LogFormat, type ReadResult } from './format.ts';

function readDmesg(text: string): ReadResult {
  const match = /^\[ {0,8}\d{1,8}\.\d{6}\] /.exec(text.slice(0, 24));
  return match ? createEvent('dmesg', text.slice(match[0].length), { component: 'kernel' }) : undefined;
}

/** The kernel ring buffer. Its clock counts from boot, so records have no time. */
export const dmesgFormat: LogFormat = {
  name: 'dmesg',
  lead: /^\[[ \d]/,
  parse: readDmesg,
  samples: [{ text: '[12345.678901] eth0: link down', message: 'eth0: link down' }],
};
