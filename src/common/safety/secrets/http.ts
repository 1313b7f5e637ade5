/** Finds credentials in HTTP headers, URLs and database connection strings, so that they can be masked. */

import type { TextRange } from '../../text-range.ts';
import { looksGenerated, looksOpaque } from './cued-values.ts';
import { matchRanges, textAt } from './redaction.ts';
import { isNumber, looksSecret } from './values.ts';

/** Headers whose whole value is secret: a scheme and its parameters, or a list of cookies. */
const HEADER =
  /\b(?:(?:proxy-)?authorization|(?:set-)?cookie)\\?["'\]]?\s{0,3}[:=]\s{0,3}[[\\"']{0,3}((?:[^\s"',;\\[\]]|\[(?!REDAC))+(?:\s(?:[^\s"',;\\[\]]|\[(?!REDAC))+)?(?:[,;]\s?(?:[^\s"',;\\[\]]|\[(?!REDAC))+)*)/gi;

/** `Bearer x`, `Basic x` and the like. */
const SCHEME = /\b(?:bearer|negotiate|basic|digest|token|apikey)(?:\s{1,3}|%20)([A-Za-z0-9._~+/=-]{12,})/gi;

/** The signature of a signed URL (S3, CloudFront, Google Cloud Storage, Azure), also as JSON and HTML escape it. */
const SIGNATURE =
  /(?:[?&]|&amp;|\\u0026)(?:x-amz-|x-goog-|oauth_)?(?:signature|sig|hmac)=([\w%+/=~.-]{8,2000})/gi;
const ENCODED_SIGNATURE = /%(?:26|3F)(?:x-amz-|x-goog-)?(?:signature|sig)%3D((?:[\w~.-]|%25){8,1000})/gi;

/** Webhooks whose path is the secret. */
const WEBHOOK =
  /(?:hooks\.slack\.com\/(?:services|workflows)|discord(?:app)?\.com\/api\/webhooks)\/([\w/-]{8,500})/g;

/** Links that act for a user, whose token is the next part of the path or the one after a short id. */
const ACCOUNT_LINK =
  /\/(?:(?:(?:re)?set|forgot|change|recover)[_-]?password|passwords?[/_-]?(?:resets?|recovery)|magic[_-]?link|(?:verify|confirm)[_-]?(?:email|account)|email[/_-](?:verif|confirm)[a-z]{0,7})\/(?:[\w-]{1,11}\/){0,2}([\w.~%=-]{12,2000})/gi;
/** These also precede the id of an order or a job. */
const ACTION_LINK =
  /\/(?:reset|verify|confirm|activat(?:e|ion)|invit(?:es?|ations?)|unsubscribe|magic|login|token)\/(?:[\w-]{1,11}\/){0,2}([\w.~%=-]{12,2000})/gi;

/** Finds credentials in HTTP headers and in the paths and queries of URLs. */
export function findHttpSecrets(text: string): TextRange[] {
  return [
    ...matchRanges(text, HEADER, (value) => looksSecret(value) && !isNumber(value)),
    ...matchRanges(text, SCHEME, isSchemeCredential),
    ...matchRanges(text, SIGNATURE),
    ...matchRanges(text, ENCODED_SIGNATURE),
    ...matchRanges(text, WEBHOOK),
    ...matchRanges(text, ACCOUNT_LINK, (value) => looksOpaque(value.replaceAll('-', ''))),
    ...matchRanges(text, ACTION_LINK, looksGenerated),
  ];
}

/** Not a word, a hexadecimal id or the next field of the record. */
function isSchemeCredential(value: string): boolean {
  return /[0-9A-Z=]/.test(value) && !/^(?:0x)?[0-9a-f-]+$/i.test(value) && !/^[a-z_]{1,30}=[^=]/.test(value);
}

/** The authority of a URL in running text. */
const AUTHORITY = /[^\s/?#"'<>`\\]*/y;
/** What may be the rest of a password that contains `/`, `?` or `#`, and the host after it. */
const REST_OF_URL = /(?:[^\s"'<>`\\:]|:(?!\/\/)){0,300}/y;
const PORT = /^(?:\d{0,5}|port|\$?\{\w{1,40}\}|\$\w{1,40}|%[ds])(?:[/?#,;.:)\]}…]|$)/i;
const HOST_AND_PORT = /^@[\w.-]{1,253}:\d/;
/**
 * A URL's user name without a password counts as a token if it is this long and has a digit. The digit is required
 * because actor systems put long names there too.
 */
const MIN_TOKEN_CHARS = 20;

/** `user:password@tcp(`, the data source name of Go's MySQL driver. */
const GO_HOST = /@(?:tcp|unix|udp)\(/g;
const GO_START = /[\s"'=<>(]/;
const MAX_GO_LOGIN_CHARS = 200;

/** `user/password@`, as Oracle's drivers and tools take it. */
const ORACLE_LOGIN =
  /(?:\bjdbc:[\w:]{1,40}:|\b(?:sqlplus|expdp|impdp|rman target) (?:-\w{1,10} ){0,2})[\w$#]{1,64}\/(\\?"[^"]{1,100}"|[^\s@]{1,100})(?=@)/gi;
const ORACLE_ADDRESS_LOGIN = /(?<![\w/])\w{1,64}\/([^\s@/]{1,100})(?=@(?:\/\/|\(DESCRIPTION))/g;
const ENCODED_LOGIN = /%3A%2F%2F[\w.-]{0,64}%3A((?:[\w.~!*-]|%25){1,200})(?=%40)/gi;

/** Finds the passwords of URLs and data source names. */
export function findUserInfo(text: string): TextRange[] {
  const ranges = matchRanges(text, ENCODED_LOGIN);
  for (let mark = text.indexOf('://'); mark >= 0; mark = text.indexOf('://', mark + 3)) {
    const range = urlPassword(text, mark + 3);
    if (range !== undefined) ranges.push(range);
  }
  if (!text.includes('@')) return ranges;
  return ranges.concat(
    goPasswords(text),
    matchRanges(text, ORACLE_LOGIN),
    matchRanges(text, ORACLE_ADDRESS_LOGIN),
  );
}

function urlPassword(text: string, start: number): TextRange | undefined {
  const authority = textAt(AUTHORITY, text, start);
  const colon = authority.indexOf(':');
  // A password may contain an @ itself: the last one ends it.
  const at = authority.lastIndexOf('@');
  if (colon < 0 || (at >= 0 && at < colon))
    return at >= MIN_TOKEN_CHARS && /\d/.test(authority.slice(0, at))
      ? { start, end: start + at }
      : undefined;
  if (authority.startsWith('[') && at < 0) return undefined;
  const from = start + colon + 1;
  const rest = authority.slice(colon + 1) + textAt(REST_OF_URL, text, start + authority.length);
  const last = rest.lastIndexOf('@');
  const isWeb = /(?:http|ws)s?:\/\/$/.test(text.slice(Math.max(0, start - 8), start));
  if (
    !isWeb &&
    last > 0 &&
    HOST_AND_PORT.test(rest.slice(last)) &&
    !/[?;&]\w{1,40}=/.test(rest.slice(0, last))
  )
    return { start: from, end: from + last };
  // SQL Server appends its properties to the port: `host:1433;user=a@b`.
  if (at >= 0) return /^\d{1,5};\w{1,40}=/.test(rest) ? undefined : { start: from, end: start + at };
  if (PORT.test(rest) && !/^[/?#]/.test(rest)) return undefined;
  if (last > 0) return { start: from, end: from + rest.indexOf('@') };
  // The line was truncated inside the password.
  const isTruncated = from + rest.length === text.length && /^[^[/?#:]{6,300}$/.test(rest);
  return isTruncated ? { start: from, end: text.length } : undefined;
}

function goPasswords(text: string): TextRange[] {
  return matchRanges(text, GO_HOST).flatMap(({ start: end }) => {
    let colon = -1;
    for (let at = end - 1; at >= 0 && end - at <= MAX_GO_LOGIN_CHARS; at--) {
      if (GO_START.test(text.charAt(at)) || text.startsWith('://', at)) break;
      if (text[at] === ':') colon = at;
    }
    return colon < 0 ? [] : [{ start: colon + 1, end }];
  });
}
