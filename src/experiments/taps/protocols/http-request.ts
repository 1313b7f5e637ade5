/** What the head of an HTTP request says about its exchange: its operation, how it waits, and whether it is secret. */

import { unescape as percentDecode } from 'node:querystring';
import type { Message } from './dissector.ts';
import { namesSecret } from './secrets.ts';

/** The parameters of watches and long polls, as in Kubernetes, Docker, etcd, Consul, CouchDB and Socket.IO. */
const LONG_POLL =
  /[?&](?:(?:watch|follow|wait)=(?!(?:false|0)(?:&|$))|feed=(?:longpoll|continuous|eventsource)|transport=polling)/;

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
