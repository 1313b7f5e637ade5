/**
 * Derives the meaning of HTTP and gRPC messages from their text. A meaning says whether a message reads or writes,
 * and which data (its keys), so that a search can tell which messages conflict. Its head is the start of the text by
 * which a fault selects it, and its form is the same for similar messages.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { resourceOf } from '../events/keys.ts';
import { isOpaque, type Meaning, meaningOfWords, valuesIn, withoutDigits } from '../events/meaning.ts';

/** The safe methods of RFC 9110. */
const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS', 'TRACE']);
const READING_CALL = /^(?:Get|List|Read|Range|Watch|Search|Find|Query|Lookup)/;
const PROBE = /^(?:_{0,2}health(?:z|[_-]?check)?|livez?|liveness|readyz?|readiness|ping|metrics)$/i;
/** The start that all paths of a service have in common. */
const PREFIX = /^(?:api|rest|v\d[a-z\d.]{0,10})$/;
/** A parameter or a member of JSON that identifies something, with its value. */
const ID = /[?&"](?:\w{0,40}(?:_id|Id)|id|key)(?:=|": ?"?)([\w:.-]{1,100})/g;
const READ_CHARS = 1_000;
const MIN_ID_CHARS = 2;

/** `PUT /api/tasks/lint/owner` is about `/tasks/lint`: a collection and its member. */
export function httpRequestMeaning(text: string): Meaning {
  const [method = '', target = '', version = ''] = text.split(' ', 3);
  const [path = ''] = target.split('?', 1);
  const all = path.split('/').filter(Boolean);
  const firstOwn = all.findIndex((segment) => !PREFIX.test(segment));
  const segments = all.slice(Math.max(0, firstOwn));
  const key = `/${segments.slice(0, 2).join('/')}`;
  const isProbe = segments.length <= 2 && segments.some((segment) => PROBE.test(segment));
  const isSafe = SAFE_METHODS.has(method);
  const ids = Array.from(text.slice(0, READ_CHARS).matchAll(ID), ([, id = '']) => id);
  return {
    access: isProbe && isSafe ? 'none' : isSafe ? 'read' : 'write',
    keys: isProbe && isSafe ? [] : [key, ...ids.filter((id) => id.length >= MIN_ID_CHARS && id !== 'null')],
    head: `${method} ${path}`,
    form: `${method} ${withoutDigits(resourceOf(key))} ${segments.length}`,
    brief: () => (version.startsWith('HTTP/') ? text.replace(` ${version}`, '') : text),
  };
}

export function httpResponseMeaning(text: string): Meaning {
  const [version = '', status = ''] = text.split(' ', 2);
  const brief = (): string => text.slice(version.length + 1).replace(/^200 OK\b/, '200');
  return { access: 'none', keys: [], head: `${version} ${status}`, form: status, brief };
}

/** A further part of a streamed body is named by its words up to the first mask. */
export function partMeaning(text: string): Meaning {
  return meaningOfWords(text.split(REDACTED, 1).join().trimEnd());
}

/**
 * A binary part has stray letters among its words. A size is put before them, so that they are read like those of an
 * unknown protocol.
 */
export function binaryPartMeaning(text: string): Meaning {
  return partMeaning(isOpaque(text) ? text : `0 bytes ${text}`);
}

/** The keys of a gRPC call are the words of its payload or, if it has none, its service. */
export function grpcMeaning(text: string): Meaning {
  const [, path = ''] = text.split(' ', 2);
  const [, service = '', method = ''] = path.split('/');
  const head = `gRPC ${path}`;
  if (service.startsWith('grpc.')) return { access: 'none', keys: [], head, form: path };
  const values = valuesIn(text.slice(head.length)).filter((word) => word !== 'bytes' && word !== 'REDACTED');
  const keys = values.length > 0 ? values : [`/${service}`];
  return { access: READING_CALL.test(method) ? 'read' : 'write', keys, head, form: path };
}
