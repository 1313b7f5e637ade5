/**
 * Describes what nodes logged of their own starts, stops and silences, and who led. A lifetime is the records
 * of one process, and a tenure is the time in which one node led. An overlap has two leaders, and a vacancy
 * has none.
 */

import { duration } from '#common/format-numbers';
import { lengthOf } from '#common/interval';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import type { ClockOffset } from '../../facts/cluster/clock-offsets.ts';
import type { Downtime } from '../../facts/cluster/downtimes.ts';
import type { Overlap, Vacancy } from '../../facts/cluster/leadership.ts';
import type { Lifetime } from '../../facts/cluster/lifetimes.ts';
import type { FactOf } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { whoReported } from './links.ts';
import type { Wording } from './wording.ts';
import { during, NAMES_SHOWN, nameAll, quoted, SHORT_QUOTE_CHARS, times } from './wording.ts';

const TENURES_SHOWN = 6;

export function describeDowntime(run: Run, { downtime, nodes }: FactOf<'downtime'>): Wording {
  const { loss } = downtime;
  const describeLine = (maxChars?: number): string =>
    `${nameAll(nodes)} ${whatHappened(run, downtime, quoted(run, downtime.row, maxChars))}`;
  const reported = loss ? `; ${whoReported(run, loss, loss.peer === nodes[0] ? 'it' : loss.peer)}` : '';
  if (downtime.type !== 'silence')
    return {
      sentence: describeLine(SHORT_QUOTE_CHARS) + reported,
      row: describeLine() + lastLineOf(run, downtime),
    };
  const { usualMs, isAlone } = downtime.silence;
  const details = [
    isAlone && 'others went on',
    run.omitted.records === 0 && `gaps just before: up to ${duration(usualMs)}`,
    `last line: ${quoted(run, downtime.row)}`,
  ];
  return {
    sentence: describeLine() + reported,
    row: [describeLine(), ...details].filter(Boolean).join('; '),
  };
}

/** Where no line is known as the end of a process, its last one may still tell the reader how it ended. */
function lastLineOf(run: Run, downtime: Downtime): string {
  const lifetimes =
    downtime.type === 'end' ? [downtime.lifetime] : downtime.type === 'loop' ? downtime.lifetimes : [];
  const row = lifetimes.some(({ end }) => end) ? undefined : lifetimes.at(-1)?.rows.at(-1);
  return row === undefined ? '' : `; last line before: ${quoted(run, row, SHORT_QUOTE_CHARS)}`;
}

function whatHappened({ clock, table }: Run, downtime: Downtime, quote: string): string {
  const { period } = downtime;
  const startOf = ({ start, period: lived }: Lifetime): number =>
    start ? table.timeOf(start.row) : lived.startMs;
  switch (downtime.type) {
    case 'end': {
      const { end, next, period: lived } = downtime.lifetime;
      const again = next && clock.at(startOf(next));
      if (end === undefined)
        return `logged a new start at ${again} (previous record: ${clock.at(lived.endMs)})`;
      const last = clock.at(lived.endMs) === clock.at(end.timeMs) ? 'that' : clock.at(lived.endMs);
      const sequel = again ? `a new start at ${again}` : `nothing after ${last}`;
      return `logged ${end.how === 'stop' ? 'a shutdown' : quote} at ${clock.at(end.timeMs)}${end.how === 'stop' ? ` (${quote})` : ''} and ${sequel}`;
    }
    case 'exits':
      return `logged an exit ${downtime.count} times ${clock.during(period)}: ${quote}`;
    case 'loop': {
      const { lifetimes } = downtime;
      const starts = lifetimes.flatMap(({ next }) => (next ? startOf(next) : []));
      const ends = lifetimes.some(({ end }) => end) ? `, last after ${quote}` : '';
      const when = clock.during({ startMs: starts[0] ?? 0, endMs: starts.at(-1) ?? 0 });
      return `logged a new start ${starts.length} times ${when}${ends}`;
    }
    case 'silence': {
      const when = downtime.silence.isFinal
        ? `after ${clock.at(period.startMs)}, for the last`
        : `${clock.during(period)}, for`;
      return `logged nothing ${when} ${duration(lengthOf(period))}`;
    }
  }
}

export function describePlanned({ clock }: Run, restarts: readonly Lifetime[]): string {
  const list = listAndCount(restarts, NAMES_SHOWN, ({ node, end, next }) => {
    const endMs = next?.period.startMs ?? 0;
    return `${node.name ?? ''} ${clock.span({ startMs: end?.timeMs ?? endMs, endMs })}`.trim();
  });
  const how = restarts.every(({ end }) => end) ? 'after an orderly stop' : 'in turn';
  return `${counted(restarts.length, 'restart')} ${how}: ${list}`;
}

export function describeClockOffset({ nodes, events, lagMs }: ClockOffset): string {
  const [when, clock] = lagMs > 0 ? ['later', 'ahead'] : ['earlier', 'behind'];
  return `${nameAll(nodes)} logged ${events} events ${duration(Math.abs(lagMs))} ${when} than other nodes did, so its clock may be ${clock}; times are as logged`;
}

export function describeLeaders(run: Run, { leadership, period }: FactOf<'leaders'>): Wording {
  const items = leadership.tenures.map(({ leader, term, startMs }) => {
    const since = startMs === undefined ? '' : ` from ${run.clock.at(startMs)}`;
    return `${leader}${term === undefined ? '' : ` (term ${term})`}${since}`;
  });
  const omitted = items.length - TENURES_SHOWN;
  if (omitted > 1) items.splice(TENURES_SHOWN - 1, omitted, `${omitted} more`);
  const sentence = `A leader was elected ${times(leadership.electionsMs.length)}${during(run, period)}`;
  return { sentence, row: items.join(', then ') };
}

export function describeOverlap({ clock, table }: Run, { shownBy, tenure, next, period }: Overlap): string {
  const [first, second] = [tenure.leader, next.leader];
  return {
    term: `Two leaders in term ${next.term}: ${first} from ${clock.at(table.timeOf(tenure.row))} and ${second} from ${clock.at(period.startMs)}`,
    claim: `${first} and ${second} both claimed to lead ${clock.during(period)}`,
    resignation: `Two leaders ${clock.during(period)}: ${second} took over while ${first} ran and had not stepped down`,
  }[shownBy];
}

export function describeVacancy({ clock }: Run, { tenure, next, period }: Vacancy): string {
  const when = next ? clock.during(period) : `after ${clock.at(period.startMs)}`;
  return `No successor to the leader ${tenure.leader} was logged ${when}`;
}
