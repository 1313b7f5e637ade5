import type { FactCollector } from '../facts/fact-collector.ts';
import type { Kind } from '../facts/kind.ts';
import type { Catalogue } from '../patterns/catalogue.ts';
import { withoutThrown } from '../scan/kind-text.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { PROBLEM } from '../scan/unworded-excerpt.ts';
import { quotedFrom } from '../signals/is-quoted-data.ts';
import type { Node } from '../topology/node.ts';
import { placeOf, placesOf } from './evidence.ts';
import { keptWords, MAX_OF_A_KIND, type Words } from './kept-words.ts';
import type { Observation } from './observation.ts';
import type { NodeExcerpts } from './observe.ts';
import { GENERIC_FAILURE, UNREACHABLE } from './signal-groups.ts';
import { type Meaning, wordReader } from './word-reader.ts';

const HARMLESS = ['connection-probe', 'not-ready-yet'];
/** They say that something failed, and leave it to other words why. */
const OF_ANY_CAUSE = [
  ...UNREACHABLE,
  'write-failed',
  'startup-failed',
  'panic',
  'upstream-failed',
  'permission-denied',
];
const MAX_RECORDS = 2_000;

/**
 * The records of each node that no phrase knows, as excerpts of what their single words hint at; warnings and errors
 * without a hint as `PROBLEM`; long durations of timers as `TIME_TOLD`; words of a start as `START_TOLD` and `START_LIKE`.
 * The rarest kinds first, up to a limit.
 */
export function unwordedRecords(
  collectors: ReadonlyMap<Node, FactCollector>,
  worded: readonly Observation[],
  { hints, signals }: Catalogue,
  { miner, vocabulary }: Pick<LogScan, 'miner' | 'vocabulary'>,
): NodeExcerpts[] {
  const meaningsOf = wordReader(hints, vocabulary.matcher);
  const texts = new Map(miner.templates().map(({ id, text }) => [id, withoutThrown(text)]));
  const isNews = newsTest(worded, signals);
  return [...collectors].map(([observer, { kinds, activity }]) => ({
    observer,
    firstMs: activity.firstMs,
    excerpts: rarestOf(kinds).flatMap(([templateId, kind]) =>
      keptWords(kind, texts.get(templateId) ?? '').flatMap(({ spot, words }) => {
        const meanings = meaningsOf(words, spot.text, kind).filter((meaning) => isNews(spot, meaning));
        if (meanings.length === 0 || spot.timeMs === undefined || quotedFrom(spot.text) >= 0) return [];
        const stream = observer.streams[0] ?? '';
        const said = { stream, ...BARE, ...spot, placedMs: spot.timeMs, level: kind.level, templateId };
        return meanings.map((meaning) => ({ ...said, ...meaning, text: toldIn(spot.text, meaning) }));
      }),
    ),
  }));
}

/** A test of whether a meaning adds to what phrases say of its line. A line that tells a failure, and a later line of a record, can only add why. */
function newsTest(
  worded: readonly Observation[],
  signals: Catalogue['signals'],
): (spot: Words['spot'], meaning: Meaning) => boolean {
  const telling = worded.filter(
    ({ tone, signal }) =>
      (tone !== 'neutral' || HARMLESS.includes(signal)) && !GENERIC_FAILURE.includes(signal),
  );
  const known = placesOf(telling);
  const explained = placesOf(telling.filter(({ signal }) => !OF_ANY_CAUSE.includes(signal)));
  const ends = placesOf(telling.filter(({ signal }) => signal === 'startup-failed' || signal === 'panic'));
  // What a later line of a record tells to be harmless is its reason.
  const excused = new Set(
    worded.filter(({ head, signal }) => head !== undefined && HARMLESS.includes(signal)).map(momentOf),
  );
  return (spot, { signal }) => {
    const place = placeOf(spot);
    if (explained.has(place) || excused.has(momentOf(spot))) return false;
    if (signal === 'startup-failed') return !ends.has(place);
    const isCause = signals.get(signal)?.tone === 'bad' && !UNREACHABLE.includes(signal);
    return isCause || !(known.has(place) || 'head' in spot);
  };
}

/** A frame of a stack trace that stands in a JSON string. */
const FRAME = /\\n(?: {2,8}|\\t)(?:at |File )/;

/** A mere word of failure is not said of the server whose library stands in the stack: that also decodes what was received. */
function toldIn(text: string, { signal }: Meaning): string {
  const end = signal === 'peer-unreachable' || signal === PROBLEM ? text.search(FRAME) : -1;
  return end < 0 ? text : text.slice(0, end);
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

/** Records that were written to one file at once share this. */
function momentOf({ file, timeMs }: { file: string; timeMs?: number | undefined }): string {
  return `${file}:${timeMs}`;
}
