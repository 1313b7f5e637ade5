/**
 * The HTML page for a log with vector clocks: a space-time diagram of events by host and the messages between them. An
 * *execution* is one run of the system.
 */

import { counted } from '#common/plural';
import { type Detail, type PageDocument, section } from '#reports/document';
import type { ClockEvent } from '#telemetry/clocks/vector-clock';
import { type CausalOrder, eventName } from '../causality/causal-order.ts';
import { label } from '../render/layout.ts';
import { spaceTimeChart } from '../render/space-time.ts';

/** The page of one execution of a log with vector clocks. */
export function buildSpaceTimePage(order: CausalOrder, executions: number): PageDocument {
  const chart = spaceTimeChart(order);
  const [received, sent] = [
    Map.groupBy(order.messages, ({ to }) => to),
    Map.groupBy(order.messages, ({ from }) => from),
  ];
  const nameOf = (event: ClockEvent): string => label(eventName(event));
  const details = chart.events.flatMap(({ opens }, row): Detail[] => {
    const event = order.events[row];
    if (event === undefined) return [];
    const clock = Array.from(event.clock, ([host, counter]) => `${label(host)}:${counter}`);
    const list = [
      `Clock: ${label(clock.join(', '), 1000)}`,
      ...(received.get(event) ?? []).map(({ from }) => `Receives from ${nameOf(from)}`),
      ...(sent.get(event) ?? []).map(({ to }) => `Sends to ${nameOf(to)}`),
    ];
    const blocks = [{ paragraph: { code: label(event.text, 2000) } }, { list }];
    return [{ id: opens, title: `${nameOf(event)}, line ${event.line}`, blocks }];
  });
  const summary = [
    `${counted(order.hosts.length, 'host')}, ${counted(order.events.length, 'event')}, ${counted(order.messages.length, 'message')}.`,
    ...(executions > 1 ? [`This is the first of ${executions} executions.`] : []),
    ...(chart.hidden > 0
      ? [`${counted(chart.hidden, 'later event is', 'later events are')} not drawn.`]
      : []),
  ];
  const violations = order.violations.map(({ type, summary, events }) => [
    type,
    label(summary, 300),
    label(events.join(', '), 300),
  ]);
  return {
    title: 'Space-time diagram',
    blocks: [
      { paragraph: summary.join(' ') },
      { chart: 'spaceTime', label: 'Events by host, and the messages between them', data: chart },
      ...section('Violations', 2, [{ head: ['Type', 'What', 'Events'], table: violations }]),
      ...section('Gaps', 2, [{ list: order.gaps.map((gap) => label(gap, 300)) }]),
    ],
    details,
  };
}
