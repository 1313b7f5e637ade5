/** The verdict and the one-line summaries of episodes. They state what was observed. */

import { distinct } from '../../../common/collections.ts';
import { clock, duration } from '../../../common/format-numbers.ts';
import { iso } from '../../../common/iso.ts';
import { counted } from '../../../common/plural.ts';
import { listAndCount, truncateText } from '../../../common/shorten.ts';
import type { KnownNormal } from '../../../logs/templates/fingerprint.ts';
import { LIKELY } from '../../causes/ranking/score.ts';
import { type Change, inTimeOrder, isComplaint, isError, type NodeEvent } from '../../changes/change.ts';
import { countRecords } from '../../changes/logged-kinds.ts';
import { maskedValue, quoteBriefly, shorten } from '../../changes/record-text.ts';
import { keyLinesOf, unlike } from '../../episodes/choose-lines.ts';
import { type Episode, standsOut } from '../../episodes/episode.ts';
import type { ServiceRow } from '../answer-schema.ts';
import type { Analysis, Finding } from '../types.ts';
import { CONFIDENT } from './findings.ts';
import { describeInput, describeTimeSpan } from './fragments.ts';
import { describeIdChange } from './ids.ts';
import { memoryName } from './notes.ts';
import type { Shortfall } from './partial-result.ts';
import {
  describeOrder,
  describeReach,
  describeSelectors,
  describeService,
  describeShare,
} from './requests.ts';

/** What a verdict is made from. */
export interface VerdictInput extends Pick<Analysis, 'objects' | 'objects_fine' | 'suspects'> {
  /** The episodes that the answer lists. */
  readonly episodes: readonly Episode[];
  /** What preceded the first of them, the best first. */
  readonly prelude: readonly Change[];
  /** The most important first. */
  readonly changes: readonly Change[];
  readonly steady: readonly Change[];
  /** The steady error that the symptom asks about. */
  readonly asked?: Change | undefined;
  /** The lines that a memory calls harmless, and the memory whose baseline was used. */
  readonly expected?: readonly Change[];
  readonly remembered?: KnownNormal | undefined;
  /** The first finding, also if `check` or `nodes` exclude it. */
  readonly finding: Finding | undefined;
  readonly isExcluded: boolean;
  /** Whether that finding comes from the state. */
  readonly isOfObject?: boolean;
  /** Whether that finding names the first episode. */
  readonly namesFirst: boolean;
  readonly summary: Analysis['summary'];
  /** The service rows, starting with the one that was asked about. */
  readonly services?: readonly ServiceRow[];
  /** Whether spans show how all nodes with errors are doing. */
  readonly isTraced?: boolean;
  readonly shortfall: Pick<Shortfall, 'reason' | 'reduction'>;
  /** A sentence about input that needs another tool. It rules out an all-clear. */
  readonly referral: string | undefined;
  /** A sentence about the agents in the input. A fault of theirs rules out an all-clear. */
  readonly agents?: { text: string; hasFault: boolean } | undefined;
}

const VERDICT_CHARS = 440;
/** The lengths that are tried for each quote. */
const QUOTE_CHARS = [200, 160, 130, 100];
const SUMMARY_QUOTE_CHARS = 130;
const BRIEF_QUOTE_CHARS = 50;
const METRIC_CHARS = 160;
const NAME_CHARS = 50;
/** The room for a broken object and its problem, beyond that for a quote. */
const FAULT_CHARS = 160;

const EVENTS: Readonly<Record<NodeEvent, string>> = {
  silent: 'stopped logging',
  paused: 'logged nothing for a while',
  exited: 'exited',
  restarted: 'logged its last line before a restart',
  shutdown: 'shut down',
};

/** The verdict, in about 400 characters. It has the words "root cause" only for a confirmed finding. */
export function writeVerdict(input: VerdictInput): string {
  const { shortfall, referral, finding } = input;
  const isNamed =
    finding?.confirmed === true &&
    (input.isOfObject || input.namesFirst || !input.episodes.slice(0, 1).some(standsOut));
  const texts = QUOTE_CHARS.map((chars) =>
    finding && input.isOfObject
      ? describeFault(finding, input, chars)
      : sentences(
          isNamed ? describeCause(finding, input, chars) : describeLogs(input, chars),
          !isNamed && describeSuspect(input, chars),
          !isNamed && input.asked && `${describeObserved(input.asked, chars, input.summary.end)}.`,
          describeState(input, chars),
        ),
  );
  const verdict = sentences(
    shortfall.reason && `Partial result: ${shortfall.reason}.`,
    texts.find(({ length }) => length <= VERDICT_CHARS) ?? texts.at(-1),
    !isNamed && referral,
    !isNamed && input.episodes.length > 0 && input.agents?.hasFault && input.agents.text,
    describeExpected(input.expected ?? []),
    input.remembered && `Compared with the baseline in ${memoryName(input.remembered)}.`,
    shortfall.reduction && `The source ${shortfall.reduction}.`,
  );
  // A quoted line may have those words too.
  return isNamed ? verdict : verdict.replace(/(root) (cause)/gi, '$1-$2');
}

