/** What the argument schemas of all tools share. */

import { z } from 'zod';
import { flag } from './flags.ts';
import { MAX_ANSWER_BYTES } from './size/fit-to-size.ts';

/** Default size of structuredContent, in bytes. */
export const DEFAULT_MAX_BYTES = 16_000;

/** A larger size than the maximum is not an error: it is parsed as the maximum. */
export const maxBytesParam = z
  .int()
  .min(2000)
  .overwrite((bytes) => Math.min(bytes, MAX_ANSWER_BYTES))
  .default(DEFAULT_MAX_BYTES)
  .describe(`Answer size, up to ${MAX_ANSWER_BYTES}`)
  .register(flag, { help: `Size limit of the answer, up to ${MAX_ANSWER_BYTES}` });

/** The JSON Schema of an object with any keys. */
export const OBJECT = { type: 'object', additionalProperties: true };

/**
 * A parameter that takes one of several JSON types. The code that uses it checks the value, because it can give a more
 * specific error than a union would.
 */
export function anyOfParam<Value>(...anyOf: object[]): z.ZodType<Value, Value> {
  return z.custom<Value>().meta({ anyOf });
}

/** The arguments that a follow-up call has to repeat: those that are given and differ from their defaults. */
export function withoutDefaults<Input extends z.ZodObject>(
  input: Input,
  args: Partial<z.output<Input>>,
): Record<string, unknown> {
  const isSet = ([name, value]: [string, unknown]): boolean => {
    const schema = input.shape[name];
    return value !== undefined && !(schema instanceof z.ZodDefault && schema.def.defaultValue === value);
  };
  return Object.fromEntries(Object.entries(args).filter(isSet));
}
