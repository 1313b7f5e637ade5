/** Flattens the nested JSON of a log record into fields with dotted names, since collectors write either form. */

/** Objects that are nested deeper than this stay whole. */
const MAX_DEPTH = 8;

/** The members of a JSON object by dotted path, so that `{ log: { level } }` and `{ 'log.level' }` look alike. */
export function flatten(object: object): Map<string, unknown> {
  const members = new Map<string, unknown>();
  const visit = (parent: object, prefix: string, depth: number): void => {
    for (const [key, value] of Object.entries(parent)) {
      if (typeof value === 'object' && value !== null && !Array.isArray(value) && depth < MAX_DEPTH)
        visit(value, `${prefix}${key}.`, depth + 1);
      else if (value !== null) members.set(`${prefix}${key}`, value);
    }
  };
  visit(object, '', 1);
  return members;
}
