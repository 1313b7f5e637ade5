/** Parses logfmt lines, such as `level=error msg="no leader"`. */

import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { roleOfKey } from './json/keys.ts';
import { recordOfMembers } from './json/record.ts';
import { logfmtFields } from './text/pairs.ts';

function readLogfmt(text: string, context: FormatContext): ReadResult {
  const fields = /^[A-Za-z][\w./@-]{0,63}=/.test(text) ? logfmtFields(text, 0) : undefined;
  if (fields === undefined) return undefined;
  const roles = new Set(Object.keys(fields).flatMap((key) => roleOfKey(key)?.role ?? []));
  if (!(roles.has('time') || roles.has('level')) || roles.size < 2) return undefined;
  const event = recordOfMembers(fields, text, context);
  return createEvent('logfmt', event.message, event);
}

/** `key=value key="quoted value"` lines with a time or a level, and at least one more known field. */
export const logfmtFormat: LogFormat = {
  name: 'logfmt',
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
