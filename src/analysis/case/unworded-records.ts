import { longestDurationMs } from '../../diagnosis/absences/told-duration.ts';
import { momentOf, type Observation, placeOf, placesOf } from '../../diagnosis/case.ts';
import { VAGUE } from '../../diagnosis/guesses/spells.ts';
import { UNREACHABLE } from '../../diagnosis/signal-groups.ts';
import type { FactCollector } from '../../facts/fact-collector.ts';
import type { Kind } from '../../facts/kind.ts';
import type { Row } from '../../facts/pending-record.ts';
import type { Sighting } from '../../facts/sighting.ts';
import { sightingOf } from '../../facts/sighting.ts';
import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import type { Catalogue } from '../../patterns/catalogue.ts';
import { withoutThrown } from '../../scan/kind-text.ts';
import type { LogScan } from '../../scan/log-scan.ts';
import type { SignalSighting } from '../../scan/sighting-log.ts';
import { PROBLEM, START_LIKE, START_TOLD, TIME_TOLD } from '../../scan/unworded-sighting.ts';
import { hintFinder } from '../../signals/hint-finder.ts';
import { quotedFrom } from '../../signals/is-quoted-data.ts';
import type { SignalMatcher } from '../../signals/signal-matcher.ts';
import type { NodeSightings } from './observe.ts';

const HARMLESS = ['connection-probe', 'not-ready-yet'];
/** They say that something failed, and leave it to other words why. */
const OF_ANY_CAUSE = ['write-failed', 'startup-failed', 'panic'];
const MAX_RECORDS = 2_000;
const MAX_OF_A_KIND = 100;
/** Shorter times are those of everyday work. */
const LONG_MS = 5_000;
/** Its hint says nothing without a duration. */
const OF_TIMERS = 'pause-noted';
/** Their hints say nothing without a silence before them, and only in a kind of record that is rare. */
const OF_STARTS = new Map([
  ['process-started', START_TOLD],
  ['process-ready', START_LIKE],
]);
const RARE = 40;
/** Its hint says the more, the longer the wait. */
const OF_LOCKS = 'lock-wait';

/**
 * The records of each node that no phrase knows, as sightings of what their single words hint at; warnings and errors
 * without a hint as `PROBLEM`; long durations of timers as `TIME_TOLD`; words of a start as `START_TOLD` and `START_LIKE`.
 * The rarest kinds first, up to a limit.
 */
export function unwordedRecords(
  collectors: ReadonlyMap<Node, FactCollector>,
  worded: readonly Observation[],
  { hints, signals }: Catalogue,
  { miner, vocabulary }: Pick<LogScan, 'miner' | 'vocabulary'>,
): NodeSightings[] {
  const meaningsOf = wordReader(hints, vocabulary.matcher);
  const texts = new Map(miner.templates().map(({ id, text }) => [id, withoutThrown(text)]));
  const telling = worded.filter(
    ({ tone, signal }) => (tone !== 'neutral' || HARMLESS.includes(signal)) && !VAGUE.includes(signal),
  );
  const known = placesOf(telling);
  const explained = placesOf(telling.filter(({ signal }) => !OF_ANY_CAUSE.includes(signal)));
  const isCause = ({ signal }: Meaning): boolean =>
    signals.get(signal)?.tone === 'bad' && !UNREACHABLE.includes(signal) && signal !== 'startup-failed';
  // What a later line of a record tells to be harmless is its reason.
  const excused = new Set(
    worded.filter(({ head, signal }) => head !== undefined && HARMLESS.includes(signal)).map(momentOf),
  );
  return [...collectors].map(([observer, { kinds, activity }]) => ({
    observer,
    firstMs: activity.firstMs,
    sightings: rarestOf(kinds).flatMap(([templateId, kind]) =>
      recordsOf(kind, texts.get(templateId) ?? '').flatMap(({ spot, words }) => {
        const meanings = meaningsOf(words, spot.text, kind);
        if (meanings.length === 0 || spot.timeMs === undefined || quotedFrom(spot.text) >= 0) return [];
        if (explained.has(placeOf(spot)) || excused.has(momentOf(spot))) return [];
        const speaker = observer.speakers[0] ?? '';
        const said = { speaker, ...spot, placedMs: spot.timeMs, level: kind.level, templateId, ...BARE };
        const untold = known.has(placeOf(spot)) ? meanings.filter(isCause) : meanings;
        return untold.map((meaning) => ({ ...said, ...meaning, text: toldIn(spot.text, meaning) }));
      }),
    ),
  }));
}

