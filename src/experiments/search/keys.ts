/** What messages are about, going by their words alone. */

import type { Passage } from '../taps/passage.ts';

/** The keys of a message are near its start. */
const READ_CHARS = 400;
const MIN_KEY_CHARS = 3;
/** Operations that change nothing: HTTP's and SQL's, those of Redis, and a connection's own. */
const READ =
  /^(?:GET|HEAD|OPTIONS|SELECT|SHOW|[HM]?GET\w{0,8}|HMGET|H?EXISTS|[LXZ](?:RANGE\w{0,8}|LEN|CARD|SCORE)|S(?:MEMBERS|ISMEMBER|CARD)|P?TTL|TYPE|SCAN|KEYS)\b|\/(?:Get|List|Read)\w{0,80}$/;
const HOUSEKEEPING = /^(?:INFO|PING|HELLO|CLIENT|COMMAND|AUTH|QUIT|StartupMessage|SSLRequest)$/;

export function isRequest({ request, direction, message }: Passage): boolean {
  return request === undefined && (message.operation !== undefined || direction.side === 'client');
}

export function isWrite({ message: { operation = '' } }: Passage): boolean {
  return !READ.test(operation) && !HOUSEKEEPING.test(operation);
}

export function isHousekeeping({ message: { operation = '' } }: Passage): boolean {
  return HOUSEKEEPING.test(operation);
}

/** Its words after the first, and the parents of a path, since `/tasks/lint/owner` is a part of `/tasks/lint`. */
export function keysOf({ text }: Passage): Set<string> {
  const [, ...words] = text.slice(0, READ_CHARS).split(/[\s"',(){}[\]=?&]+/);
  const keys = words.flatMap((word) =>
    word.startsWith('/') ? word.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/')) : word,
  );
  return new Set(
    keys.filter((key) => key.length >= MIN_KEY_CHARS && !/^(?:HTTP\/[\d.]{1,3}|[A-Z]{1,20})$/.test(key)),
  );
}
