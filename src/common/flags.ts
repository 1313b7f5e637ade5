/** The command-line flags of a tool, derived from the schema of its arguments. */
import { z } from 'zod';
import { type Flag, type Flags, optionName } from './safety/command-line.ts';

/** What the type, name and description of an argument do not say about its flag. */
interface FlagHints {
  /** Without the leading dashes. Default: `max-bytes` for `max_bytes`, `report` for `report_path`. */
  name?: string;
  /** The placeholder of the value. Default: `N` for a number, else the last word of the name. */
  value?: string;
  /** Replaces a description that is too terse for a person, or that names arguments or tools. */
  help?: string;
  /** `repeated` for a list whose items may contain commas, `json` for a value of any JSON type. */
  form?: 'repeated' | 'json';
  /** The choice that the flag selects if no value follows it. */
  implied?: string;
}

/** Hints are kept apart from the descriptions, so that `tools/list` does not show them: `.register(flag, hints)`. */
export const flag = z.registry<FlagHints>();

/**
 * One flag for each argument. The flag of an object takes its required members, joined by colons; the others have
 * flags of their own.
 */
export function flagsOf(input: z.ZodObject): Flags {
  const entries = Object.entries(input.shape).flatMap(([argument, schema]) => {
    const { type } = unwrap(schema);
    const members = type instanceof z.ZodObject ? Object.entries(type.shape) : [];
    return [
      toFlag(argument, argument, schema),
      ...members
        .filter(([, member]) => member instanceof z.ZodOptional || member instanceof z.ZodDefault)
        .map(([name, member]) => toFlag(`${argument}.${name}`, name, member)),
    ];
  });
  return Object.fromEntries(entries);
}

function toFlag(argument: string, key: string, schema: z.core.$ZodType): [string, Flag] {
  const { type, hints, fallback } = unwrap(schema);
  const { name = optionName(key), help = '', implied } = hints;
  // A switch can only turn something on.
  if (type instanceof z.ZodBoolean && fallback !== true)
    return [name, { argument, type: 'boolean', form: 'single', help }];
  const form = hints.form ?? (type instanceof z.ZodArray ? 'list' : 'single');
  const item = type instanceof z.ZodArray ? type.element : type;
  const choices = item instanceof z.ZodEnum ? item.options.map(String) : [];
  const value = hints.value ?? placeholder(name, item);
  const notes = [
    ...(choices.length > 0 ? [choices.join(', ')] : []),
    ...(fallback === undefined ? [] : [`default: ${fallback}`]),
    ...(form === 'repeated' ? ['may be repeated'] : []),
  ];
  return [
    name,
    {
      argument,
      type: 'string',
      form,
      value: form === 'list' ? `${value},...` : value,
      ...(implied !== undefined && { choices: [implied, ...choices] }),
      help: notes.length === 0 ? help : `${help} (${notes.join('; ')})`,
    },
  ];
}

function placeholder(name: string, type: z.core.$ZodType): string {
  if (type instanceof z.ZodNumber) return 'N';
  return type instanceof z.ZodBoolean ? 'BOOLEAN' : name.slice(name.lastIndexOf('-') + 1).toUpperCase();
}

/** The type inside `.optional()` and `.default()`, with its default and the hints of all layers. Outer hints win. */
function unwrap(schema: z.core.$ZodType): { type: z.core.$ZodType; hints: FlagHints; fallback?: unknown } {
  const help = z.globalRegistry.get(schema)?.description;
  const hints = { ...(help !== undefined && { help }), ...flag.get(schema) };
  if (!(schema instanceof z.ZodOptional || schema instanceof z.ZodDefault)) return { type: schema, hints };
  const inner = unwrap(schema.unwrap());
  return {
    ...inner,
    hints: { ...inner.hints, ...hints },
    ...(schema instanceof z.ZodDefault && { fallback: schema.def.defaultValue }),
  };
}
