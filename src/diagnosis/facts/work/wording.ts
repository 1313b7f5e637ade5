/** Words what the checks of work found: counts, a time, and one real example. */

import { groupBy } from '../../../common/collections.ts';
import { duration } from '../../../common/format-numbers.ts';
import type { Period } from '../../../common/interval.ts';
import { counted, countedOf, plural } from '../../../common/plural.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { listAndCount, truncateText } from '../../../common/shorten.ts';
import { Clock } from '../../run/clock.ts';
import { type Run, writersOf } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import { inTimeOrder, periodOf } from '../../run/time-order.ts';
import type { Anomaly, Case, Divergence, IdAnomaly } from './anomaly.ts';
import { quoteAt } from './fields.ts';
import type { Lines, Step } from './lines.ts';
import { firstOf, rowsAt } from './stories.ts';

/** What happened, which the verdict may say alone, and the example that the row adds. */
type Clauses = [claim: string, example: string];

/** The order of the statements. Wrong data ranks above work that waits, and all below an outage. */
export const HARM: Record<Anomaly['type'], number> = {
  'two-owners': 0.5,
  'same-version': 0.5,
  diverged: 0.5,
  repeated: 0.45,
  looping: 0.4,
  absent: 0.4,
  stopped: 0.35,
  'went-back': 0.3,
  reordered: 0.2,
  late: 0.2,
};

const STEP_CHARS = 56;
const NAME_CHARS = 40;
const NAMES_SHOWN = 3;

export function statementOf(lines: Lines, anomaly: Anomaly): Statement {
  const { run } = lines;
  const isOfIds = anomaly.type !== 'diverged';
  const rows = 'rows' in anomaly ? anomaly.rows : signsOf(anomaly);
  const period = periodOf(run.table, inTimeOrder(run.table, Int32Array.from(rows)));
  const [claim, example] = isOfIds ? describeIds(lines, anomaly) : describeDivergence(lines, anomaly);
  const sentence = `${claim}${when(run, period)}`;
  const cited = isOfIds ? citedRow(anomaly) : (anomaly.odd ?? anomaly.reports[0]);
  return {
    topic: 'work',
    text: `${sentence}; ${example}`,
    place: run.placeOf(cited ?? 0),
    period,
    nodes: writersOf(run, rows),
    failure: !isOfIds || anomaly.isFailure ? { sentence, harm: HARM[anomaly.type] } : undefined,
  };
}

/** The rows whose times the statement gives. For a loop these are all its rounds. */
function signsOf({ type, step, cases }: IdAnomaly): number[] {
  return cases.flatMap(({ story, row }: Case) => (type === 'looping' ? rowsAt(story, step) : row));
}

function citedRow(anomaly: IdAnomaly): number | undefined {
  return anomaly.type === 'absent' ? anomaly.lastSeen : anomaly.cases[0]?.row;
}

function when(run: Run, period: Period | undefined): string {
  return period ? `, ${new Clock(run.period).during(period)}` : '';
}

