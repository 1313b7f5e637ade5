import { COLON, codeAt } from '../../common/chars.ts';
import type { Level, LogEvent } from '../event.ts';
import { createEvent, type LogFormat } from './format.ts';

const DOTNET: ReadonlyMap<string, Level> = new Map([
  ['trce', 'trace'],
  ['dbug', 'debug'],
  ['info', 'info'],
  ['warn', 'warn'],
  ['fail', 'error'],
  ['crit', 'fatal'],
]);

export function readDotnetConsole(text: string): LogEvent | undefined {
  if (codeAt(text, 4) !== COLON) return undefined;
  const level = DOTNET.get(text.slice(0, 4));
  if (level === undefined) return undefined;
  const match = /^: ([\w.`+-]{1,200})\[\d+\](?: |$)/.exec(text.slice(4, 260));
  if (!match) return undefined;
  return createEvent('dotnet-console', text.slice(4 + match[0].length), { level, component: match[1] });
}

/** The .NET console logger. With a timestamp in front, the generic format calls this parser. */
export const dotnetConsoleFormat: LogFormat = {
  name: 'dotnet-console',
  lead: /^(?:tr|db|in|wa|fa|cr)/,
  parse: readDotnetConsole,
  samples: [{ text: 'fail: Shop.Orders[13]\n      boom', level: 'error', message: 'boom' }],
};
