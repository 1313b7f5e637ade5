/** The verdict of an analysis, in about 300 characters. */

import { distinct } from '../../../common/collections.ts';
import { clock } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import { listAndCount, truncateText } from '../../../common/shorten.ts';
import type { KnownNormal } from '../../../logs/templates/fingerprint.ts';
import { LIKELY } from '../../causes/ranking/score.ts';
import { type Change, inTimeOrder, isComplaint, isError } from '../../changes/change.ts';
import { countRecords } from '../../changes/logged-kinds.ts';
import { shorten } from '../../changes/shorten-text.ts';
import { keyLinesOf, unlike } from '../../episodes/choose-lines.ts';
import { type Episode, standsOut } from '../../episodes/episode.ts';
import { tellingWords } from '../../episodes/symptom.ts';
import { peersIn } from '../../summary/named-peers.ts';
import type { ServiceRow } from '../answer-schema.ts';
import type { Analysis, Finding } from '../types.ts';
import { CONFIDENT } from './findings.ts';
import { describeInput } from './fragments.ts';
import { memoryName } from './notes.ts';
import { describeObserved, timeOf } from './observed.ts';
import type { Shortfall } from './partial-result.ts';
import { describeReach, describeService } from './requests.ts';

/** What a verdict is made from. */
export interface VerdictInput extends Pick<Analysis, 'objects' | 'objects_fine' | 'suspects'> {
  /** The episodes that the answer lists. */
  readonly episodes: readonly Episode[];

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
  /** The figures of the route or service that the symptom names. */
  readonly figures?: string | undefined;
  /** Whether spans show how all nodes with errors are doing. */
  readonly isTraced?: boolean;
  readonly shortfall: Pick<Shortfall, 'reason' | 'reduction' | 'failure' | 'hasMisread'>;
  /** A sentence about input that needs another tool. It rules out an all-clear. */
  readonly referral: string | undefined;
  /** A sentence about the agents in the input. A fault of theirs rules out an all-clear. */
  readonly agents?: { text: string; hasFault: boolean } | undefined;
  /** A sentence about the dumps in the input, and whether they rule out an all-clear. */
  readonly dumps?: { text: string; isOpen: boolean } | undefined;
}

const NAME_CHARS = 50;
const VERDICT_CHARS = 320;
/** The lengths that are tried for each quote and reason. */
const QUOTE_CHARS = [200, 160, 130, 110, 90];
/** A sentence that is not needed is kept only if the quotes then have this length. */
const GOOD_QUOTE_CHARS = 130;
/** A reason adds nothing if the verdict already has this share of its words. */
const TOLD_SHARE = 0.8;
const MIN_FIGURES = 5;
const NUMBER = /\d+/g;

/** A sentence of a verdict. One that is `extra` is left out, the last first, if there is no room. */
type Part = string | false | undefined | { readonly extra: string | false | undefined };

/** What is wrong, since when, and the first suspect. It has the words "root cause" only for a confirmed finding. */
export function writeVerdict(input: VerdictInput): string {
  const { shortfall, referral, finding, episodes } = input;
  const isNamed =
    finding?.confirmed === true &&
    (input.isOfObject || input.namesFirst || !episodes.slice(0, 1).some(standsOut));
  const partsOf = (chars: number): Part[] => {
    if (finding && (input.isOfObject || isNamed))
      return [...describeCause(finding, input, chars), input.figures];
    const what = episodes[0] ? describeEpisode(episodes[0], input, chars) : describeCalm(input, chars);
    const asked = input.asked && `${describeObserved(input.asked, chars, input.summary.end)}.`;
    return [
      ...what,
      input.figures,
      describeSuspect(input, join(what, 0), chars),
      episodes[0] || input.figures ? { extra: asked } : asked,
      describeState(input, chars),
      episodes[0] && !input.dumps?.isOpen ? { extra: input.dumps?.text } : input.dumps?.text,
    ];
  };
  const isCalm = !isNamed && episodes.length === 0;
  const verdict = sentences(
    shortfall.reason && `Partial result: ${shortfall.reason}.`,
    isCalm && shortfall.failure,
    fit(partsOf),
    !isCalm && shortfall.failure,
    !isNamed && referral,
    !isNamed && episodes.length > 0 && input.agents?.hasFault && input.agents.text,
    describeExpected(input.expected ?? []),
    input.remembered && `Compared with the baseline in ${memoryName(input.remembered)}.`,
    shortfall.reduction && `The source ${shortfall.reduction}.`,
  );
  // A quoted line may have those words too.
  return isNamed ? verdict : verdict.replace(/(root) (cause)/gi, '$1-$2');
}

