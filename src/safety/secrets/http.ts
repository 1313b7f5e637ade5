import { matchSpans, type Span } from './span.ts';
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

/** Finds credentials in HTTP headers and in the paths and queries of URLs. */
export function findHttpSecrets(text: string): Span[] {
  return [
    ...matchSpans(text, HEADER, (value) => looksSecret(value) && !isNumber(value)),
    ...matchSpans(text, SCHEME, isSchemeCredential),
    ...matchSpans(text, SIGNATURE),
    ...matchSpans(text, ENCODED_SIGNATURE),
    ...matchSpans(text, WEBHOOK),
  ];
}

/** Not a word, a hexadecimal id or the next field of the record. */
function isSchemeCredential(value: string): boolean {
  return /[0-9A-Z=]/.test(value) && !/^(?:0x)?[0-9a-f-]+$/i.test(value) && !/^[a-z_]{1,30}=[^=]/.test(value);
}
