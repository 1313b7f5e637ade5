import { digitsEnd } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfMnemonic } from './text/levels.ts';

function readDeviceLine(text: string, context: FormatContext): ReadResult {
  const number = digitsEnd(text, 0);
  const clock = number > 0 && text.startsWith(': ', number) ? number + 2 : number;
  const start = text.startsWith('*', clock) || text.startsWith('.', clock) ? clock + 1 : clock;
  if (!context.time.readAt(text, start)) return undefined;
  const mnemonic = /^[\w ]{0,8}: (%[\w-]{3,100}): /.exec(
    text.slice(context.time.end, context.time.end + 120),
  );
  const name = mnemonic?.[1];
  const level = name === undefined ? undefined : levelOfMnemonic(name);
  if (mnemonic === null || level === undefined) return undefined;
  return createEvent('network-device', text.slice(context.time.end + mnemonic[0].length), {
    timeMs: context.time.ms,
    level,
    component: name,
  });
}

/** The local log of a router or switch, with or without a sequence number in front. */
export const networkDeviceFormat: LogFormat = {
  name: 'network-device',
  lead: /^[\d*.]/,
  parse: readDeviceLine,
  samples: [
    {
      text: '*Jan 15 10:30:45.123: %LINK-3-UPDOWN: Interface Gi0/1 is down',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'Interface Gi0/1 is down',
    },
  ],
};