/** The fullest wording that fits, or else the shortest. */
function fit(partsOf: (chars: number) => Part[]): string {
  const worded = QUOTE_CHARS.map((chars) => ({ chars, parts: partsOf(chars) }));
  const texts = [3, 2, 1, 0].flatMap((extras) =>
    worded.flatMap(({ chars, parts }) =>
      extras === 0 || chars >= GOOD_QUOTE_CHARS ? join(parts, extras) : [],
    ),
  );
  return texts.find(({ length }) => length <= VERDICT_CHARS) ?? texts.at(-1) ?? '';
}

function join(parts: readonly Part[], extras: number): string {
  let left = extras;
  return sentences(
    ...parts.map((part) => (typeof part === 'object' ? part.extra && left-- > 0 && part.extra : part)),
  );
}

/** The first suspect, with its first reason that the sentences before it lack. */
function describeSuspect(
  { suspects: [first] = [], finding }: VerdictInput,
  told: string,
  chars: number,
): string | undefined {
  if (first === undefined) return undefined;
  const name = truncateText(first.component, 2 * NAME_CHARS);
  const why = first.why.find((one, i) => (i === 0 || finding?.title.endsWith(one)) && !isTold(one, told));
  if (why === undefined) return `First suspect: ${name}.`;
  const reason = shorten(why, Math.max(chars, GOOD_QUOTE_CHARS));
  return `First suspect: ${reason.startsWith(`${name} `) ? '' : `${name}: `}${reason}.`;
}

/** Whether a text has most words of a reason, or all but one of its figures if it has a time and counts. */
export function isTold(reason: string, text: string): boolean {
  // The numbers in the name or address of a peer are no figures.
  const rest = peersIn(reason).reduce((left, peer) => left.replace(peer, ''), reason);
  const [known, figures] = [new Set(text.match(NUMBER)), rest.match(NUMBER) ?? []];
  const hasFigures = figures.length >= MIN_FIGURES && figures.filter((one) => !known.has(one)).length <= 1;
  return hasFigures || toldShare(reason, `${text} new`) >= TOLD_SHARE;
}

/** A confirmed finding or a broken object, then the first change of its episode. */
function describeCause(cause: Finding, input: VerdictInput, chars: number): Part[] {
  const { isExcluded, isOfObject, namesFirst, episodes, summary } = input;
  const { confirmed, confidence, title } = cause;
  const [episode] = episodes;
  const label = !confirmed
    ? 'First suspect'
    : isOfObject || confidence >= CONFIDENT
      ? 'Root cause'
      : 'Probable root cause';
  const scope = isExcluded ? ', outside the requested areas or nodes' : '';
  const facts = [
    patternAndCulprits(cause),
    describePeriod(cause, summary.end),
    `confidence ${confidence.toFixed(2)}`,
  ];
  const isBeside = isOfObject && episode?.background === undefined && episode?.harm !== 'low';
  const observed =
    episode &&
    (namesFirst || isBeside) &&
    `${namesFirst ? '' : 'In the logs: '}${describeObserved(episode.first, chars, summary.end)}.`;
  return [
    `${label}${scope}: ${shorten(title.replace(/^unconfirmed: /, ''), QUOTE_CHARS[0])} (${facts.filter(Boolean).join(', ')}).`,
    isOfObject ? { extra: observed } : observed,
    { extra: !isOfObject && describeOthers(episodes) },
  ];
}

function describePeriod(
  { start, end, end_unconfirmed: isUnconfirmed }: Finding,
  endOfInput: string | undefined,
): string {
  if (start === undefined) return '';
  const [from, to] = [start, end ?? start].map((time) => timeOf(Date.parse(time), endOfInput));
  if (end === null) return `since ${from}, ongoing`;
  return `${from === to ? `at ${from}` : `${from} to ${to}`}${isUnconfirmed ? ', no recovery logged' : ''}`;
}

/** What went wrong since when, and whether it goes on. */
function describeEpisode(episode: Episode, input: VerdictInput, chars: number): Part[] {
  const { first, main, suspect, isOngoing, endMs, background, harm } = episode;
  const { finding, summary } = input;
  const tell = (change: Change): string => `${describeObserved(change, chars, summary.end)}.`;
  const [second] = first.requests
    ? []
    : unlike([first, ...(suspect ? [suspect] : []), main, ...keyLinesOf(episode)], 2)
        .slice(1)
        .filter(({ metric }) => !metric);
  const isEarlier = second !== undefined && inTimeOrder(second, first) < 0;
  const [reach] = first.requests && !first.untested ? describeReach(first.requests) : [];
  const isRepeating = episode.changes.some(
    (one) => one.isOngoing && (one.traffic || one.metric || one.ids || (isComplaint(one) && one.count > 2)),
  );
  const lastMs = Math.max(endMs ?? 0, first.whole?.endMs ?? 0);
  const ending = isOngoing
    ? isRepeating
      ? 'Still going on.'
      : 'The logs end without a recovery.'
    : lastMs === endMs &&
      clock(lastMs) !== clock(first.startMs ?? 0) &&
      `The episode ends at ${timeOf(lastMs, summary.end)}.`;
  const isLikely =
    !input.suspects?.length &&
    input.namesFirst &&
    finding?.role === 'root-cause' &&
    finding.pattern !== 'program-error' &&
    finding.confidence >= LIKELY;
  const isOver = first.requests !== undefined && !isOngoing;
  return [
    { extra: isEarlier && tell(second) },
    tell(first),
    { extra: second && !isEarlier && tell(second) },
    { extra: reach && `It reaches ${reach}.` },
    background !== 'steady' && ending,
    { extra: ((harm === 'low' && !main.ids) || isOver) && describeStatus(input) },
    { extra: isLikely && `It resembles ${patternAndCulprits(finding)} (unconfirmed).` },
    { extra: describeOthers(input.episodes) },
  ];
}

