import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

/** Reads WebSphere behind its bracketed time: `00000001 WsServerImpl  E   message`. */
export function readWebsphere(text: string, pos: number, context: FormatContext): ReadResult {
  const match = /^ [0-9a-f]{8} (\S{1,40}) +([A-Z]) +(?=\S)/.exec(text.slice(pos, pos + 90));
  if (!match) return undefined;
  const level = match[2] === 'A' || match[2] === 'O' ? 'info' : levelOfLetter(match[2]?.charCodeAt(0) ?? 0);
  return createEvent('websphere', text.slice(pos + match[0].length), {
    timeMs: context.time.ms,
    level: level ?? 'info',
    component: match[1],
  });
}
