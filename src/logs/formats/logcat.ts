import { codeAt, MINUS, SLASH, SPACE } from '../../common/chars.ts';
import type { Level } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

function readLogcatBrief(text: string): ReadResult {
  const match = /^([VDIWEFA])\/([^( ][^(]{0,60})\( *(\d+)\): /.exec(text.slice(0, 90));
  if (!match) return undefined;
  return createEvent('logcat', text.slice(match[0].length), {
    level: levelOfPriority(match[1]),
    component: match[2]?.trim(),
    pid: Number(match[3]),
  });
}

function readTimedLogcat(text: string, pos: number, context: FormatContext): ReadResult {
  if (codeAt(text, pos + 2) !== SLASH) return undefined;
  const event = readLogcatBrief(text.slice(pos + 1));
  if (event !== undefined && !Array.isArray(event)) event.timeMs = context.time.ms;
  return event;
}

function readThreadTime(text: string, pos: number, context: FormatContext): ReadResult {
  if (codeAt(text, 2) !== MINUS && codeAt(text, pos + 1) !== SPACE) return undefined;
  const match = /^ +(\d{1,7}) +\d{1,7} ([VDIWEFA]) (?=\S)/.exec(text.slice(pos, pos + 32));
  const colon = match ? text.indexOf(': ', pos + match[0].length) : -1;
  if (!match || colon < 0 || colon - pos > 120) return undefined;
  return createEvent('logcat', text.slice(colon + 2), {
    timeMs: context.time.ms,
    level: levelOfPriority(match[2]),
    component: text.slice(pos + match[0].length, colon).trimEnd(),
    pid: Number(match[1]),
  });
}

/** `A` stands for a failed assertion. */
function levelOfPriority(letter = ''): Level | undefined {
  return letter === 'A' ? 'fatal' : levelOfLetter(codeAt(letter, 0));
}

/** Android's `logcat -v brief`. */
export const logcatBriefFormat: LogFormat = {
  name: 'logcat-brief',
  lead: /^[VDIWEFA]\//,
  parse: readLogcatBrief,
  samples: [{ text: 'W/Wifi( 123): scan failed', level: 'warn', message: 'scan failed' }],
};

/** `logcat -v time`. */
export const logcatTimeFormat: LogFormat = {
  name: 'logcat-time',
  after: 'time',
  lead: /^ [VDIWEFA]/,
  parse: readTimedLogcat,
  samples: [
    {
      text: '01-15 10:30:45.123 W/Wifi( 123): scan failed',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'scan failed',
    },
  ],
};

/** `logcat -v threadtime`. */
export const logcatThreadTimeFormat: LogFormat = {
  name: 'logcat-threadtime',
  after: 'time',
  lead: /^ [ \d]/,
  parse: readThreadTime,
  samples: [
    {
      text: '01-15 10:30:45.123  1234  5678 W Wifi: scan failed',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'scan failed',
    },
  ],
};
