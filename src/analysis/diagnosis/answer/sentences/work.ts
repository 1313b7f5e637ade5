/**
 * Describes an anomaly that `facts/work` found by following ids through the logs, such as orders that stop or
 * tasks with two owners. Each description has counts, a time, and one real example.
 */

import { duration } from '#common/format-numbers';
import type { Period } from '#common/interval';
import { counted, countedOf, plural } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { compactText } from '#telemetry/table/record-body';
import type { Case, CasePair, Divergence, IdAnomaly } from '../../facts/work/anomaly.ts';
import { quoteAt } from '../../facts/work/fields.ts';
import { firstOf, rowsAt } from '../../facts/work/items.ts';
import type { Lines } from '../../facts/work/lines.ts';
import { means } from '../../facts/work/vocabulary.ts';
import type { WorkFact } from '../../facts/work/work.ts';
import type { Clock } from '../../run/clock.ts';
import { type Run, writersOf } from '../../run/run.ts';
import type { Wording } from './wording.ts';
import { NAMES_SHOWN } from './wording.ts';

/** What happened, which the verdict may say alone, and what the row adds to it. */
type Parts = [sentence: string, detail: string];

const LINE_CHARS = 160;
const NAME_CHARS = 40;

export function describeWork({ lines, anomaly, period }: WorkFact, clock: Clock): Wording {
  const [sentence, detail] =
    anomaly.type === 'diverged'
      ? describeDivergence(lines, anomaly, period, clock)
      : describeIds(lines.run, anomaly, clock.during(period));
  return { sentence, row: `${sentence}; ${detail}` };
}

function describeIds(run: Run, anomaly: IdAnomaly, when: string): Parts {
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

function describeDivergence(lines: Lines, anomaly: Divergence, period: Period, clock: Clock): Parts {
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
    const sides = [...Map.groupBy(reports, textOf)].sort(([, a], [, b]) => a.length - b.length);
    const values = listAndCount(sides, NAMES_SHOWN, ([text, rows]) => `${text}${on(run, rows)}`);
    return [
      `${namesOf(run, reports)} disagreed on the ${label} of ${share}, ${clock.during(period)}`,
      `e.g. ${values}`,
    ];
  }
  const peers = reports.filter((row) => row !== odd);
  const end = means(field, 'hash') ? `${label} ${textOf(odd)}` : `${textOf(odd)} ${quoteLine(field.unit)}`;
  const drift = `${namesOf(run, [odd])} had drifted away from ${namesOf(run, peers)} by ${clock.at(period.startMs)}`;
  return [
    `${drift}, and ended with ${end} against their ${textOf(peers[0] ?? 0)}`,
    `its last report is ${quoted(run, odd)}`,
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
