/** Words who led when, and the times with no leader or with two. */

import type { Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import type { Leadership, Overlap, Vacancy } from './leadership.ts';

/** Two leaders can lose writes, which is worse than the lost link that lets it happen. */
const HARM = { term: 0.9, claim: 0.75, resignation: 0.75, vacancy: 0.6, churn: 0.4 };
const TENURES_SHOWN = 4;

export function describeSuccession(run: Run, { tenures, electionsMs, isChurn }: Leadership): Statement {
  const clock = run.clock;
  const items = tenures.map(({ leader, term, startMs }) => {
    const since = startMs === undefined ? '' : ` from ${clock.at(startMs)}`;
    return `${leader}${term === undefined ? '' : ` (term ${term})`}${since}`;
  });
  const omitted = items.length - TENURES_SHOWN;
  if (omitted > 1) items.splice(TENURES_SHOWN - 1, omitted, `${omitted} more`);
  const [startMs, endMs = 0] = [electionsMs[0], electionsMs.at(-1)];
  const period = startMs === undefined ? undefined : { startMs, endMs };
  const sentence = period && `A leader was elected ${electionsMs.length} times ${clock.during(period)}`;
  return {
    topic: 'leaders',
    text: items.join(', then '),
    place: run.placeOf((tenures[1] ?? tenures[0])?.row ?? 0),
    period,
    nodes: [...new Set(tenures.map(({ leader }) => leader))],
    failure: isChurn && sentence ? { sentence, harm: HARM.churn } : undefined,
  };
}

export function describeOverlap(run: Run, { shownBy, tenure, next, period }: Overlap): Statement {
  const clock = run.clock;
  const [first, second] = [tenure.leader, next.leader];
  const text = {
    term: `Two leaders in term ${next.term}: ${first} from ${clock.at(run.table.timeOf(tenure.row))} and ${second} from ${clock.at(period.startMs)}`,
    claim: `${first} and ${second} both claimed to lead ${clock.during(period)}`,
    resignation: `Two leaders ${clock.during(period)}: ${second} took over while ${first} ran and had not stepped down`,
  }[shownBy];
  const failure = { sentence: text, harm: HARM[shownBy] };
  return { topic: 'leaders', text, place: run.placeOf(next.row), period, nodes: [first, second], failure };
}

export function describeVacancy(run: Run, { tenure, next, period, row }: Vacancy): Statement {
  const until = next ? `to ${run.clock.at(period.endMs)}` : 'until the end of the logs';
  const text = `No leader followed ${tenure.leader} from ${run.clock.at(period.startMs)} ${until}`;
  const failure = { sentence: text, harm: HARM.vacancy };
  return { topic: 'leaders', text, place: run.placeOf(row), period, nodes: [tenure.leader], failure };
}
