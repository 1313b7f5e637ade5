import { codeAt } from '../times/code-at.ts';
import { unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { SPACE } from './text/chars.ts';

/** The container runtime's envelope: `TIME stdout F text`. */
export function readCri(text: string, pos: number, context: FormatContext): ReadResult {
  const stream = text.startsWith('stdout ', pos + 1) || text.startsWith('stderr ', pos + 1);
  const tag = codeAt(text, pos + 8);
  if (!stream || (tag !== 70 && tag !== 80) || (codeAt(text, pos + 9) !== SPACE && text.length > pos + 9))
    return undefined;
  return unwrap(text.slice(pos + 10), 'cri', { timeMs: context.time.ms }, context);
}
