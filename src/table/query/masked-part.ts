import { isMaskedByContext, maskRewritten } from '../../common/safety/mask-secrets.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import type { LogEvent } from '../../logs/event.ts';
import { ownLine } from '../../logs/fields/record-values.ts';
import type { TableAccess } from '../table-access.ts';

/** A line of a record, or its message, as a search may see it. What marks a secret may be outside the message. */
export function maskPart({ mask }: TableAccess, event: LogEvent, text: string): string {
  const line = ownLine(event);
  if (text !== event.message || text === line || mask(line) === line) return mask(text);
  return isMaskedByContext(text, line) ? REDACTED : mask(maskRewritten(text, line));
}
