/**
 * Describes the problems whose only evidence is log records, such as an episode of errors or a flood of
 * retries.
 */

import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { Rows } from '#common/time-order';
import { periodOf } from '#common/time-order';
import { valueWithUnit } from '../../changes/shifts.ts';
import type { RecordFact } from '../../problems/problem.ts';
import type { Run } from '../../run/run.ts';
import { writersOf } from '../../run/run.ts';
import type { Wording } from './wording.ts';
import { during, nameAll, quoted, SHORT_QUOTE_CHARS } from './wording.ts';

export function describeRecords(run: Run, fact: RecordFact): Wording {
  const { nodes, period } = fact;
  const [writers, when] = [nameAll(nodes, 'a process'), during(run, period)];
  switch (fact.type) {
    case 'episode':
      return ofRows(run, fact.episode.lead.rows);
    case 'error':
      return ofRows(run, fact.rows);
    case 'retries':
      return ofRows(run, fact.rows, `${writers} logged ${fact.rows.length} retries${when}`);
    case 'stated': {
      const subject = fact.subjects ? nameAll(fact.subjects, writers) : `a peer of ${writers}`;
      return ofRows(run, fact.rows, fact.title.replaceAll('<node>', () => subject) + when);
    }
    case 'shift': {
      const { shift } = fact;
      const [from, to] = [shift.before, shift.during].map((value) => valueWithUnit(value, shift));
      return ofRows(
        run,
        shift.rows,
        `the median of "${quoteLine(shift.label)}" on ${writers} rose from ${from} to ${to}${when}`,
      );
    }
    case 'dropout': {
      const { rows, pause } = fact.stop;
      const sentence = `${writers} stopped logging lines like ${quoted(run, rows.at(-1) ?? 0, SHORT_QUOTE_CHARS)} at ${run.clock.at(pause.startMs)}`;
      return { sentence, row: 'It went on logging other lines, and its peers went on with this one' };
    }
    case 'no-majority': {
      const sentence = `${fact.away.length} of ${nodes.length} members were down or cut off${when}: ${nameAll(fact.away)}`;
      return { sentence, row: `${sentence}. The others are not a majority of the members that have a log` };
    }
  }
}

function ofRows(run: Run, rows: Rows, sentence?: string): Wording {
  const [writers, first] = [nameAll(writersOf(run, rows), 'a process'), rows[0] ?? 0];
  const lines = `${counted(rows.length, 'such line')}${during(run, periodOf(run.table, rows))}`;
  return {
    sentence: sentence ?? `${writers} logged ${quoted(run, first, SHORT_QUOTE_CHARS)}`,
    row: `${writers} logged ${lines}, the first: ${quoted(run, first)}`,
  };
}
