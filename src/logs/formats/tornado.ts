import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { levelOfLetter } from './text/levels.ts';

const TORNADO = /^\[[DIWEC] (\d[\d :.-]{7,26}) ([A-Za-z_][^\]]{0,120})\] /;

/** Reads Tornado and Jupyter: `[W 2024-01-15 10:30:45.123 JupyterHub app:123] text`. */
export function readTornado(text: string, context: FormatContext): ReadResult {
  const [header, time = '', component] = TORNADO.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(time, 0)) return undefined;
  const level = text[1] === 'C' ? 'fatal' : levelOfLetter(codeAt(text, 1));
  return createEvent('tornado', text.slice(header.length), { timeMs: context.time.ms, level, component });
}
