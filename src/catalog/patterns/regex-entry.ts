/**
 * Parses the regular expressions that the catalog's YAML writes as `/.../`. This file is apart from the schemas, so
 * that an analysis can use it without loading them.
 */

/** A catalog entry that is a regular expression. */
export const REGEX_ENTRY = /^\/(.+)\/(i?)$/;
const IPV4 = String.raw`\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}`;

/** The source and flags of an entry written as `/.../` or `/.../i`, with `<ipv4>` expanded. Undefined for a plain string. */
export function parseRegexEntry(entry: string): { source: string; flags: string } | undefined {
  const [, source, flags = ''] = REGEX_ENTRY.exec(entry) ?? [];
  return source === undefined ? undefined : { source: source.replaceAll('<ipv4>', IPV4), flags };
}
