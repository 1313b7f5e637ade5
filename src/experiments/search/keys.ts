/** What messages are about, going by their words alone. */

import type { Passage } from '../taps/passage.ts';

/** The keys of a message are near its start. */
const READ_CHARS = 400;
const MIN_KEY_CHARS = 3;
/** Operations that change nothing: HTTP's and SQL's, those of Redis, and a connection's own. */
const READ =
  /^(?:GET|HEAD|OPTIONS|SELECT|SHOW|[HM]?GET\w{0,8}|HMGET|H?EXISTS|[LXZ](?:RANGE\w{0,8}|LEN|CARD|SCORE)|S(?:MEMBERS|ISMEMBER|CARD)|P?TTL|TYPE|SCAN|KEYS)\b|\/(?:Get|List|Read)\w{0,80}$/;
const HOUSEKEEPING = /^(?:INFO|PING|HELLO|CLIENT|COMMAND|AUTH|QUIT|StartupMessage|SSLRequest)$/;
/** The keywords of protocols and of JSON, and the names of JSON's members, which `keysOf` leaves with their colon. */
const NO_KEY = /^(?:HTTP\/[\d.]{1,3}|[A-Z]{1,20}|true|false|null|nil)$|:$/;

/** Whether it answers no other message: a request, or what a server pushes. */
export function isUnasked({ request }: Passage): boolean {
  return request === undefined;
}

export function isWrite({ message: { operation = '' } }: Passage): boolean {
  return !READ.test(operation) && !HOUSEKEEPING.test(operation);
}

export function isHousekeeping({ message: { operation = '' } }: Passage): boolean {
  return HOUSEKEEPING.test(operation);
}

/** The words after the first, and the parts and parents of a path: `/tasks/lint/owner` is about `lint` and `/tasks/lint`. */
export function keysOf(text: string): Set<string> {
  const [, ...words] = text
    .slice(0, READ_CHARS)
    .replace(/^HTTP\/[\d.]{1,3} \d{3}/, 'HTTP')
    .replaceAll('":', ': ')
    .split(/[\s"',(){}[\]=?&]+/);
  const keys = words.flatMap((word) => {
    const parts = word.startsWith('/') ? word.split('/') : [word];
    return parts.flatMap((part, i) => [part, parts.slice(0, i + 1).join('/')]);
  });
  return new Set(keys.filter((key) => key.length >= MIN_KEY_CHARS && !NO_KEY.test(key)));
}
