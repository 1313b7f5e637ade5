/** A fault as its user writes it, in a system file or after `--fault`. Each action says which of these keys it takes. */

import * as z from 'zod';

export const ACTIONS = ['hold', 'cut', 'pause', 'isolate', 'kill', 'partition'] as const;
export type Action = (typeof ACTIONS)[number];
const MAX_MS = 3_600_000;

/** YAML reads `404` as a number. */
const text = z.preprocess((value) => (typeof value === 'number' ? String(value) : value), z.string().min(1));

const services = z.union([text, z.array(text).min(1)], { error: 'expected a name, or a list of names' });

/** Chooses an event: the nth that has some words, and perhaps a sender and a receiver. */
const selectorSchema = z.strictObject({
  on: text.describe('Text or /regex/ in a message'),
  nth: z.int().min(1).describe('Which match').optional(),
  from: text.describe('Sender').optional(),
  to: text.describe('Receiver').optional(),
});
export type Selector = z.infer<typeof selectorSchema>;

export const faultSchema = z.strictObject({
  action: z.enum(ACTIONS).describe('What to do'),
  ...selectorSchema.shape,
  reply: z.boolean().describe('Act on its reply').optional(),
  ms: z.number().min(1).max(MAX_MS).describe('Duration').optional(),
  until: z
    .union([text, selectorSchema], { error: 'expected a text, or a mapping of on, nth, from and to' })
    .describe('The message that ends a hold')
    .optional(),
  target: services.describe('Service to hit, or NAME.leader or NAME.follower').optional(),
  others: services.describe("Partition's other side").optional(),
  direction: z.enum(['in', 'out']).describe('Partition only this way').optional(),
  reset: z.boolean().describe('Partition closes connections').optional(),
});

export type Fault = z.infer<typeof faultSchema>;

/** The event that ends a fault, in its long form. */
export function untilOf({ until }: Pick<Fault, 'until'>): Selector | undefined {
  return typeof until === 'string' ? { on: until } : until;
}

/** A fault as YAML on one line, which `--fault` takes. */
export function formatFault(fault: Fault): string {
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
