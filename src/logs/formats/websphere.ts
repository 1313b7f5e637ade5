import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

function readWebsphere(text: string, pos: number, context: FormatContext): ReadResult {
  const match = /^\] [0-9a-f]{8} (\S{1,40}) +([A-Z]) +(?=\S)/.exec(text.slice(pos, pos + 91));
  if (!match) return undefined;
  const level = match[2] === 'A' || match[2] === 'O' ? 'info' : levelOfLetter(match[2]?.charCodeAt(0) ?? 0);
  return createEvent('websphere', text.slice(pos + match[0].length), {
    timeMs: context.time.ms,
    level: level ?? 'info',
    component: match[1],
  });
}

/** WebSphere's basic format: time, thread, component, event type and message. */
export const websphereFormat: LogFormat = {
  name: 'websphere',
  after: 'bracketed-time',
  lead: /^\] /,
  parse: readWebsphere,
  samples: [
    {
      text: '[1/15/24 10:30:45:123 UTC] 00000001 WsServerImpl  E   boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
