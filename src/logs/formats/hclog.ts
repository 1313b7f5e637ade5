import { COLON, codeAt, isLetter, isUpper, SPACE, tokenEnd } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelBetween } from './text/levels.ts';
import { splitTrailingPairs } from './text/pairs.ts';

function readHclog(text: string, pos: number, context: FormatContext): ReadResult {
  const close = text.indexOf(']', pos);
  if (close < 0 || close - pos > 9) return undefined;
  const level = levelBetween(text, pos + 2, close);
  const gap = close - pos === 6 ? 2 : 1;
  if (level === undefined || !isUpper(codeAt(text, pos + 2))) return undefined;
  let at = close + 1;
  for (let i = 0; i < gap; i++) if (codeAt(text, at++) !== SPACE) return undefined;
  const end = tokenEnd(text, at);
  if (!isLetter(codeAt(text, at)) || codeAt(text, end - 1) !== COLON) return undefined;
  const { message, fields } = splitTrailingPairs(text.slice(end + 1));
  return createEvent('hclog', message, {
    timeMs: context.time.ms,
    level,
    component: text.slice(at, end - 1),
    fields,
  });
}

/** HashiCorp's hclog (Consul, Vault, Nomad). */
export const hclogFormat: LogFormat = {
  name: 'hclog',
  after: 'time',
  lead: /^ \[/,
  parse: readHclog,
  samples: [
    {
      text: '2024-01-15T10:30:45.123Z [WARN]  agent.server.raft: failed to contact: server-id=2',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      message: 'failed to contact',
    },
  ],
};