function describeIds(lines: Lines, anomaly: IdAnomaly): Clauses {
  const { run } = lines;
  const { cases, among, family } = anomaly;
  const ids = countedOf(cases.length, among, `${quoteLine(family.noun, NAME_CHARS)} id`.trim());
  const step = quoted(anomaly.step);
  const example = exampleOf<Case>(anomaly);
  const id = `${cases.length > 1 ? 'e.g. ' : ''}${quoteAt(run, firstOf(example.story), example.story.field)}`;
  const were = plural(cases.length, 'was', 'were');
  switch (anomaly.type) {
    case 'stopped': {
      const cut = anomaly.others > 0 ? ` (${anomaly.others} more end otherwise or are cut off)` : '';
      return [`${ids} stopped short of ${step}`, `${id} ends at ${quoted(lines.stepOf(example.row))}${cut}`];
    }
    case 'repeated': {
      const { earlier, row } = exampleOf(anomaly);
      const apart = duration(run.table.timeOf(row) - run.table.timeOf(earlier));
      return [`${ids} logged ${step} more than once`, `${id}, ${apart} apart${by(run, [earlier, row])}`];
    }
    case 'looping':
      return [
        `${ids} repeated ${step} without finishing`,
        `${id} ${anomaly.times} times, against ${anomaly.usual} for the first that finished`,
      ];
    case 'absent':
      return [
        `${anomaly.actor} logged nothing about ${ids} that reached ${step}`,
        `${id}; it did for the id before`,
      ];
    case 'late': {
      const { earlier, row } = exampleOf(anomaly);
      const took = duration(run.table.timeOf(row) - run.table.timeOf(earlier));
      return [
        `${ids} took over ${duration(anomaly.limitMs)} to reach ${step} (${duration(anomaly.usualMs)} at first)`,
        `${id}, ${took}`,
      ];
    }
    case 'reordered':
      return [`${ids} have ${step} stamped before ${quoted(anomaly.usuallyFirst)}, unlike the others`, id];
    case 'two-owners': {
      const [first, second] = exampleOf(anomaly).owners.map((owner) => quoteLine(owner, NAME_CHARS));
      return [
        `${ids} ${were} held by two workers at once after ${step}`,
        `${id} by ${first} and ${second}, who both finished it`,
      ];
    }
    case 'went-back': {
      const { field, from, to, row } = exampleOf(anomaly);
      const restarts =
        anomaly.restarts > 0 ? ` (not counting ${counted(anomaly.restarts, 'new start')})` : '';
      const name =
        field.isKeyed || anomaly.counter === 'version' ? quoteLine(field.label, NAME_CHARS) : 'progress';
      return [
        `The ${name} in ${step} went back ${counted(anomaly.rows.length, 'time')}, for ${ids}`,
        `${id} from ${from} to ${to}${by(run, [row], 'on')}${restarts}`,
      ];
    }
    case 'same-version': {
      const { field, to, earlier, row } = exampleOf(anomaly);
      const name = quoteLine(field.label, NAME_CHARS);
      // Writes that may have been rolled back are not counted.
      const times = anomaly.rows.length > 1 ? ` at least ${anomaly.rows.length} times,` : '';
      const apart = duration(run.table.timeOf(row) - run.table.timeOf(earlier));
      return [
        `Two different writes had the same ${name}${times} for ${ids}`,
        `${id} at ${name} ${to}, ${apart} apart${by(run, [earlier, row])}`,
      ];
    }
  }
}

function describeDivergence(lines: Lines, { step, field, reports, versions }: Divergence): Clauses {
  const { run } = lines;
  const textOf = (row: number): string => {
    const own = lines
      .layoutOf(row)
      .fields.find(({ label, unit }) => label === field.label && unit === field.unit);
    return quoteAt(run, row, own ?? field);
  };
  const sides = [...groupBy(reports, textOf)].sort(([, a], [, b]) => a.length - b.length);
  const values = listAndCount(sides, NAMES_SHOWN, ([text, rows]) => `${text}${by(run, rows, 'on')}`);
  const name = quoteLine(field.isKeyed || !field.unit ? field.label : field.unit, NAME_CHARS);
  const nodes = listAndCount(writersOf(run, reports).sort(), NAMES_SHOWN);
  const claim = `${nodes} disagree on the ${name} in ${quoted(step)}`;
  return versions
    ? [
        `${claim} at the same version, for ${countedOf(versions.differing, versions.compared, 'shared version')}`,
        `e.g. ${values}`,
      ]
    : [`${claim} after having agreed`, `their last reports are ${values}`];
}

function exampleOf<Example extends Case>({ cases }: { cases: readonly Example[] }): Example {
  const [first] = cases;
  if (first === undefined) throw new RangeError('an anomaly has at least one case');
  return first;
}

function quoted({ text }: Step): string {
  return `"${truncateText(text, STEP_CHARS)}"`;
}

/** ` by amara and bo`. Empty if the writers have no names. */
function by(run: Run, rows: readonly number[], preposition = 'by'): string {
  const names = writersOf(run, rows);
  if (names.length === 0) return '';
  return ` ${preposition} ${names.length === 2 ? names.join(' and ') : listAndCount(names, NAMES_SHOWN)}`;
}
