/**
 * Describes requests that failed, were rejected or were slow, as a short sentence for the verdict and a
 * fuller row for the page.
 */

import { duration, grouped } from '#common/format-numbers';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import type { Selector, Share } from '#telemetry/requests/split';
import type { Difference } from '../../../requests/difference.ts';
import type { RequestProblem } from '../../../requests/problems/problem.ts';
import type { Clock } from '../../run/clock.ts';
import { plain, type Wording } from './wording.ts';

const NAME_CHARS = 60;

const VALUES_SHOWN = 2;
const VERBS = {
  failed: ['failed', 'failed'],
  rejected: ['was rejected', 'were rejected'],
  slow: ['was slow', 'were slow'],
} as const;

/**
 * The sentence says what happened: `POST /orders on api failed 8 of 49 times from 10:29:01 to 10:29:40 (before: 0 of
 * 63)`. The row adds how, for whom, and what followed.
 */
export function describeRequests(problem: RequestProblem, clock: Clock): Wording {
  const { failureMode, routes, period, during, before, after, apart, times, limitMs, baseline, isEstimate } =
    problem;
  const verb =
    limitMs === undefined
      ? VERBS[failureMode][routes.length === 1 && routes[0] !== '' ? 0 : 1]
      : `took over ${limitMs} ms in`;
  const head = `${subjectOf(problem)} ${verb} ${isEstimate ? 'about ' : ''}${ratio(during)} ${limitMs === undefined ? 'times' : 'cases'} ${clock.during(period)}`;
  const aside = (...parts: (string | false | undefined)[]): string => {
    const told = parts.filter(Boolean).join('; ');
    return told && ` (${told})`;
  };
  const [earlier, later, healthy] = Object.entries({ before, after, baseline }).map(([name, share]) =>
    share?.all ? `${name}: ${ratio(share)}` : '',
  );
  const took = times && `median ${duration(times.during)}, usually ${duration(times.before)}`;
  const split = apart ? `: ${describeApart(apart)}` : '';
  return {
    sentence: head + aside(took, earlier || healthy) + (before === undefined ? split : ''),
    row: head + aside(took ?? describeErrors(problem), earlier, later, healthy) + split,
  };
}

export function describePeers({ component, why }: Difference): Wording {
  return { sentence: plain(`${component} differs from its peers: ${why}`).sentence, row: why };
}

function subjectOf({ routes, writer, called, lacksProbes }: RequestProblem): string {
  const [worst = ''] = routes;
  const [route, from, to] = [worst, writer, called ?? ''].map((name) => quoteLine(name, NAME_CHARS));
  const others = routes.length > 1 ? ` and ${counted(routes.length - 1, 'other operation')}` : '';
  const where = to ? `${from && ` from ${from}`} to ${to}` : from && ` on ${from}`;
  return `${route ? route + others : `Requests${lacksProbes ? ' other than health probes' : ''}`}${where}`;
}

function describeErrors({ errors }: RequestProblem): string | undefined {
  const [first] = errors;
  if (first === undefined) return undefined;
  if (errors.every((error) => /^status \d{1,3}$/.test(error)))
    return `status ${listAndCount(errors, VALUES_SHOWN + 1, (error) => error.replace('status ', ''))}`;
  return `${errors.length > 1 ? 'most often ' : ''}"${quoteLine(first)}"`;
}

/** `50 of 50 with upstream=api-2, 2 of 41 others`. Each value is masked next to its name, which may mark it as a secret. */
function describeApart({ name, values, range, inside, outside }: Selector): string {
  const conditions = range
    ? [range.to === Infinity ? `${name}>=${range.from}` : `${name}<=${range.to}`]
    : values.map((value) => `${name}=${value}`);
  const listed = listAndCount(conditions, VALUES_SHOWN, (condition) => quoteLine(condition, NAME_CHARS));
  return `${ratio(inside)} with ${listed}, ${ratio(outside)} others`;
}

function ratio({ bad, all }: Share): string {
  return [bad, all].map((count) => grouped(Math.round(count))).join(' of ');
}
