import { codeAt, EQUALS } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult, WORD_LEAD } from './format.ts';
import { roleOfKey } from './json/keys.ts';
import { recordOfMembers } from './json/record.ts';
import { keyEndAt, logfmtFields } from './text/pairs.ts';

function readLogfmt(text: string, context: FormatContext): ReadResult {
  const keyEnd = keyEndAt(text, 0);
  if (keyEnd === 0 || codeAt(text, keyEnd) !== EQUALS) return undefined;
  const fields = logfmtFields(text, 0);
  if (fields === undefined) return undefined;
  const roles = new Set<string>();
  for (const key in fields) {
    const role = roleOfKey(key)?.role;
    if (role !== undefined) roles.add(role);
  }
  const hasHeaderKey = roles.has('time') || roles.has('level');
  if (!hasHeaderKey || roles.size < 2) return undefined;
  const event = recordOfMembers(fields, text, context);
  return createEvent('logfmt', event.message, event);
}

/** `key=value key="quoted value"` lines with a time or a level, and at least one more known field. */
export const logfmtFormat: LogFormat = {
  name: 'logfmt',
  lead: WORD_LEAD,
  parse: readLogfmt,
  samples: [
    {
      text: 'time=2024-01-15T10:30:45.123Z level=INFO msg=compacted level=0',
      time: '2024-01-15T10:30:45.123Z',
      level: 'info',
      message: 'compacted',
    },
    {
      text: 'ts=2024-01-15T10:30:45.123Z level=error msg="no leader"',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'no leader',
    },
  ],
};
