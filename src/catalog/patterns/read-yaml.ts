/** Reads YAML against a Zod schema, and reports each error with its line and key, so that the author can find it. */

import { EVENT_ID, getScalarValue, load, parseEvents, YAMLException } from 'js-yaml';
import type * as z from 'zod';

type Path = readonly PropertyKey[];

/**
 * Parses YAML text and validates it against a schema.
 * @param name the file name to use in problems
 * @param problems receives one line per problem: file, line, path and what was expected
 * @returns the content, or undefined if there were problems
 */
export function readYaml<T extends z.ZodType>(
  schema: T,
  name: string,
  text: string,
  problems: string[],
  limits: { maxAliases?: number } = {},
): z.infer<T> | undefined {
  let content: unknown;
  try {
    content = load(text, limits);
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const { mark, reason } = error;
    problems.push(`${name}${mark ? `:${mark.line + 1}:${mark.column + 1}` : ''}: ${reason}`);
    return undefined;
  }
  const checked = schema.safeParse(content);
  if (checked.success) return checked.data;
  for (const issue of checked.error.issues) {
    const line = lineOf(
      text,
      issue.code === 'unrecognized_keys' ? [...issue.path, ...issue.keys] : issue.path,
    );
    problems.push(`${name}:${line}: ${describePath(content, issue.path)}${describe(issue)}`);
  }
  return undefined;
}

/** The line of the deepest value on the path that exists. */
function lineOf(text: string, path: Path): number {
  const events = parseEvents(text, {});
  // The first event opens the document.
  let next = 1;
  let offset = 0;
  /** Consumes the events of one value. `rest` is the path below it, if the value is on the path. */
  const walk = (rest?: Path): string | undefined => {
    const event = events[next++];
    if (event?.type === EVENT_ID.SCALAR) {
      // An empty value has no position.
      if (rest && event.valueStart >= 0) offset = event.valueStart;
      return getScalarValue(text, event);
    }
    if (event?.type !== EVENT_ID.MAPPING && event?.type !== EVENT_ID.SEQUENCE) return undefined;
    if (rest) offset = event.start;
    for (let index = 0; events[next]?.type !== EVENT_ID.POP; index++) {
      const key = event.type === EVENT_ID.MAPPING ? walk() : index;
      walk(key === rest?.[0] ? rest?.slice(1) : undefined);
    }
    next++;
    return undefined;
  };
  walk(path);
  return text.slice(0, offset).split('\n').length;
}

/** `entry 3 (peer-unreachable), phrases.any[2]: ` */
function describePath(content: unknown, path: Path): string {
  const [first, ...rest] = path;
  const keys = typeof first === 'number' ? rest : path;
  let place = '';
  if (typeof first === 'number') {
    const signal: unknown = Array.isArray(content) ? content[first]?.signal : undefined;
    place = `entry ${first + 1}${typeof signal === 'string' ? ` (${signal})` : ''}`;
  }
  let key = '';
  for (const part of keys)
    key += typeof part === 'number' ? `[${part}]` : `${key === '' ? '' : '.'}${String(part)}`;
  const parts = [place, key].filter((part) => part !== '').join(', ');
  return parts === '' ? '' : `${parts}: `;
}

function describe(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_value':
      return `must be one of ${issue.values.map(String).join(', ')}`;
    case 'unrecognized_keys':
      return `unknown key ${issue.keys.map((key) => JSON.stringify(key)).join(', ')}`;
    case 'invalid_key':
      return `the key ${issue.issues[0]?.message ?? 'is not valid'}`;
    case 'invalid_type':
      return `${issue.message.includes('received undefined') ? 'is missing: ' : ''}expected ${issue.expected}`;
    default:
      return issue.message;
  }
}
