/** Lets the forms that have the same message, under another level, status or layout, share what is learned from it. */

import { shapeOf } from '#formats/logs/templates/shape';
import type { Form } from './table.ts';

/** Up to this many forms, reading each one's own message takes no time worth saving. */
export const FEW_FORMS = 1_000;

/**
 * By form, the first message that differs from its own only in variable words. Like a form's own message, it speaks for
 * the wording and never for values.
 */
export function sharedMessages(forms: readonly Form[]): string[] {
  const first = new Map<number, string>();
  return forms.map(({ message }) =>
    forms.length <= FEW_FORMS ? message : first.getOrInsert(shapeOf(message), message),
  );
}
