import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { roleOfKey } from './json/keys.ts';
import { recordOfMembers } from './json/record.ts';
import { EQUALS } from './text/chars.ts';
import { keyEndAt, logfmtFields } from './text/pairs.ts';

/** Reads `key=value key="quoted value"` lines that carry a time, a level or a message. */
export function readLogfmt(text: string, context: FormatContext): ReadResult {
  const keyEnd = keyEndAt(text, 0);
  if (keyEnd === 0 || codeAt(text, keyEnd) !== EQUALS) return undefined;
  const fields = logfmtFields(text, 0, true);
  if (fields === undefined) return undefined;
  const roles = new Set<string>();
  for (const key in fields) {
    const role = roleOfKey(key)?.role;
    if (role !== undefined) roles.add(role);
  }
  const telling = roles.has('time') || roles.has('level');
  if (!telling || roles.size < 2) return undefined;
  const event = recordOfMembers(fields, text, context);
  return createEvent('logfmt', event.message, event);
}
