import { quoteLine } from '../../safety/quote-line.ts';

/** Makes text safe for a diagram: sanitized, redacted, on one line and truncated. */
export function label(text: string, maxChars = 80): string {
  return quoteLine(text, maxChars).replaceAll('\t', ' ');
}
