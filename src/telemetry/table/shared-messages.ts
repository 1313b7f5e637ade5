/**
 * Lets the forms that have the same message, under another level, status or layout, share what is learned from it.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { shapeOf } from '#formats/logs/templates/shape';
import type { Form } from './table.ts';

/** Up to this many forms, reading each one's own message takes no time worth saving. */
export const FEW_FORMS = 1_000;

/**
 * By form, the first message that differs from the form's own only in variable words. The result shows the wording of
 * the form's records, but not their values.
 */
export function sharedMessages(forms: readonly Form[]): string[] {
  const first = new Map<number, string>();
  return forms.map(({ message }) =>
    forms.length <= FEW_FORMS ? message : first.getOrInsert(shapeOf(message), message),
  );
}
