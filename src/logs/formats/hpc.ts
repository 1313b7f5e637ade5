import { codeAt, DOT, isDigit, SPACE, skipSpaces, tokenEnd } from '../../common/chars.ts';
import { readHostAndTag } from './envelopes/syslog-header.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

function readAlertLog(text: string, context: FormatContext): ReadResult {
  const label = text.indexOf(' ');
  if (label < 1 || label > 16 || !isDigit(codeAt(text, label + 1))) return undefined;
  const date = label + 12;
  if (codeAt(text, date - 1) !== SPACE || codeAt(text, date + 4) !== DOT || codeAt(text, date + 10) !== SPACE)
    return undefined;
  const nodeEnd = tokenEnd(text, date + 11);
  const node = text.slice(date + 11, nodeEnd);
  if (!context.time.readAt(text, nodeEnd + 1)) return undefined;
  const end = context.time.end;
  if (!isDigit(codeAt(text, nodeEnd + 1))) {
    const epochOk = context.time.readAt(text, label + 1);
    return readHostAndTag(text, end, { timeMs: epochOk ? context.time.ms : undefined, node }, context);
  }
  return readBlueGene(text, end, node, context.time.ms);
}

function readBlueGene(text: string, pos: number, node: string, timeMs: number): ReadResult {
  const ends = [pos];
  for (let i = 0; i < 4; i++) ends.push(tokenEnd(text, skipSpaces(text, ends[i] ?? pos)));
  const [, , typeEnd = 0, componentEnd = 0, levelEnd = 0] = ends;
  const component = text.slice(typeEnd + 1, componentEnd);
  const word = text.slice(componentEnd + 1, levelEnd);
  const level = word === 'FAILURE' ? 'error' : levelOfWord(word);
  return createEvent('ras', text.slice(levelEnd + 1), { timeMs, node, component, level });
}

/**
 * Supercomputer logs: an alert label, epoch seconds, a dotted date and the node. Then follows Blue Gene's
 * `time node TYPE COMPONENT LEVEL message`, or a syslog record (Thunderbird, Spirit, Liberty).
 */
export const hpcAlertFormat: LogFormat = {
  name: 'hpc-alert',
  lead: /^(?:-|[A-Z][A-Z])/,
  parse: readAlertLog,
  samples: [
    {
      text: '- 1705314645 2024.01.15 R02-M1 2024-01-15-10.30.45.123000 R02-M1 RAS KERNEL FATAL data TLB error',
      time: '2024-01-15T10:30:45.123Z',
      level: 'fatal',
      node: 'R02-M1',
      message: 'data TLB error',
    },
  ],
};
