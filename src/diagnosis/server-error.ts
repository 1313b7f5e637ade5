import type { Observation } from './case.ts';

/** A status that a server sends back (RFC 9110, 15.6), not the milliseconds of `10:00:05,503`, nor `*503`, `sshd[503]`, `main.go:503`. */
const SERVER_ERROR = /(?<![\w.*#]|\d,|\w[-[]|\.[a-z]{1,4}:)5\d\d(?![\w.#]| ms\b)/;

/** Whether a record tells of an answer, if only of an error: whoever sent it can be reached, and its words are its own. */
export function quotesServerError({ text }: Pick<Observation, 'text'>): boolean {
  return SERVER_ERROR.test(text);
}

/** How clients print the status that a gRPC server answered with, in Go, Rust, Python, Java and Node.js. */
const STATUS =
  /rpc error: code = \w+ desc = |Status \{ code: \w+, message: |<_\w*RpcError of RPC |StatusRuntimeException: [A-Z_]+: |\b\d\d? [A-Z_]{5,}: /;

/** The name of status 500, as GraphQL's servers and others give it in place of the number. */
const INTERNAL = /internal[ _]server[ _]error/i;

/** Whether a record tells that a server failed at a request: it got that, then. */
export function quotesInternalError({ text }: Pick<Observation, 'text'>): boolean {
  return INTERNAL.test(text);
}

/** Whether the trouble that a record names is what a server answered, not the stream's own. */
export function quotesStatus({ text, head = '' }: Pick<Observation, 'text' | 'head'>): boolean {
  return STATUS.test(text) || STATUS.test(head);
}
