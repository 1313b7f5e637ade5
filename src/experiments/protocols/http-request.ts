/**
 * What an HTTP request says about its exchange: its operation, whether it waits by design, and whether it names a
 * secret, so that its body and its reply must be masked.
 */

import { unescape as percentDecode } from 'node:querystring';
import type { Message } from './dissector.ts';
import { isSecretParameter, mentionsSecret, namesSecret, veiled } from './secrets.ts';

/** The parameters of watches and long polls, as in Kubernetes, Docker, etcd, Consul, CouchDB and Socket.IO. */
const LONG_POLL =
  /[?&](?:(?:watch|follow|wait)=(?!(?:false|0)(?:&|$))|feed=(?:longpoll|continuous|eventsource)|transport=polling)/;

/** A string, with what makes it a name: `name=` in a multipart form, or a colon in JSON. */
const STRING = /(name=)?"((?:[^"\\]|\\.)*)"?( ?:)?/g;
const FORM = /^[^\s={"]{1,200}=/;

export type RequestFacts = Pick<Message, 'operation' | 'wait' | 'deadlineMs' | 'isSecret'>;

/** A stream of server-sent events may have no head until its first event. */
export function asksForEvents(method: string, accept: string | undefined): boolean {
  return method === 'GET' && accept === 'text/event-stream';
}

export function httpRequestFacts(method: string, target: string): RequestFacts {
  const [path = '', query = ''] = target.split('?', 2);
  const isWaiting = method === 'GET' && LONG_POLL.test(target);
  // In `?key=db/password` the value is a name. In `?token=X` it is a credential, which says nothing of the body.
  const names = query ? [path, ...query.split('&').map((pair) => pair.split('=', 2)[1] ?? '')] : [path];
  return {
    operation: `${method} ${path}`,
    wait: isWaiting ? 'blocking' : undefined,
    isSecret: names.some((name) => namesSecret(name.includes('%') ? percentDecode(name) : name)),
  };
}

/** In `?key=api_key&value=X`, one value names a secret, and so the others are masked. */
export function shownTarget(target: string): string {
  const at = target.indexOf('?') + 1;
  const pairs = at > 0 ? target.slice(at).split('&') : [];
  const isName = (pair: string): boolean => namesSecret(percentDecode(pair.slice(pair.indexOf('=') + 1)));
  if (!pairs.some((pair) => pair.includes('=') && isName(pair))) return target;
  const shown = pairs.map((pair) =>
    isName(pair) ? pair : pair.replace(/(?<==).+/, (value) => veiled(true, value)),
  );
  return target.slice(0, at) + shown.join('&');
}

/**
 * How a request's body names a secret, if it does. With a `value`, as in `{"key":"api_key"}`, the body and the reply
 * must be hidden. With the name of a `field`, only the reply must be, since the general masking of text covers that
 * field's value.
 */
export function secretIn(body: string): 'value' | 'field' | undefined {
  if (!mentionsSecret(body)) return undefined;
  const [names, values]: [string[], string[]] = [[], []];
  if (FORM.test(body))
    for (const [name, value] of new URLSearchParams(body)) {
      names.push(name);
      values.push(value);
    }
  else
    for (const [, label, text = '', colon] of body.matchAll(STRING)) {
      if (label || colon) names.push(text);
      // The query of GraphQL names the fields that it reads.
      else if (names.at(-1) === 'query') names.push(...text.split(/\W+/));
      else values.push(text);
    }
  if (values.some(isSecretParameter)) return 'value';
  return names.some(isSecretParameter) ? 'field' : undefined;
}