function describeOthers([, ...others]: readonly Episode[]): string | false {
  const serious = others.filter(({ harm }) => harm !== 'low');
  const ongoing = serious.filter(({ isOngoing }) => isOngoing).length;
  return (
    serious.length > 0 &&
    `${counted(serious.length, 'more episode')}${ongoing > 0 ? `, ${ongoing} ongoing` : ''}.`
  );
}

/** What the state shows, if no object leads. Nothing is said if no object was read. */
function describeState(
  { objects: [first] = [], objects_fine: fine, summary, episodes }: VerdictInput,
  chars: number,
): Part {
  const isAlone = summary.events === 0 && !summary.spans && !summary.series;
  const text = first
    ? `In the state: ${first.object} ${shorten(first.problem, chars)}.`
    : fine &&
      `No problem in the state of ${fine}${isAlone ? '; state does not show errors, delay or load' : ''}.`;
  return episodes.length > 0 ? { extra: text } : text;
}

/** The verdict without an episode. It is an all-clear only if all was read and nothing changed or keeps failing. */
function describeCalm(input: VerdictInput, chars: number): Part[] {
  const { changes, steady, summary, finding, shortfall, referral, agents } = input;
  const notable = changes.filter((one) =>
    one.untested === 'startup' ? isError(one) : isComplaint(one) || (one.event ?? 'shutdown') !== 'shutdown',
  );
  const usual = steady.filter(({ versusBaseline }) => versusBaseline !== 'same');
  const moved = changes.filter(({ untested, versusBaseline }) => untested !== 'startup' || versusBaseline);
  const hasLead = finding !== undefined && finding.role !== 'background';
  const isClear =
    notable.length + usual.length + moved.length === 0 &&
    !input.expected?.some(isComplaint) &&
    !hasLead &&
    !input.objects?.length &&
    !input.dumps?.isOpen &&
    !input.suspects?.length &&
    // Events alone do not show that anything is fine.
    (input.objects_fine !== undefined || summary.events > 0 || !summary.objects) &&
    !shortfall.reason &&
    !shortfall.failure &&
    !shortfall.hasMisread &&
    !referral;
  const read = describeInput(summary, summary.nodes.length);
  const status = describeStatus(input);
  const isTraced = (status ?? input.figures) !== undefined && input.isTraced === true;
  const isFault = agents?.hasFault || (hasLead && finding.role !== 'risk');
  const untold = [...notable, ...usual.filter((one) => one !== input.asked), ...moved].filter(
    ({ metric }) => !metric,
  );
  const [first, second] = unlike(isTraced || input.suspects?.length ? [] : untold, 2).map((change, i) => {
    const text = `${describeObserved(change, chars, summary.end)}.`;
    // Without this label, it would read as a failure.
    return i === 0 && !isFault && change.untested !== 'steady'
      ? `Most unusual: ${text.replace(/^(?:At|From) /, (word) => word.toLowerCase())}`
      : text;
  });
  return [
    !isFault && `${isClear ? 'No failure found' : 'No incident stands out'} in ${read}.`,
    hasLead && `${finding.role === 'risk' ? 'A risk' : 'A lead'}: ${shorten(finding.title, chars)}.`,
    agents?.text,
    status,
    isTraced && !agents?.hasFault && !shortfall.reason && 'No share of failed or slow requests rose.',
    hasLead || status ? { extra: first } : first,
    { extra: second },
  ];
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

export function patternAndCulprits({ pattern, culprits }: Pick<Finding, 'pattern' | 'culprits'>): string {
  return culprits.length > 0 ? `${pattern} on ${listAndCount(culprits, 3)}` : pattern;
}

function describeStatus({ services: [service] = [], figures }: VerdictInput): string | undefined {
  return service && !figures ? `${describeService(service)}.` : undefined;
}

/** The share of the telling words of a sentence that another text has. */
export function toldShare(sentence: string, text: string): number {
  const [known, words] = [tellingWords(text), [...tellingWords(sentence)]];
  return words.length === 0 ? 0 : words.filter((word) => known.has(word)).length / words.length;
}
