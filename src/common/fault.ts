/**
 * The parts that all *faults* share. A fault is a disturbance that an experiment injects into a running system. Its
 * *action* says what happens, such as `kill`. Its *selector* chooses the *event*, such as a message, that sets it
 * off. A *trigger* is both together. The settings of each action are in `experiments/faults`.
 */

import * as z from 'zod';

export const ACTION_NAMES = ['hold', 'cut', 'pause', 'isolate', 'kill', 'partition'] as const;
export type Action = (typeof ACTION_NAMES)[number];

/** YAML reads `404` as a number. */
export const text = z.preprocess(
  (value) => (typeof value === 'number' ? String(value) : value),
  z.string().min(1),
);

/** `agent.mjs:9` */
const sourceLine = text.refine(
  (line) => splitLine(line) !== undefined,
  'expected a file and a line, such as agent.mjs:9',
);

/**
 * Chooses the nth event that contains some text or comes from a source line, optionally with a given sender and
 * receiver.
 */
export const selectorSchema = z.strictObject({
  on: text.describe('Text or /regex/').optional(),
  at: sourceLine.describe('FILE:LINE').optional(),
  nth: z.int().min(1).describe('Nth match').optional(),
  from: text.describe('Sender').optional(),
  to: text.describe('Receiver').optional(),
});
export type Selector = z.infer<typeof selectorSchema>;

/** Undefined unless the text is `FILE:LINE`. */
export function splitLine(site: string): { file: string; line: number } | undefined {
  const colon = site.lastIndexOf(':');
  const digits = site.slice(colon + 1);
  return colon > 0 && /^[1-9]\d{0,8}$/.test(digits)
    ? { file: site.slice(0, colon), line: Number(digits) }
    : undefined;
}

export const triggerSchema = z.strictObject({
  action: z.enum(ACTION_NAMES).describe('Effect'),
  ...selectorSchema.shape,
  reply: z.boolean().describe('Hit its reply').optional(),
});
export type Trigger = z.infer<typeof triggerSchema>;

/** The event that ends a fault, in its long form. */
export function untilOf({ until }: { readonly until?: string | Selector | undefined }): Selector | undefined {
  return typeof until === 'string' ? { on: until } : until;
}

/** `on "PUT /tasks" at agent.mjs:9`, or either half. @param quote shortens a text for an answer */
export function describeSelector(
  { on, at }: Pick<Selector, 'on' | 'at'>,
  quote: (text: string) => string = String,
): string {
  return [on && `on "${quote(on)}"`, at && `at ${quote(at)}`].filter(Boolean).join(' ');
}

/** A fault as YAML on one line, which `--fault` takes. */
export function formatFault(fault: Trigger): string {
  return formatMapping(fault);
}

function formatMapping(mapping: object): string {
  const members = Object.entries(mapping).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}: ${key === 'action' ? value : formatValue(value)}`,
  );
  return `{${members.join(', ')}}`;
}

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value === 'object' && value !== null) return formatMapping(value);
  // The shells of Windows do not agree on how to pass a double quote on.
  return process.platform === 'win32' && typeof value === 'string' && !/\p{Cc}/u.test(value)
    ? `'${value.replaceAll("'", "''")}'`
    : JSON.stringify(value);
}
