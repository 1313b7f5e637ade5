/** The result of a search, as data and as text. */

import { join } from 'node:path';
import { distinct } from '#common/collections';
import { counted } from '#common/plural';
import type { Failures } from '#common/statistics/fisher';
import { formatStep } from '#reports/sequence-chart';
import type { Event } from '../events/event.ts';
import { type Fault, isDelay, isPartition } from '../faults/actions.ts';
import type { Coverage } from '../strategies/coverage.ts';
import type { Found, Intolerance } from '../strategies/findings.ts';
import type { Search } from '../strategies/search.ts';
import type { SystemSpec } from '../system/spec.ts';
import { type Conclusion, conclude } from '../verdicts/search-outcome.ts';
import type { CommandLines } from './command-lines.ts';
import { explain } from './explain.ts';
import { type NarrowerSearch, narrowerSearches } from './narrower.ts';
import type { Proof } from './saved-search.ts';
import { type Circumstances, formatFaults, verdictOf } from './search-verdict.ts';

const UNTRIED = { shown: 5, chars: 80 };

export interface Unconfirmed {
  readonly failure: string;
  readonly faults: Fault[];
  readonly failed: string;
  readonly folder: string;
  readonly command: string;
}

export interface Finding extends Omit<Proof, 'conditions'> {
  readonly command: string;
}

export interface SearchAnswer {
  readonly verdict: string;
  /** Absent if the search was interrupted, or could not have shown anything. */
  readonly outcome?: 'found' | 'nothing found' | 'inconclusive';
  readonly seconds: number;
  readonly runs: number;
  /** `untried` has the first few, the likeliest to matter first. */
  readonly points: { readonly tried: number; readonly total: number; readonly untried: string[] };
  /** Those that something overtook come first. */
  readonly failures: Finding[];
  readonly unconfirmed: Unconfirmed[];
  readonly intolerant: Intolerance[];
  /** If points were left untried: the tests of a suite that are most worth a search of their own. */
  readonly tests: NarrowerSearch[];
  /** Set if more runs could change the answer. */
  readonly resume_command?: string;
}

export interface SearchContext extends Circumstances, CommandLines {
  /** With those of the search that this one resumes. */
  readonly proofs: readonly Proof[];
}

export function conclusionOf(
  search: Search,
  { isInterrupted, breakdown }: Pick<Circumstances, 'isInterrupted' | 'breakdown'>,
): Conclusion {
  return conclude({ ...search.facts, isInterrupted, hasBrokenDown: breakdown !== undefined });
}

export function answerOf(search: Search, context: SearchContext): SearchAnswer {
  const { findings, coverage, history } = search;
  const { seconds, proofs, commandOf } = context;
  const conclusion = conclusionOf(search, context);
  const { outcome } = conclusion;
  const failures = proofs
    .map(({ conditions, ...proof }) => ({ ...proof, command: commandOf(proof.faults, conditions) }))
    .sort((a, b) => Number(b.overtaken) - Number(a.overtaken));
  const unconfirmed = findings.unconfirmed.map((seen) => ({
    failure: seen.failure,
    faults: seen.faults,
    failed: ratio(seen),
    folder: seen.folder,
    command: commandOf(seen.faults, {
      isFresh: coverage?.onReuse !== undefined && seen.faults.length > 0,
      timeoutMs: seen.timeoutMs,
    }),
  }));
  const lines = failures.map(({ failure }) => failure);
  return {
    verdict: verdictOf(search, conclusion, lines, context),
    ...(outcome !== 'void' && outcome !== 'interrupted' && { outcome }),
    seconds,
    runs: history.runs,
    points: pointsOf(coverage),
    failures,
    unconfirmed,
    intolerant: findings.intolerant,
    tests: search.end === 'complete' ? [] : narrowerSearches(coverage?.points ?? [], context.searchOf),
    ...(isWorthResuming(search, conclusion) && { resume_command: context.resumeCommand }),
  };
}

/** More runs do not help against what a search cannot see. */
function isWorthResuming({ end }: Search, conclusion: Conclusion): boolean {
  if (conclusion.outcome === 'inconclusive')
    return conclusion.doubts.some((doubt) => !['connections', 'programs', 'truncated'].includes(doubt));
  return conclusion.outcome === 'interrupted' || (conclusion.outcome === 'found' && end !== 'complete');
}

