/** What the rules over lines have in common. */

import type { Severity } from '../../../catalog/patterns/categories.ts';
import { distinct } from '../../../common/collections.ts';
import { overlap, type Period } from '../../../common/interval.ts';
import { counted } from '../../../common/plural.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { periodOf, type Rows } from '../../../common/time-order.ts';
import { compactText } from '../../../table/record-body.ts';
import { isError } from '../../changes/change.ts';
import type { Observed } from '../../observed.ts';
import { lastsToEnd, type Run, writersOf } from '../../run/run.ts';
import type { Finding } from '../finding.ts';

const NAMES_SHOWN = 3;
const QUOTE_CHARS = 130;
/** The effects of a fault may begin this long after its last line. */
const EFFECT_MS = 30_000;

/** The fields of a finding that follow from its rows alone. The first row is quoted. */
export function fromRows(
  run: Run,
  rows: Rows,
): Pick<Finding, 'summary' | 'nodes' | 'period' | 'isLasting' | 'evidence' | 'evidenceCount'> {
  const nodes = writersOf(run, rows);
  const period = periodOf(run.table, rows);
  const [first = 0, last = 0] = [rows[0], rows.at(-1)];
  const lines = `${counted(rows.length, 'such line')}${during(run, period)}`;
  return {
    summary: `${nameAll(nodes, 'The log')} logged ${lines}, the first: "${quoteRow(run, first)}".`,
    nodes,
    period,
    isLasting: lastsToEnd(run, rows),
    evidence: distinct([first, rows[rows.length >> 1] ?? first, last]),
    evidenceCount: rows.length,
  };
}

export function quoteRow(run: Run, row: number): string {
  return compactText(run.access.reader.event(row), QUOTE_CHARS);
}

export function nameAll(nodes: readonly string[], ifNone: string): string {
  return nodes.length > 0 ? listAndCount(nodes, NAMES_SHOWN) : ifNone;
}

/** The end of a sentence, with its leading space. Empty without a time. */
export function during(run: Run, period: Period | undefined): string {
  return period ? ` ${run.clock.during(period)}` : '';
}

/** Whether two things are of one time. What has no time may be of any. */
export function coincide(a: Period | undefined, b: Period | undefined): boolean {
  return a === undefined || b === undefined || overlap(a, b, EFFECT_MS);
}

/** A fault has its full severity only if something failed at its time. */
export function severityAt(observed: Observed, period: Period | undefined, full: Severity): Severity {
  const { incident, statements, episodes } = observed;
  const hasFailed =
    statements.some((statement) => statement.failure && coincide(statement.period, period)) ||
    episodes.some((episode) => episode.changes.some(isError) && coincide(episode.period, period));
  if (hasFailed || full === 'low') return full;
  return incident && coincide(incident.period, period) ? 'medium' : 'low';
}

/** The severity of a fact by its harm, from 0 to 1. */
export function severityOfHarm(harm: number): Severity {
  if (harm >= 0.8) return 'critical';
  if (harm >= 0.4) return 'high';
  return harm > 0 ? 'medium' : 'low';
}
