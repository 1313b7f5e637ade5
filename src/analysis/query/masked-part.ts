/** Masks secrets in a part of a log record before a search sees it, so that matches cannot reveal a secret. */

import { isMaskedByContext, maskRewritten } from '#common/safety/mask-secrets';
import { REDACTED } from '#common/safety/secrets/redaction';
import type { LogEvent } from '#formats/logs/event';
import { ownLine } from '#formats/logs/fields/record-values';
import type { TableAccess } from '#telemetry/table/table-access';

/** Masks a line of a record, or its message. The key that marks a secret may be outside the message. */
export function maskPart({ mask }: TableAccess, event: LogEvent, text: string): string {
  const line = ownLine(event);
  if (text !== event.message || text === line || mask(line) === line) return mask(text);
  return isMaskedByContext(text, line) ? REDACTED : mask(maskRewritten(text, line));
}
