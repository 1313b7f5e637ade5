/** Recognizes requests that stay open on purpose. Their duration is the time until there was news, and is not slowness. */

const SWITCHING_PROTOCOLS = 101;
const POLLING_PATH = /long[-_]?poll|\/(?:poll|sse|socket\.io|cometd\/connect)\/?$/i;
const WAITING_QUERY = /(?:^|[?&])(?:watch=(?:true|1)|wait=\d|transport=polling|feed=(?:longpoll|continuous))/;

/** @param target a path or an operation's name, without the query */
export function isLongPoll(target: string | undefined, status: number | undefined, query = ''): boolean {
  return status === SWITCHING_PROTOCOLS || POLLING_PATH.test(target ?? '') || WAITING_QUERY.test(query);
}
