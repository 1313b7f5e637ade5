import { type Level, type LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { createEvent } from './format.ts';

const DOTNET: ReadonlyMap<string, Level> = new Map([
  ['trce', 'trace'],
  ['dbug', 'debug'],
  ['info', 'info'],
  ['warn', 'warn'],
  ['fail', 'error'],
  ['crit', 'fatal'],
]);

/** Reads .NET's console logger: `fail: Category.Name[13]`, the message indented on the next line. */
export function readDotnetConsole(text: string): LogEvent | undefined {
  if (codeAt(text, 4) !== 58) return undefined;
  const level = DOTNET.get(text.slice(0, 4));
  if (level === undefined) return undefined;
  const match = /^: ([\w.`+-]{1,200})\[\d+\](?: |$)/.exec(text.slice(4, 260));
  if (!match) return undefined;
  return createEvent('dotnet-console', text.slice(4 + match[0].length), { level, component: match[1] });
}
