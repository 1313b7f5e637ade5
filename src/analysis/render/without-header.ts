import { roleOfKey } from '../../logs/formats/json/keys.ts';

/** A record so short is read at a glance. */
const SHORT = 160;
/** A member that holds a short text or a number, and is not the last. */
const MEMBER = /^\s?"([\w@.-]{1,40})":\s?(?:"[^"\\]{0,80}"|[\d.]{1,30}),\s?/;
const OF_TRACE = /^(?:trace|span|parent_?span)[_.-]?id$/i;
/** Keys of a role that are so unsure of it may as well tell what happened: `status`, `peer_id`. */
const SURE_RANK = 13;

/**
 * A long record of JSON from its first member on that tells what happened. When and who stand beside a quotation anyway;
 * level, logger and the ids of a trace would fill half of it.
 */
export function withoutHeader(line: string): string {
  if (line.length <= SHORT || !line.startsWith('{')) return line;
  let rest = line.slice(1);
  for (let member = MEMBER.exec(rest); member && isHeader(member[1] ?? ''); member = MEMBER.exec(rest))
    rest = rest.slice(member[0].length);
  return rest.length === line.length - 1 ? line : rest;
}

function isHeader(key: string): boolean {
  const known = roleOfKey(key);
  return known === undefined ? OF_TRACE.test(key) : known.role !== 'message' && known.rank <= SURE_RANK;
}