function pointsOf(coverage: Readonly<Coverage> | undefined): SearchAnswer['points'] {
  const { points = [], unnamed = [], tried } = coverage ?? {};
  const rest = points.filter((point) => !tried?.has(point)).sort((a, b) => b.weight - a.weight);
  const untried = distinct([...rest.map(({ event }) => event), ...unnamed].map(describePoint));
  return {
    tried: tried?.size ?? 0,
    total: points.length + unnamed.length,
    untried: untried.slice(0, UNTRIED.shown),
  };
}

/** `agent's writeFile TMP/lint.claim (agent.mjs:9)` */
function describePoint({ from, meaning, text, site }: Event): string {
  return `${from}'s ${(meaning.head || text).slice(0, UNTRIED.chars)}${site === undefined ? '' : ` (${site})`}`;
}

function ratio({ failed, runs }: Failures): string {
  return `${failed} of ${runs}`;
}

/** @param out the folder that has the subfolder of its runs */
export function proofOf(found: Found, { history }: Search, spec: SystemSpec, out: string): Proof {
  const { failure, faults, under, without, example, group } = found;
  const { overtaken, order, steps, notes: legend } = explain(found);
  const isOnUsed = history.entries.some(
    (entry) => !entry.hasNewServices && entry.fired.length > 0 && entry.failure?.kind === failure.kind,
  );
  const notes = [
    !example.hasNewServices &&
      'It was proved on services that had served one plain run, and not on new ones, so repeat it without --fresh.',
    !overtaken &&
      faults.every(({ action }) => isDelay(action) && !isPartition(action)) &&
      'No message about the same key overtook it: the delay itself causes the failure, or an order of messages that share no key or pass no tap.',
  ];
  return {
    failure: failure.line,
    faults: [...faults],
    failed: ratio(under),
    without: ratio(without),
    overtaken,
    ...(order !== undefined && { order }),
    sequence: [...steps.map(formatStep), ...legend, ...notes.filter((note) => note !== false)],
    folder: join(out, group),
    conditions: {
      isFresh: !isOnUsed && spec.services.some(({ command }) => command !== undefined),
      timeoutMs: history.entries.find(({ folder }) => folder === example.folder)?.timeoutMs,
    },
  };
}

/** `failed 4 of 4; without it 0 of 4` */
export function describeRates({ faults, failed, without }: Finding): string {
  return `failed ${failed}; without ${faults.length > 1 ? 'them' : 'it'} ${without}`;
}

export function describeIntolerance({ action, failure, count }: Intolerance): string {
  const what = `"${failure}" (${counted(count, 'run')})`;
  return isPartition(action)
    ? `Partitions cause ${what}, which counts as unavailability.`
    : `Nearly any ${action} causes ${what}, as a tight time-out would.`;
}

export function describeUnconfirmed({ failure, faults, failed, folder }: Unconfirmed): string {
  const cause = faults.length > 0 ? `under ${formatFaults(faults)}` : 'without a fault';
  return `Not confirmed: "${failure}" came in ${failed} runs ${cause}, such as ${folder}`;
}

export function describeTests(tests: readonly NarrowerSearch[]): string[] {
  const rows = tests.map(
    ({ test, conflicts, command }) => `  ${test}, ${counted(conflicts, 'conflict')}: ${command}`,
  );
  return rows.length > 0
    ? [
        'Search the tests with the most conflicts one by one, adding any further options and variables that your own command gives its runner:',
        ...rows,
      ]
    : [];
}

/** `Untried: 7 points, such as …` */
export function describeUntried({ tried, total, untried }: SearchAnswer['points']): string {
  const left = total - tried;
  return `Untried: ${counted(left, 'point')}${left > untried.length ? ', such as' : ':'} ${untried.join('; ')}`;
}

export function renderAnswer(answer: SearchAnswer): string {
  const { verdict, points, failures, unconfirmed, intolerant, tests, resume_command: resume } = answer;
  const blocks = failures.flatMap((finding, i) => [
    ...(i > 0 ? ['', `Also: "${finding.failure}"`] : []),
    `  ${finding.order ?? formatFaults(finding.faults)}`,
    `  ${describeRates(finding)}`,
    ...finding.sequence.map((step) => `  ${step}`),
    `Recorded in ${finding.folder}`,
    `Again: ${finding.command}`,
  ]);
  const seen = unconfirmed.flatMap((entry) => [
    describeUnconfirmed(entry),
    `  To try it again: ${entry.command}`,
  ]);
  const rest = [
    ...intolerant.map(describeIntolerance),
    ...(failures.length === 0 && points.untried.length > 0 ? [describeUntried(points)] : []),
    ...describeTests(tests),
    ...(resume === undefined ? [] : [`To go on: ${resume}`]),
  ];
  return `${[verdict, ...blocks, ...seen, ...rest].join('\n')}\n`;
}
