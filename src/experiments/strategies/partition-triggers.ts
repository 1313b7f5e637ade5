/**
 * Chooses the triggers, the requests at which partitions begin. A scenario sets up, does the writes that it tests, and
 * then checks and cleans up. To tell these apart, its writes are grouped into series (repeats of one operation), and
 * the series into phases. The last phase that adds data is the likeliest to be the tested one.
 */

import { distinct, firstOfEach } from '#common/collections';
import { sharesKey } from '../events/conflicts.ts';
import { type Event, repliesIn } from '../events/event.ts';
import { withoutDigits } from '../events/meaning.ts';
import type { Point } from './point.ts';

const READ_CHARS = 1_000;

/** The writes of one operation, in their order. */
type Series = readonly Point[];

interface Triggers {
  /**
   * A trigger for each phase, the likeliest first. It is the phase's second write, so that one write has succeeded
   * before.
   */
  readonly ofPhases: readonly Point[];
  /** The other requests, the likeliest first. */
  readonly others: readonly Point[];
}

/** @param events those of the run that has the points */
export function triggersAmong(
  points: readonly Point[],
  events: readonly Event[],
  services: ReadonlySet<string>,
): Triggers {
  const requests = points.filter(
    ({ event }) => event.kind.canBeHeld && !event.isFromServer && !services.has(event.from),
  );
  const writes = requests.filter(({ event }) => event.meaning.access === 'write');
  const copies = acceptedAmong(writes.length > 0 ? writes : requests, events);
  // A write may be sent to each replica, or be tried again.
  const different = firstOfEach(copies, ({ event }) => event.text);
  const reads = events.filter(({ from, request, meaning }) => {
    return request === undefined && !services.has(from) && meaning.access === 'read';
  });
  const isReadBack = ({ event }: Point): boolean =>
    reads.some((read) => read.number > event.number && sharesKey(event, read));
  const novel = withNewValues(different);
  // The first write of a series also brings the words of its operation.
  const addsData = (series: Series): boolean =>
    series.slice(1).some((point) => novel.has(point)) || series.some(isReadBack);
  const all = seriesAmong(different, copies, isReadBack).sort((a, b) => numberAt(a, 0) - numberAt(b, 0));
  const { adding = [], rest = [] } = Object.groupBy(all, (one) => (addsData(one) ? 'adding' : 'rest'));
  const phases = [...phasesOf(adding).toReversed(), ...phasesOf(rest)];
  const [main = different] = phases[0] ?? [];
  const [best = main[0], ...next] = phases.length > 0 ? phases.map(([series]) => series?.[1]) : [main[1]];
  // The scenario's own write may be a single one.
  const single = different.findLast(
    (point) => point.event.number > numberAt(main, -1) && isReadBack(point) && !all.flat().includes(point),
  );
  const ofPhases = distinct([best, single, ...next].filter((point) => point !== undefined));
  const others = [...phases.flat().map(([, second]) => second), main[0], main.at(-1), ...different];
  return {
    ofPhases,
    others: distinct(others.filter((point) => point !== undefined)).filter((one) => !ofPhases.includes(one)),
  };
}

function numberAt(series: Series, index: number): number {
  return series.at(index)?.event.number ?? 0;
}

/**
 * Drops the requests that every replica refused, as they do until there is a leader. Keeps all if none would be left.
 */
function acceptedAmong(points: readonly Point[], events: readonly Event[]): readonly Point[] {
  const replies = repliesIn(events);
  const texts = new Set(points.flatMap(({ event }) => (replies.get(event)?.outcome ? [] : event.text)));
  return texts.size > 0 ? points.filter(({ event }) => texts.has(event.text)) : points;
}

/** The writes with a word that no earlier write had. A write that deletes or fetches has only known words. */
function withNewValues(writes: readonly Point[]): Set<Point> {
  const known = new Set<string>();
  const isNew = (word: string): boolean => known.size < known.add(word).size;
  const wordsOf = ({ event }: Point): string[] => event.text.slice(0, READ_CHARS).split(/[\s"',(){}[\]=?&]+/);
  return new Set(writes.filter((point) => wordsOf(point).filter(isNew).length > 0));
}

/** @param copies the writes, with those that repeat a text */
function seriesAmong(
  different: readonly Point[],
  copies: readonly Point[],
  isReadBack: (point: Point) => boolean,
): Series[] {
  const ofText = Map.groupBy(copies, ({ event }) => `${event.to} ${event.text}`);
  return [...Map.groupBy(different, ({ event }) => event.meaning.form).values()].flatMap((form) => {
    // Over HTTP, one form may have several operations, such as a put and a read that is posted.
    const operations = [...Map.groupBy(form, ({ event }) => withoutDigits(event.meaning.head)).values()];
    const repeated = operations.filter(({ length }) => length > 1);
    if (repeated.length === 0 && form.length > 1) return [form];
    // Writes to keys with unlike names, or the same increment again and again, are a series if they are read back.
    const rest = operations
      .flatMap((operation) => (operation.length === 1 ? operation.filter(isReadBack) : []))
      .flatMap(({ event }) => ofText.get(`${event.to} ${event.text}`) ?? [])
      .sort((a, b) => a.event.number - b.event.number);
    return [...repeated.flatMap(splitAtRewrite), ...(rest.length > 1 ? [rest] : [])];
  });
}

/** Splits a series where it first writes a key again: writes to a, b, a, b become a, b (set-up) and a, b (changes). */
function splitAtRewrite(series: Series): Series[] {
  const seen = new Set<string>();
  const at = series.findIndex(({ event }) => seen.size === seen.add(event.meaning.keys.join(' ')).size);
  return at > 1 && at < series.length - 1 ? [series.slice(0, at), series.slice(at)] : [series];
}

/** Series that take turns, as in the body of a loop, are one phase. @param all in the order of their starts */
function phasesOf(all: readonly Series[]): Series[][] {
  const phases: Series[][] = [];
  for (const series of all) {
    const phase = phases.at(-1);
    if (phase?.[0] && numberAt(series, 0) < numberAt(phase[0], 1)) phase.push(series);
    else phases.push([series]);
  }
  return phases;
}
