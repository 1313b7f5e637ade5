import { codeAt, SPACE } from '../../common/chars.ts';
import { unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

function readCri(text: string, pos: number, context: FormatContext): ReadResult {
  const stream = text.startsWith('stdout ', pos + 1) || text.startsWith('stderr ', pos + 1);
  const tag = text[pos + 8];
  if (!stream || (tag !== 'F' && tag !== 'P') || (codeAt(text, pos + 9) !== SPACE && text.length > pos + 9))
    return undefined;
  return unwrap(text.slice(pos + 10), 'cri', { timeMs: context.time.ms }, context);
}

/** The envelope of Kubernetes container runtimes. `envelopes/partial-lines.ts` joins `P` lines beforehand. */
export const criFormat: LogFormat = {
  name: 'cri',
  after: 'time',
  lead: /^ s/,
  parse: readCri,
  samples: [
    {
      text: '2024-01-15T10:30:45.123456789Z stdout F listening',
      time: '2024-01-15T10:30:45.123Z',
      message: 'listening',
    },
  ],
};
