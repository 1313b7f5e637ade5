/** The result of a search, as data. */

import { join } from 'node:path';
import { distinct } from '#common/collections';
import type { Failures } from '#common/statistics/fisher';
import { formatStep } from '#reports/sequence-chart';
import type { Event } from '../events/event.ts';
import { type Fault, isDelay, isPartition } from '../faults/actions.ts';
import { effectsOf } from '../faults/effect.ts';
import type { Coverage } from '../strategies/coverage.ts';
import type { Found, Intolerance } from '../strategies/findings.ts';
import type { Search } from '../strategies/search.ts';
import type { SystemSpec } from '../system/spec.ts';
import { type Conclusion, conclude } from '../verdicts/search-outcome.ts';
import type { CommandLines } from './command-lines.ts';
import { explain } from './explain.ts';
import type { Proof } from './saved-search.ts';
import { type Circumstances, verdictOf } from './search-verdict.ts';

const UNTRIED = { shown: 5, chars: 80 };
/** An unconfirmed failure lists at most six faults, since a scattered run has more than anybody would read or type. */
const MAX_FAULTS = 6;

export interface Unconfirmed {
  readonly failure: string;
  readonly test?: string | undefined;
  readonly faults: Fault[];
  /** The number of faults that `faults` leaves out. If it is set, there is no `command`. */
  readonly more_faults?: number;
  readonly failed: string;
  readonly folder: string;
  readonly command?: string;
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
  /** `untried` names the first five untried points, the likeliest to matter first. */
  readonly points: { readonly tried: number; readonly total: number; readonly untried: string[] };
  /**
   * Failures in which a message overtook the delayed one come first. Within each group, the shortest margin is first.
   */
  readonly failures: Finding[];
  readonly unconfirmed: Unconfirmed[];
  readonly intolerant: Intolerance[];
  /** Set if more runs could change the answer. */
  readonly resume_command?: string;
}

export interface SearchContext extends Circumstances, CommandLines {
  /** Includes the proofs from before the search was resumed. */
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
    .sort((a, b) => Number(b.overtaken) - Number(a.overtaken) || byMargin(a, b));
  // The verdict names the broken tests.
  const open = findings.unconfirmed.filter(
    ({ kind }) => !history.brokenTests.some((test) => test.kind === kind),
  );
  const unconfirmed = open.map(({ failure, test, faults, folder, timeoutMs, ...rate }): Unconfirmed => {
    const isFresh = coverage?.onReuse !== undefined && faults.length > 0;
    return {
      failure,
      test: history.isSuite ? test : undefined,
      faults: faults.slice(0, MAX_FAULTS),
      failed: ratio(rate),
      folder,
      ...(faults.length > MAX_FAULTS
        ? { more_faults: faults.length - MAX_FAULTS }
        : { command: commandOf(faults, { isFresh, timeoutMs }) }),
    };
  });
  const lines = failures.map(({ failure }) => failure);
  return {
    verdict: verdictOf(search, conclusion, lines, context),
    ...(outcome !== 'void' && outcome !== 'interrupted' && { outcome }),
    seconds,
    runs: history.runs,
    points: pointsOf(coverage),
    failures,
    unconfirmed,
    intolerant: findings.intolerant
      .map((one) => (history.isSuite ? one : { ...one, test: undefined }))
      .sort(byMargin),
    ...(isWorthResuming(search, conclusion) && { resume_command: context.resumeCommand }),
  };
}

export function byMargin(a: Pick<Proof, 'margin_ms'>, b: Pick<Proof, 'margin_ms'>): number {
  return (a.margin_ms ?? Number.MAX_VALUE) - (b.margin_ms ?? Number.MAX_VALUE);
}

/** More runs do not help against what a search cannot see. */
function isWorthResuming({ end }: Search, conclusion: Conclusion): boolean {
  if (conclusion.outcome === 'inconclusive')
    return conclusion.doubts.some(
      (doubt) => !['connections', 'programs', 'truncated', 'empty'].includes(doubt),
    );
  return conclusion.outcome === 'interrupted' || (conclusion.outcome === 'found' && end !== 'complete');
}

function pointsOf(coverage: Readonly<Coverage> | undefined): SearchAnswer['points'] {
  const { points = [], unnamed = [], tried } = coverage ?? {};
  const rest = points
    .filter((point) => !tried?.has(point))
    .sort((a, b) => Number(a.isOutsideTests) - Number(b.isOutsideTests) || b.weight - a.weight);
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
export function proofOf(found: Found, search: Search, spec: SystemSpec, out: string): Proof {
  const { failure, faults, under, without, example, group, history, marginMs } = found;
  const { overtaken, late, order, steps, notes: legend } = explain(found);
  const isOnUsed = history.entries.some(
    (entry) => !entry.hasNewServices && entry.fired.length > 0 && entry.failure?.kind === failure.kind,
  );
  const notes = [
    !example.hasNewServices &&
      'It was proved on services that had served one plain run, and not on new ones, so repeat it without --fresh.',
    !overtaken &&
      !effectsOf(example).some(({ subject }) => subject.kind.timing) &&
      faults.every(({ action }) => isDelay(action) && !isPartition(action)) &&
      'No message about the same key overtook it: the delay itself causes the failure, or an order of messages that share no key or pass no tap.',
  ];
  return {
    failure: failure.line,
    faults: [...faults],
    failed: ratio(under),
    without: ratio(without),
    margin_ms: marginMs,
    test: search.history.isSuite ? failure.test : undefined,
    overtaken,
    late,
    ...(order !== undefined && { order }),
    sequence: [...steps.map(formatStep), ...legend, ...notes.filter((note) => note !== false)],
    folder: join(out, group),
    conditions: {
      isFresh: !isOnUsed && spec.services.some(({ command }) => command !== undefined),
      timeoutMs: history.entries.find(({ folder }) => folder === example.folder)?.timeoutMs,
      command: history.command && [history.command.run].flat(),
    },
  };
}
