/** Words what the checks of work found: counts, a time, and one real example. */

import { groupBy } from '../../../common/collections.ts';
import { duration } from '../../../common/format-numbers.ts';
import type { Period } from '../../../common/interval.ts';
import { counted, countedOf, plural } from '../../../common/plural.ts';
import { quoteLine } from '../../../common/safety/quote-line.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { inTimeOrder, periodOf } from '../../../common/time-order.ts';
import { compactText } from '../../../table/record-body.ts';
import { type Run, writersOf } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import type { Anomaly, Case, CasePair, Divergence, IdAnomaly } from './anomaly.ts';
import { quoteAt } from './fields.ts';
import { firstOf, rowsAt } from './items.ts';
import type { Lines } from './lines.ts';
import { means } from './vocabulary.ts';

/** What happened, which the verdict may say alone, what the row adds to it, and the row that is cited. */
type Wording = [sentence: string, detail: string, cited?: number];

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

const LINE_CHARS = 70;
const NAME_CHARS = 40;
const NAMES_SHOWN = 3;

export function statementOf(lines: Lines, anomaly: Anomaly): Statement {
  const { run } = lines;
  const isOfIds = anomaly.type !== 'diverged';
  const rows = 'rows' in anomaly ? anomaly.rows : signsOf(anomaly);
  // Only rows with a time are checked.
  const period = periodOf(run.table, inTimeOrder(run.table, Int32Array.from(rows))) ?? {
    startMs: 0,
    endMs: 0,
  };
  const [sentence, detail, cited = rows[0] ?? 0] = isOfIds
    ? describeIds(run, anomaly, run.clock.during(period))
    : describeDivergence(lines, anomaly, period);
  return {
    topic: 'work',
    text: `${sentence}; ${detail}`,
    place: run.placeOf(cited),
    period,
    nodes: writersOf(run, rows),
    failure: !isOfIds || anomaly.isFailure ? { sentence, harm: HARM[anomaly.type] } : undefined,
  };
}

/** The rows whose times the statement gives. For a loop these are all its rounds. */
function signsOf({ type, step, cases }: IdAnomaly): number[] {
  return cases.flatMap(({ item, row }: Case) => (type === 'looping' ? rowsAt(item, step) : row));
}

function describeIds(run: Run, anomaly: IdAnomaly, when: string): Wording {
  const { cases, among, family, step } = anomaly;
  const noun = quoteLine(family.noun, NAME_CHARS);
  const ids = countedOf(cases.length, among, (family.isWork && noun) || `${noun} id`.trim());
  const idOf = ({ item }: Case): string =>
    `${item.field.isNumber ? `${noun} ` : ''}${quoteAt(run, firstOf(item), item.field)}`;
  const example = exampleOf<Case>(anomaly);
  const id = `${cases.length > 1 ? 'e.g. ' : ''}${idOf(example)}`;
  const line = quoted(run, example.row);
  const gapOf = ({ earlier, row }: CasePair): string =>
    duration(Math.abs(run.table.timeOf(row) - run.table.timeOf(earlier)));
  switch (anomaly.type) {
    case 'stopped': {
      const finished = family.items.find(({ steps }) => steps.includes(step)) ?? example.item;
      const closing = quoted(run, rowsAt(finished, step)[0] ?? 0);
      const others =
        anomaly.others > 0 ? ` (${anomaly.others} more ended otherwise or may be under way)` : '';
      return [
        `${ids} stopped ${when} and never got to a line like ${closing}`,
        `${id} ends with ${line}${others}`,
      ];
    }
    case 'repeated': {
      const pair = exampleOf(anomaly);
      return [
        `${ids} went through the same step more than once ${when}, as in ${line}`,
        `${id}, ${gapOf(pair)} apart${on(run, [pair.earlier, pair.row])}`,
      ];
    }
    case 'looping':
      return [
        `${ids} went round in a loop ${when} without finishing`,
        `${id} has ${anomaly.times} lines like ${line}, while the first ones to finish have at most ${anomaly.usual}`,
      ];
    case 'absent': {
      const { actor, lastSeen } = anomaly;
      return [
        `${actor} took no part in ${counted(cases.length, noun || 'id')} ${when}, while others logged lines like ${line}`,
        `it had taken part up to ${idOf(lastSeen)}`,
        lastSeen.row,
      ];
    }
    case 'late':
      return [
        `${ids} took over ${duration(anomaly.limitMs)} ${when}, against ${duration(anomaly.usualMs)} at first`,
        `${id} took ${gapOf(exampleOf(anomaly))} to get to ${line}`,
      ];
    case 'reordered': {
      const pair = exampleOf(anomaly);
      return [
        `Two steps changed places for ${ids} ${when}`,
        `${line} is stamped ${gapOf(pair)} before ${quoted(run, pair.earlier)}`,
      ];
    }
    case 'two-owners': {
      const claim = exampleOf(anomaly);
      const [first, second] = claim.owners.map((owner) => quoteLine(owner, NAME_CHARS));
      return [
        `${ids} ${plural(cases.length, 'was', 'were')} taken by two workers with no release in between, ${when}`,
        `${id} by ${first}, and ${gapOf(claim)} later by ${second}: ${line}`,
      ];
    }
    case 'went-back': {
      const { from, to } = exampleOf(anomaly);
      return [
        `The ${anomaly.counter} of ${ids} went backwards, ${when}`,
        `${id} fell from ${from} to ${to}${on(run, [example.row])}: ${line}`,
      ];
    }
    case 'same-version': {
      const move = exampleOf(anomaly);
      const name = quoteLine(move.field.label, NAME_CHARS);
      const verb = anomaly.counter === 'version' ? 'produced' : 'started from';
      const both = `${name} ${move.to} of ${idOf(move)}`;
      const detail = `${gapOf(move)} apart${on(run, [move.earlier, move.row])}; the second is ${line}`;
      if (anomaly.rows.length === 1)
        return [`Two different writes both ${verb} ${both} ${when}`, `they are ${detail}`];
      // Writes that may have been rolled back are not counted.
      return [
        `Two different writes ${verb} the same ${name} at least ${anomaly.rows.length} times ${when}`,
        `e.g. ${both}, ${detail}`,
      ];
    }
  }
}

