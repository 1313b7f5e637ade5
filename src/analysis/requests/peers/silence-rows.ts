/**
 * Describes a silent node (`silent-nodes.ts`) in a sentence and as a row for the ranking of suspects. The diagnosis and
 * `reconstruct_trace` use both.
 */

import { distinct } from '#common/collections';
import { clock, grouped } from '#common/format-numbers';
import { counted } from '#common/plural';
import type { Request } from '#telemetry/requests/request';
import type { Difference } from '../difference.ts';
import { quote } from '../table/excess.ts';
import { type SilentNode, unendedSpan } from './silent-nodes.ts';

type TimeWriter = (timeMs: number) => string;

/** The harm of a silent node that errors point to. The missing spans and the errors are two sources that agree. */
export const SILENT_HARM = 0.35;

/** The row for a silent node that errors point to. */
export function silenceRow(silent: SilentNode): Difference {
  const { node, service, spans, calls } = silent;
  const { file = '', line = 0, timeMs = 0 } = spans.at(-1) ?? calls[0] ?? {};
  return {
    measure: 'uptime',
    component: node,
    service,
    harm: SILENT_HARM,
    scope: 'own',
    period: { startMs: timeMs, endMs: undefined },
    why: describeSilentNode(silent, clock),
    file,
    line,
  };
}

/** `db-2 has 40 spans, the last at 14:02:10; 4 peers have 95 to 120 after it` */
export function describeSilentNode({ node, spans, calls, peers, endMs }: SilentNode, at: TimeWriter): string {
  const last = spans.at(-1);
  if (last === undefined) {
    const { message } = calls.find((call) => call.message) ?? {};
    const example = message ? `, such as "${quote(message)}"` : '';
    return `${quote(node)} has no spans, and ${describeCalls(calls, at)}${example}`;
  }
  const sorted = peers.toSorted((a, b) => a - b);
  const range = distinct([sorted[0], sorted.at(-1)]).map((count = 0) => grouped(count));
  const others =
    peers.length > 0
      ? `${counted(peers.length, 'peer has', 'peers have')} ${range.join(' to ')} after it`
      : `those of others go on until ${at(endMs)}`;
  const unended = unendedSpan(spans) ? ` (${quote(last.operation.name)}, which never ended)` : '';
  const called = calls.length > 0 ? `; ${describeCalls(calls, at)}` : '';
  return `${quote(node)} has ${counted(spans.length, 'span')}, the last at ${at(last.timeMs)}${unended}; ${others}${called}`;
}

function describeCalls(calls: readonly Request[], at: TimeWriter): string {
  const [start, end] = [calls[0], calls.at(-1)].map((call) => at(call?.timeMs ?? 0));
  const when = start === end ? `at ${start}` : `from ${start} to ${end}`;
  const failed = calls.filter(({ outcome }) => outcome === 'failed').length;
  if (failed === calls.length)
    return `${counted(failed, 'failed span names', 'failed spans name')} it ${when}`;
  return `${counted(calls.length, 'span names', 'spans name')} it as the peer ${when} (${failed || 'none'} failed)`;
}
