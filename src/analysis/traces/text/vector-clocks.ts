/**
 * The text answer of `reconstruct_trace` for logs with vector clocks: a *verdict* that sums them up, and sections of
 * rows. An *execution* is one run of the system, and a *motif* is a pattern of messages, such as a broadcast. A
 * *violation* is a clock that breaks the rules of vector clocks, and a *gap* is events that are missing from the log.
 *
 * `label(text, n)` puts text from the log on one line, sanitizes it and cuts it to `n` characters (80 by default).
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import type { CausalityAnswer, ExecutionAnswer, ExecutionDifferences } from '../answer-schema.ts';
import type { CausalOrder } from '../causality/causal-order.ts';
import { label } from '../render/layout.ts';
import { listSection, type Section } from './section.ts';

/** A row names at most this many hosts, and counts the rest. */
const MAX_HOSTS = 12;
/** Each motif's key in the answer, with its singular and plural wording. */
const MOTIFS = [
  ['request_response', 'request with a response', 'requests with a response'],
  ['broadcast', 'broadcast', 'broadcasts'],
  ['gather', 'gather', 'gathers'],
] as const;

export function describeCausality(
  causality: CausalityAnswer,
  orders: readonly CausalOrder[],
): { verdict: string; sections: Section[] } {
  const { executions, differences } =
    'executions' in causality ? causality : { executions: [causality], differences: undefined };
  const prefixOf = ({ label: name }: ExecutionAnswer, i: number): string =>
    executions.length > 1 ? `${name ? label(name) : `execution ${i + 1}`}: ` : '';
  const rowsOf = (describe: (execution: ExecutionAnswer) => string[]): string[] =>
    executions.flatMap((execution, i) =>
      // A row may quote several hosts and events, so it gets 600 characters, where a host's name gets 40.
      describe(execution).map((row) => prefixOf(execution, i) + label(row, 600)),
    );
  const violations = rowsOf(({ violations: all = [] }) => all.map(({ summary }) => summary));
  const gaps = rowsOf(({ gaps: all = [], unreadable_clocks: unreadable }) => [
    ...(unreadable ? [`${counted(unreadable, 'clock')} could not be read`] : []),
    ...all,
  ]);
  const list = (title: string, noun: string, weight: number, rows: readonly string[]): Section =>
    listSection(rows, { title, weight, count: (count) => counted(count, noun), describe: String });
  const events = counted(
    sumBy(executions, (execution) => execution.events),
    'event',
  );
  const scope =
    'executions' in causality
      ? `in ${counted(executions.length, 'execution')}`
      : `of ${counted(causality.hosts, 'host')}`;
  const restart = orders.find((order) => order.restart)?.restart;
  const verdict = [
    `${events} with vector clocks ${scope}.`,
    restart
      ? `The clock of ${label(restart.host, 40)} starts again at 1 on line ${restart.line}, so the file may hold several executions, and the violations may come from reading them as one. To separate them, pass "execution_delimiter", with a "parser" unless the file has a ShiViz header.`
      : violations[0]
        ? `The clocks break their rules, as in ${violations[0]}.`
        : 'No clock that was read breaks the rules.',
    gaps.length > 0 && 'The log has gaps.',
  ];
  return {
    verdict: verdict.filter(Boolean).join(' '),
    // The numbers are weights. If not all rows fit in the answer, the sections get rows in this proportion: 6
    // violations for every 3 gaps, 5 rows of causal order and 3 differences. Violations matter most.
    sections: [
      list('Violations of the clock rules', 'violation', 6, violations),
      list('Gaps', 'gap', 3, gaps),
      list('Causal order', 'row', 5, rowsOf(describeExecution)),
      ...(differences ? [list('Differences', 'difference', 3, describeDifferences(differences))] : []),
    ],
  };
}

function describeExecution(execution: ExecutionAnswer): string[] {
  const { events, messages, concurrent_pairs, longest_chain, by_host, motifs } = execution;
  const found = MOTIFS.flatMap(([key, ...nouns]) => {
    const { count, example = [] } = motifs[key];
    return count > 0 ? `${counted(count, nouns[0], nouns[1])}, such as ${example.join(', ')}` : [];
  });
  return [
    `${counted(events, 'event')}, ${counted(messages, 'message')}, ${counted(concurrent_pairs, 'concurrent pair')}; the longest chain has ${counted(longest_chain, 'event')}`,
    `Events by host: ${listAndCount(by_host, MAX_HOSTS, ({ host = '', events: count }) => `${label(host, 40)} ${count}`)}`,
    ...found,
  ];
}

/** Rows for the hosts and events that only one of two compared executions has. `between` holds the two names. */
function describeDifferences({ between = [], ...only }: ExecutionDifferences): string[] {
  const sides = [
    [only.hosts_only_in_first, only.events_only_in_first],
    [only.hosts_only_in_second, only.events_only_in_second],
  ] as const;
  return sides.flatMap(([hosts = [], events = []], i) => {
    const name = label(between[i] ?? '');
    return [
      ...(hosts.length > 0
        ? [`Hosts only in ${name}: ${listAndCount(hosts, MAX_HOSTS, (host) => label(host, 40))}`]
        : []),
      ...events.map(
        ({ host = '', event = '', count }) => `${count} more in ${name}: ${label(`${host}: ${event}`, 200)}`,
      ),
    ];
  });
}
