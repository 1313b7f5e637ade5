/** Validates settings that a user gave for one call, such as a system file or a fault, and words the errors. */

import type * as z from 'zod';
import { UserError } from '#common/user-error';
import { readYaml } from './read-yaml.ts';

/** YAML aliases can nest, so without a limit a small file could expand to a huge value. */
const MAX_ALIASES = 100;
const PROBLEMS_SHOWN = 5;

/** @param advice ends the message of an error @throws UserError that names the line and key that are wrong */
export function parseSettings<Schema extends z.ZodType>(
  schema: Schema,
  name: string,
  text: string,
  advice: string,
): z.infer<Schema> {
  const problems: string[] = [];
  const content = readYaml(schema, name, text, problems, { maxAliases: MAX_ALIASES });
  if (content === undefined)
    throw new UserError(`${problems.slice(0, PROBLEMS_SHOWN).join('; ')}. ${advice}`);
  return content;
}

/** Like `parseSettings`, for a value that a program gave. */
export function parseValue<Schema extends z.ZodType>(
  schema: Schema,
  given: unknown,
  name: string,
  advice: string,
): z.infer<Schema> {
  const parsed = schema.safeParse(given);
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(({ path, message }) =>
    [path.join('.'), message].filter(Boolean).join(': '),
  );
  throw new UserError(`${name} is not valid: ${problems.slice(0, PROBLEMS_SHOWN).join('; ')}. ${advice}`);
}

export function keysOf({ shape }: { readonly shape: object }): string {
  return Object.keys(shape).join(', ');
}
