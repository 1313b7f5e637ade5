/** A fault as its user writes it, in a system file or after `--fault`. */

import * as z from 'zod';

export const ACTIONS = ['hold', 'cut', 'pause', 'isolate', 'kill'] as const;
export type Action = (typeof ACTIONS)[number];
const MAX_MS = 3_600_000;

/** Whether an action is aimed at a process, and not at a message. */
export function hitsProcess(action: Action): action is 'pause' | 'isolate' | 'kill' {
  return action !== 'hold' && action !== 'cut';
}

export function isDelay(action: Action): boolean {
  return action !== 'cut' && action !== 'kill';
}

/** YAML reads `404` as a number. */
const text = z.preprocess((value) => (typeof value === 'number' ? String(value) : value), z.string().min(1));

export const faultSchema = z
  .strictObject({
    action: z.enum(ACTIONS).describe('What to do'),
    on: text.describe('Text or /regex/ in a message'),
    nth: z.int().min(1).describe('Which match').optional(),
    from: text.describe('Sender').optional(),
    to: text.describe('Receiver').optional(),
    reply: z.boolean().describe('Act on its reply').optional(),
    ms: z.number().min(1).max(MAX_MS).describe('Duration').optional(),
    until: z
      .union(
        [
          text,
          z.strictObject({
            on: text,
            nth: z.int().min(1).optional(),
            from: text.optional(),
            to: text.optional(),
          }),
        ],
        {
          error: 'expected a text, or a mapping of on, nth, from and to',
        },
      )
      .describe('End a hold once this message has completed')
      .optional(),
    target: text.describe('Service to hit').optional(),
  })
  .superRefine(({ action, ms, target }, context) => {
    const refuse = (key: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [key], message });
    if (isDelay(action) && ms === undefined) refuse('ms', `is missing: ${action} needs a duration`);
    if (!isDelay(action) && ms !== undefined) refuse('ms', `${action} has no duration`);
    if (!hitsProcess(action) && target !== undefined)
      refuse('target', `${action} acts on a message; choose it with "from" and "to"`);
  });

export type Fault = z.infer<typeof faultSchema>;

/** A fault as YAML on one line, which `--fault` takes. */
export function formatFault(fault: Fault): string {
  // The shells of Windows do not agree on how to pass a double quote on.
  const quote = (value: unknown): string =>
    process.platform === 'win32' && typeof value === 'string' && !/\p{Cc}/u.test(value)
      ? `'${value.replaceAll("'", "''")}'`
      : JSON.stringify(value);
  const members = Object.entries(fault).map(
    ([key, value]) => `${key}: ${key === 'action' ? value : quote(value)}`,
  );
  return `{${members.join(', ')}}`;
}