type Meaning = Pick<SignalSighting, 'signal' | 'attrs' | 'step'>;

/** A frame of a stack trace that stands in a JSON string. */
const FRAME = /\\n(?: {2,8}|\\t)(?:at |File )/;

/** A mere word of failure is not said of the server whose library stands in the stack: that also decodes what was received. */
function toldIn(text: string, { signal }: Meaning): string {
  const end = signal === 'peer-unreachable' || signal === PROBLEM ? text.search(FRAME) : -1;
  return end < 0 ? text : text.slice(0, end);
}

/** A function that says what the words of a record may mean, unless its whole line rules that out; most mean nothing. */
function wordReader(
  hints: Catalogue['hints'],
  matcher: SignalMatcher,
): (words: string, line: string, kind: Kind) => Meaning[] {
  const hintIn = hintFinder(hints.filter(({ signal }) => signal !== OF_TIMERS && !OF_STARTS.has(signal)));
  const startIn = hintFinder(hints.filter(({ signal }) => OF_STARTS.has(signal)));
  const isOfTimer = hintFinder(hints.filter(({ signal }) => signal === OF_TIMERS));
  return (words, line, { level, count }) => {
    const hinted = hintIn(words)?.signal;
    const isMeant = hinted !== undefined && ![words, line].some((text) => matcher.rulesOut(hinted, text));
    const signal = isMeant ? hinted : isProblem(level) ? PROBLEM : undefined;
    // Some tell of their start as a warning, so that it is written at any setting.
    const isNews = !isProblem(level) || (level === 'warn' && !isMeant);
    const hint = count <= RARE && isNews ? startIn(words) : undefined;
    const start = hint && OF_STARTS.get(hint.signal);
    const ms = longestDurationMs(words) ?? 0;
    return [
      ...(signal === undefined ? [] : [{ signal, attrs: signal === OF_LOCKS ? { ms } : {} }]),
      ...(ms < LONG_MS || !isOfTimer(words) ? [] : [{ signal: TIME_TOLD, attrs: { ms } }]),
      ...(start === undefined ? [] : [{ signal: start, attrs: {}, step: hint && hints.indexOf(hint) }]),
    ];
  };
}

const BARE = {
  head: undefined,
  weight: 1,
  pid: undefined,
  previousPid: undefined,
  previous: undefined,
};

function rarestOf(kinds: ReadonlyMap<number, Kind>): [number, Kind][] {
  let records = 0;
  return [...kinds]
    .sort(([, a], [, b]) => a.count - b.count)
    .filter(([, { kept, count, openings }]) => {
      records += kept.length === count ? Math.min(count, MAX_OF_A_KIND) : openings.length;
      return records <= MAX_RECORDS;
    });
}

/** Records of a kind, evenly taken, with their own words where all were kept; else those after its pauses, with the words that all share. */
function recordsOf({ kept, count, openings }: Kind, template: string): { spot: Sighting; words: string }[] {
  if (kept.length < count) return openings.map((spot) => ({ spot, words: template }));
  const stride = Math.ceil(count / MAX_OF_A_KIND);
  return kept
    .filter((_, i) => i % stride === 0)
    .map(({ file, event }) => ({ spot: sightingOf(file, event), words: wordsOf(event) }));
}

const REASONS = ['err', 'error', 'reason', 'cause'];

/** The message, and what the members of a structured record give as its reason; not the names of loggers and threads. */
function wordsOf({ message, fields }: Row): string {
  return [
    message,
    ...REASONS.map((name) => fields?.[name]).filter((value) => typeof value === 'string'),
  ].join(' ');
}