function describeDivergence(lines: Lines, anomaly: Divergence, period: Period): Wording {
  const { run } = lines;
  const { field, reports, odd = reports[0] ?? 0, versions } = anomaly;
  const textOf = (row: number): string => {
    const { fields } = lines.layoutOf(row);
    return quoteAt(
      run,
      row,
      fields.find(({ label, unit }) => label === field.label && unit === field.unit) ?? field,
    );
  };
  const label = quoteLine(field.label, NAME_CHARS);
  if (versions !== undefined) {
    const share = countedOf(versions.differing, versions.compared, 'shared version');
    const sides = [...groupBy(reports, textOf)].sort(([, a], [, b]) => a.length - b.length);
    const values = listAndCount(sides, NAMES_SHOWN, ([text, rows]) => `${text}${on(run, rows)}`);
    return [
      `${namesOf(run, reports)} disagreed on the ${label} of ${share}, ${run.clock.during(period)}`,
      `e.g. ${values}`,
      odd,
    ];
  }
  const peers = reports.filter((row) => row !== odd);
  const end = means(field, 'hash') ? `${label} ${textOf(odd)}` : `${textOf(odd)} ${quoteLine(field.unit)}`;
  const drift = `${namesOf(run, [odd])} had drifted away from ${namesOf(run, peers)} by ${run.clock.at(period.startMs)}`;
  return [
    `${drift}, and ended with ${end} against their ${textOf(peers[0] ?? 0)}`,
    `its last report is ${quoted(run, odd)}`,
    odd,
  ];
}

function exampleOf<Example extends Case>({ cases: [first] }: { cases: readonly Example[] }): Example {
  if (first === undefined) throw new RangeError('an anomaly has at least one case');
  return first;
}

/** The message of a record, without the further members of a structured one. */
function quoted({ access }: Run, row: number): string {
  const record = access.record(row);
  return `"${record.quote('', record.event.message, LINE_CHARS) || compactText(record.event, LINE_CHARS)}"`;
}

/** `amara and bo`. Empty if the writers have no names. */
function namesOf(run: Run, rows: readonly number[]): string {
  const names = writersOf(run, rows);
  return names.length === 2 ? names.join(' and ') : listAndCount(names.sort(), NAMES_SHOWN);
}

function on(run: Run, rows: readonly number[]): string {
  const names = namesOf(run, rows);
  return names && ` on ${names}`;
}
