/** Checks a tool's arguments, and words the errors so that a model can correct its call. */

import type { z } from 'zod';
import { nearestName, unknownValue } from '#common/nearest-name';
import { counted, plural } from '#common/plural';
import { UserError } from '#common/user-error';
import type { ToolSpec } from './define-tool.ts';
import { type JsonSchema, toJsonSchema } from './json-schema.ts';

/**
 * The arguments of a call, checked against the tool's schema. Hosts and models send numbers and booleans as strings,
 * one string where a list is wanted, or an object as its JSON text: these are accepted. Nulls count as absent.
 * Throws a `UserError` that names each invalid argument, what was expected, and the nearest valid name or value.
 */
export function parseInput<Input extends z.ZodObject>(
  tool: ToolSpec<Input>,
  given: unknown,
): z.output<Input> {
  const schema = toJsonSchema(tool.input, 'errors');
  const parsed = tool.input.safeParse(coerce(given ?? {}, schema), { reportInput: true });
  if (parsed.success) return parsed.data;
  const faults = parsed.error.issues.slice(0, 6).map((issue) => describeIssue(issue, schema));
  throw new UserError(`${tool.name}: ${[...new Set(faults)].join(' ')}`);
}

function coerce(value: unknown, schema: JsonSchema): unknown {
  if (typeof value === 'string') return coerceString(value, schema);
  if (Array.isArray(value)) {
    const { items } = schema;
    return items ? value.map((item) => coerce(item, items)) : value;
  }
  if (typeof value === 'object' && value !== null) {
    const members = Object.entries(value).filter(([, member]) => member !== null);
    return Object.fromEntries(
      members.map(([key, member]) => [key, coerce(member, schema.properties?.[key] ?? {})]),
    );
  }
  return value;
}

function coerceString(text: string, schema: JsonSchema): unknown {
  const trimmed = text.trim();
  if (schema.type === 'integer' || schema.type === 'number') {
    return /^[+-]?\d{1,15}(?:\.\d{1,15})?$/.test(trimmed) ? Number(trimmed) : text;
  }
  if (schema.type === 'boolean') return trimmed === 'true' ? true : trimmed === 'false' ? false : text;
  if (schema.type === 'object') return trimmed.startsWith('{') ? parseJson(trimmed, schema) : text;
  if (schema.type === 'array') {
    return trimmed.startsWith('["') ? parseJson(trimmed, schema) : [coerce(text, schema.items ?? {})];
  }
  return text;
}

function parseJson(text: string, schema: JsonSchema): unknown {
  try {
    return coerce(JSON.parse(text), schema);
  } catch {
    return text;
  }
}

/** One sentence for a failed check. The expectation comes from the JSON Schema, so no wording is zod's. */
function describeIssue(issue: z.core.$ZodIssue, root: JsonSchema): string {
  const schema = schemaAt(root, issue.path);
  // The value identifies a list item better than its index does.
  const name = issue.path.slice(0, issue.path.findLastIndex((key) => typeof key !== 'number') + 1).join('.');
  if (issue.code === 'unrecognized_keys') return describeUnknownKeys(issue.keys, name, schema);
  if (name === '') return `The arguments must be an object, but got ${describeValue(issue.input)}.`;
  if (issue.input === undefined) return `"${name}" is required; expected ${describeExpected(schema)}.`;
  if (issue.code === 'custom') return `"${name}": ${issue.message}.`;
  if (Array.isArray(schema.enum) && typeof issue.input === 'string')
    return unknownValue(`"${name}"`, issue.input, schema.enum.map(String));
  return `"${name}" must be ${describeExpected(schema)}, but got ${describeValue(issue.input)}.`;
}

function describeUnknownKeys(keys: readonly string[], parent: string, schema: JsonSchema): string {
  const known = Object.keys(schema.properties ?? {});
  const unknown = keys.slice(0, 4).map((key) => {
    const near = nearestName(key, known);
    return `"${key.slice(0, 60)}"${near === undefined ? '' : ` (did you mean "${near}"?)`}`;
  });
  const where = parent === '' ? '' : ` in "${parent}"`;
  return `unknown ${plural(unknown.length, 'parameter')} ${unknown.join(', ')}${where}. Valid parameters: ${known.join(', ')}.`;
}

function describeExpected(schema: JsonSchema): string {
  if (Array.isArray(schema.enum)) return `one of ${schema.enum.join(', ')}`;
  if (Array.isArray(schema.anyOf)) return schema.anyOf.map(describeExpected).join(' or ');
  if (Array.isArray(schema.type)) return schema.type.map((type) => describeExpected({ type })).join(' or ');
  switch (schema.type) {
    case 'integer':
      return `an integer${describeBounds(schema)}`;
    case 'number':
      return `a number${describeBounds(schema)}`;
    case 'boolean':
      return 'true or false';
    case 'string':
      return describeSized('string', 'character', schema.minLength, schema.maxLength);
    case 'array':
      return describeSized('list', 'value', schema.minItems, schema.maxItems);
    case 'object':
      return `an object${schema.properties ? ` with ${Object.keys(schema.properties).join(', ')}` : ''}`;
    default:
      return 'a value';
  }
}

function describeBounds({ minimum, exclusiveMinimum, maximum }: JsonSchema): string {
  if (minimum !== undefined)
    return maximum === undefined ? ` of at least ${minimum}` : ` from ${minimum} to ${maximum}`;
  const bounds = [
    ...(exclusiveMinimum === undefined ? [] : [` greater than ${exclusiveMinimum}`]),
    ...(maximum === undefined ? [] : [` no greater than ${maximum}`]),
  ];
  return bounds.join(' and');
}

function describeSized(noun: string, unit: string, min: unknown, max: unknown): string {
  const limit = typeof max === 'number' ? ` of at most ${counted(max, unit)}` : '';
  return `a ${min ? 'non-empty ' : ''}${noun}${limit}`;
}

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : counted(value.length, 'value');
  if (typeof value === 'string') return value.length > 60 ? counted(value.length, 'character') : `"${value}"`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

function schemaAt(schema: JsonSchema, path: readonly PropertyKey[]): JsonSchema {
  let at = schema;
  for (const key of path) at = (typeof key === 'number' ? at.items : at.properties?.[String(key)]) ?? {};
  return at;
}
