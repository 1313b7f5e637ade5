import { isMaskedByContext, maskRewritten } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { LogEvent } from '#formats/logs/event';
import { ownLine } from '#formats/logs/fields/record-values';
import type { TableAccess } from '#telemetry/table/table-access';

/** A line of a record, or its message, as a search may see it. What marks a secret may be outside the message. */
export function maskPart({ mask }: TableAccess, event: LogEvent, text: string): string {
  const line = ownLine(event);
  if (text !== event.message || text === line || mask(line) === line) return mask(text);
  return isMaskedByContext(text, line) ? REDACTED : mask(maskRewritten(text, line));
}
