/**
 * Reads the replies among wire messages as served requests. A wire message is a network message between two
 * programs, which a recording's proxy logged (`parsers/wire.ts`).
 */
import type { LogEvent } from '../event.ts';
import { wireMessageOf } from '../parsers/wire.ts';
import { parseTarget, type ServedRequest } from './served-request.ts';

/** A client without a name has a different port for each connection, so the port is dropped. */
const CLIENT_PORT = /:\d{1,5}$/;

/** The request that a message on the wire answers. Undefined if it is no reply. */
export function readWireReply(event: LogEvent): ServedRequest | undefined {
  const {
    from,
    to = '',
    outcome,
    operation = '',
    status,
    duration_ms,
    blocking,
  } = wireMessageOf(event) ?? {};
  if (outcome === undefined) return undefined;
  return {
    status,
    target: parseTarget(operation) ?? operation,
    service: from,
    upstream: undefined,
    failure: undefined,
    durationMs: blocking ? undefined : duration_ms,
    caller: callerName(to),
    outcome: outcome === 'failed' || outcome === 'rejected' ? outcome : 'ok',
  };
}

/** The name under which the requests of an end of a connection are counted. */
export function callerName(end: string): string {
  return end.replace(CLIENT_PORT, '');
}