/** The first suspect, with its first reason if no episode tells it. */
function describeSuspect(
  { suspects: [first] = [], episodes }: VerdictInput,
  chars: number,
): string | undefined {
  const why = episodes.length > 0 ? '' : `: ${shorten(first?.why[0] ?? '', FAULT_CHARS + chars)}`;
  return first && `First suspect: ${truncateText(first.component, 2 * NAME_CHARS)}${why}.`;
}

function sentences(...parts: (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
}

function describeExpected(expected: readonly Change[]): string | false {
  const complaints = expected.filter(isComplaint);
  const what = complaints.every(isError) ? 'error' : complaints.some(isError) ? 'record' : 'warning';
  // Shared memories come first: the reader did not write them.
  const memories = distinct(complaints.flatMap(({ expectedBy }) => expectedBy ?? []))
    .sort((a, b) => Number(b.isShared) - Number(a.isShared))
    .map(memoryName);
  return (
    complaints.length > 0 &&
    `${counted(countRecords(complaints), what)} set aside as expected by ${listAndCount(memories, 2)} (see steady).`
  );
}

function describeCause(
  cause: Finding,
  { isExcluded, namesFirst, episodes, summary }: VerdictInput,
  chars: number,
): string {
  const first = namesFirst && episodes[0]?.first;
  const scope = isExcluded ? ', outside the requested areas or nodes' : '';
  return sentences(
    `${cause.confidence >= CONFIDENT ? 'Root' : 'Probable root'} cause${scope}: ${cause.title} (${patternAndCulprits(cause)}${describeTimeSpan(cause)}, confidence ${cause.confidence.toFixed(2)}).`,
    first && `${describeObserved(first, chars, summary.end)}.`,
    describeOthers(episodes),
  );
}

/** The broken object that leads, with its user or host, and the first episode. */
function describeFault(
  fault: Finding,
  { isExcluded, namesFirst, episodes: [episode], summary }: VerdictInput,
  chars: number,
): string {
  const { confirmed, confidence, title, start } = fault;
  const scope = isExcluded ? ', outside the requested areas or nodes' : '';
  const since =
    start === undefined
      ? ''
      : `, ${fault.end === null ? 'since' : 'at'} ${timeOf(Date.parse(start), summary.end)}`;
  const isTold =
    episode !== undefined && episode.background === undefined && (namesFirst || episode.harm !== 'low');
  return sentences(
    `${confirmed ? 'Root cause' : 'First suspect'}${scope}: ${shorten(title.replace(/^unconfirmed: /, ''), FAULT_CHARS + chars)} (${patternAndCulprits(fault)}${since}, confidence ${confidence.toFixed(2)}).`,
    isTold && `${namesFirst ? '' : 'In the logs: '}${describeObserved(episode.first, chars, summary.end)}.`,
  );
}

/** What the state shows, if no object leads. Nothing is said if no object was read. */
function describeState(
  { objects: [first] = [], objects_fine: fine, summary }: VerdictInput,
  chars: number,
): string | undefined {
  if (first) return `In the state: ${first.object} ${shorten(first.problem, chars)}.`;
  const isAlone = summary.events === 0 && !summary.spans && !summary.series;
  return (
    fine &&
    `No problem in the state of ${fine}${isAlone ? '; state does not show errors, delay or load' : ''}.`
  );
}

function patternAndCulprits({ pattern, culprits }: Finding): string {
  return culprits.length > 0 ? `${pattern} on ${listAndCount(culprits, 3)}` : pattern;
}

function describeOthers([, ...others]: readonly Episode[]): string | false {
  const serious = others.filter(({ harm }) => harm !== 'low');
  const ongoing = serious.filter(({ isOngoing }) => isOngoing).length;
  return (
    serious.length > 0 &&
    `${counted(serious.length, 'more episode')}${ongoing > 0 ? `, ${ongoing} ongoing` : ''}.`
  );
}

function describeLogs(input: VerdictInput, chars: number): string {
  const { episodes, prelude, summary, finding } = input;
  const [episode] = episodes;
  if (episode === undefined) return describeCalm(input, chars);
  const { first, main, suspect, isOngoing, endMs, background } = episode;
  if (first.requests && !first.untested) return describeRequests(episode, input, chars);
  // Mention the suspect, unless it is the node of the first change. What preceded the episode then adds more.
  const isTold = suspect === undefined || suspect.nodes[0] === first.nodes[0];
  const [before] = isTold
    ? prelude.filter((one) =>
        main.ids
          ? one.untested === 'rare' && one.count === 1
          : one.severity === 'plain' || one.untested === undefined,
      )
    : [suspect];
  const told = unlike([first, main, ...(before ? [before] : []), ...keyLinesOf(episode)], 3).sort(
    inTimeOrder,
  );
  const isRepeating = episode.changes.some(
    (one) => one.isOngoing && (one.traffic || one.metric || one.ids || (isComplaint(one) && one.count > 2)),
  );
  const isLikely =
    input.namesFirst &&
    finding?.role === 'root-cause' &&
    finding.pattern !== 'program-error' &&
    finding.confidence >= LIKELY;
  return sentences(
    episode.harm === 'low' && !main.ids && describeStatus(input),
    ...told.map((change) => `${describeObserved(change, chars, summary.end)}.`),
    describeMetric(episode.circumstances.metrics[0], summary.end),
    endMs !== undefined &&
      background !== 'steady' &&
      (isOngoing
        ? isRepeating
          ? 'Still going on.'
          : 'The logs end without a recovery.'
        : `Last seen at ${timeOf(endMs, summary.end)}.`),
    isLikely && `It resembles ${patternAndCulprits(finding)} (unconfirmed).`,
    describeOthers(episodes),
  );
}

/** What went wrong with which requests, whom that reaches, and what came with it. */
function describeRequests(episode: Episode, input: VerdictInput, chars: number): string {
  const { first, isOngoing, endMs = 0, harm, circumstances } = episode;
  const { end } = input.summary;
  const reaches = first.requests ? describeReach(first.requests) : [];
  const isQuiet = harm === 'low' && !isOngoing;
  const [deployment] = circumstances.deployments;
  const second = input.episodes
    .slice(1)
    .find((one) => one.first.requests && one.fitsSymptom && one.isOngoing && !one.background);
  return sentences(
    isQuiet && describeStatus(input),
    `${describeObserved(first, chars, end)}.`,
    reaches.length > 0 && `It reaches ${listAndCount(reaches, 1)}.`,
    isOngoing ? 'Still going on.' : `Last seen at ${timeOf(endMs, end)}.`,
    !isOngoing && !isQuiet && describeStatus(input),
    describeMetric(circumstances.metrics[0], end),
    deployment &&
      `"${quoteBriefly(deployment.sample, chars / 2)}" came ${describeOrder(deployment, episode)}.`,
    second && `Separately, ${summarizeEpisode(second, second.first, BRIEF_QUOTE_CHARS)}.`,
    describeOthers(input.episodes.filter((one) => one !== second)),
  );
}

function describeMetric(change: Change | undefined, end: string | undefined): string | undefined {
  return change && `${describeObserved(change, METRIC_CHARS, end)}.`;
}

function describeStatus({ services: [service] = [] }: VerdictInput): string | undefined {
  return service && `${describeService(service)}.`;
}

/** The verdict without an episode. It is an all-clear only if all was read and nothing changed or keeps failing. */
function describeCalm(input: VerdictInput, chars: number): string {
  const { changes, steady, summary, finding, shortfall, referral, agents } = input;
  const notable = changes.filter((one) =>
    one.untested === 'startup' ? isError(one) : isComplaint(one) || (one.event ?? 'shutdown') !== 'shutdown',
  );
  const usual = steady.filter(({ versusBaseline }) => versusBaseline !== 'same');
  const untold = usual.filter((one) => one !== input.asked);
  const hasLead = finding !== undefined && finding.role !== 'background';
  const moved = changes.filter(({ untested, versusBaseline }) => untested !== 'startup' || versusBaseline);
  const isClear =
    notable.length + usual.length + moved.length === 0 &&
    !input.expected?.some(isComplaint) &&
    !hasLead &&
    !input.objects?.length &&
    !input.suspects?.length &&
    // Events alone do not show that anything is fine.
    (input.objects_fine !== undefined || summary.events > 0 || !summary.objects) &&
    !shortfall.reason &&
    !referral;
  const read = describeInput(summary, summary.nodes.length);
  const status = describeStatus(input);
  const isTraced = status !== undefined && input.isTraced === true;
  // Beside numbers on the requests, what is new tells more than a stray error.
  const news = status
    ? moved.filter((one) => !isComplaint(one) && (one.change === 'new' || one.isDeployment || !one.untested))
    : [];
  const lead =
    hasLead && `${finding.id}, ${finding.role === 'risk' ? 'a risk: ' : ''}${shorten(finding.title, chars)}.`;
  return sentences(
    agents?.hasFault || (hasLead && finding.role !== 'risk')
      ? lead
      : sentences(`${isClear ? 'No failure found' : 'No incident stands out'} in ${read}.`, lead),
    agents?.text,
    status,
    isTraced && !agents?.hasFault && !shortfall.reason && 'No share of failed or slow requests rose.',
    ...unlike([...news, ...(isTraced ? [] : [...notable, ...untold, ...moved])], hasLead ? 1 : 2).map(
      (change) => `${describeObserved(change, chars, summary.end)}.`,
    ),
  );
}

/** The time of day, with the date if that is not the day on which the logs end. */
function timeOf(ms: number, end: string | undefined): string {
  const day = iso(ms).slice(0, 10);
  return end?.startsWith(day) ? clock(ms) : `${day} ${clock(ms)}`;
}

/** `From 14:55:00 api logs "timeout" (8 times)`. */
function describeObserved(change: Change, chars: number, end: string | undefined): string {
  const { startMs, endMs = startMs, untested, event } = change;
  const what = describeAction(change, chars);
  if (untested === 'steady') return `Throughout, ${what}`;
  if (untested === 'startup') return `At the start of its log, ${what}`;
  if (startMs === undefined || endMs === undefined) return what;
  if (change.metric || change.traffic || change.ids) return `From ${timeOf(startMs, end)} ${what}`;
  return `${event || clock(endMs) === clock(startMs) ? 'At' : 'From'} ${timeOf(startMs, end)} ${what}`;
}

function describeAction(one: Change, chars: number): string {
  // A selector on the entry point alone is left out, because the reach of the fault already names it.
  const where = one.selectors?.some(({ name }) => name !== 'entry') && describeSelectors(one).at(-1);
  return describeEvent(one, chars) + (where ? `, only ${where}` : '');
}

function describeEvent(one: Change, chars: number): string {
  const { change, event, nodes, sample, count, value, startMs = 0, endMs } = one;
  const who = listAndCount(nodes, 1, (name) => truncateText(name, NAME_CHARS)) || 'the system';
  if (one.requests) return `${who} "${quoteBriefly(sample, chars)}" (${describeShare(one)})`;
  if (one.metric) return `${one.service ?? who}: ${shorten(sample.message, Math.max(chars, METRIC_CHARS))}`;
  const quote = `"${quoteBriefly(sample, chars)}"`;
  if (one.ids) return describeIdChange(one.ids, quote);
  if (value && (one.traffic || one.isDeployment))
    return `${who} ${quote}${one.traffic ? ` (${value.before} -> ${value.during} ${value.field})` : ''}`;
  if (event === 'paused' && endMs !== undefined && count === 1)
    return `${who} logged nothing for ${duration(endMs - startMs)}`;
  if (event)
    return `${who} ${EVENTS[event]}${event === 'exited' || event === 'shutdown' ? `: ${quote}` : ''}`;
  if (value === undefined) return `${who} logged ${quote}${count > 1 ? ` (${count} times)` : ''}`;
  if (change === 'stopped' && value.during === '0') return `${who} stopped logging ${quote}`;
  const [before, during] = [value.before, value.during].map((one) => maskedValue(value.field, one));
  return `${who} logged ${quote} (${`${shorten(value.field, NAME_CHARS)} ${before}`.trim()} -> ${during})`;
}

/** One line on an episode that quotes one of its changes. */
export function summarizeEpisode(
  { suspect, background }: Episode,
  first: Change,
  chars = SUMMARY_QUOTE_CHARS,
): string {
  const opening =
    background &&
    { startup: 'at start-up, ', steady: 'throughout, ', stray: 'scattered rare errors: ' }[background];
  const missed = suspect?.event && suspect !== first ? `${suspect.nodes[0]} ${EVENTS[suspect.event]}; ` : '';
  return `${opening ?? ''}${missed}${describeAction(first, chars)}`;
}
