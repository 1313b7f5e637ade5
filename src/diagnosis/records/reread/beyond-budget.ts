/** In logs that exceed the budget of kept records, reads again what the first records of each template miss. */

import { groupBy, memoize } from '../../../common/collections.ts';
import { overlap, type Period } from '../../../common/interval.ts';
import type { RunContext } from '../../../common/run-context.ts';
import type { Level, LogEvent } from '../../../logs/event.ts';
import type { LogInput } from '../read-logs.ts';
import type { KeptRecord } from '../stores/kept-record.ts';
import type { KeptRecords } from '../stores/record-budget.ts';
import { type Source, sourcesOf } from '../stores/sources.ts';
import { periodReader } from './read-periods.ts';

/** Delivers the records of some sources in a period. False if it could not read them all. */
type ReadSources = (
  sources: readonly Source[],
  period: Period,
  take: (event: LogEvent, file: string, source: Source) => void,
) => Promise<boolean>;

/** The most id records that are held: as places in an index, or as parsed copies. */
const MAX_ID_RECORDS = { indexed: 1_000_000, parsed: 100_000 };
const MAX_EPISODES = 3;
/** The records kept for an episode begin at most this long before it, and end at most this long after it. */
const AROUND_MS = 300_000;

/** How the records of ids are read again. */
export interface IdReading {
  readonly read: ReadSources;
  /** The time of the logs. */
  readonly span: Period;
  /** The most records to read. If there are more, only a proportional part of `span` is read. */
  readonly maxRecords: number;
  /** The ids are followed only until this many records had to be parsed. */
  readonly maxParsed: number;
}

export function idReading(input: LogInput, context: RunContext, limits = MAX_ID_RECORDS): IdReading {
  const { pass, built } = input;
  const unindexed = pass.files.filter(({ name }) => !pass.indexes.has(name));
  return {
    read: (sources, period, take) => readSources(sources, [period], take, input, context),
    span: built.input,
    maxRecords: limits[pass.parsed.fits(unindexed) ? 'indexed' : 'parsed'],
    maxParsed: limits.parsed,
  };
}

/**
 * Keeps the records around the leading episodes and the requested time, in place of some of the first records.
 * @param episodes the most relevant first
 * @returns the records of each period that was read
 */
export async function keepEpisodes(
  episodes: readonly { startMs: number | undefined; endMs: number | undefined; nodes: readonly string[] }[],
  input: LogInput,
  context: RunContext,
): Promise<Source[][]> {
  const { budget } = input.pass.scan;
  const all = sourcesOf(input.built.input.logs.values());
  const cutMs = all.reduce((ms, { stats }) => Math.min(ms, stats.missingFromMs), Infinity);
  const windows: EpisodeWindow[] = [];
  const requested = { ...input.interval, endMs: input.interval.endMs ?? input.built.input.endMs, nodes: [] };
  const systems = input.built.systems.map(({ nodes }) => nodes.map(({ name }) => name));
  for (const episode of [...episodes.slice(0, MAX_EPISODES), requested]) {
    const { startMs: onsetMs = -Infinity, endMs = onsetMs } = episode;
    // An episode that fills the logs from their start has its first records already.
    if (onsetMs <= input.built.input.startMs || endMs < cutMs) continue;
    const own = systems.filter((names) => episode.nodes.some((name) => names.includes(name)));
    const nodes = new Set((own.length > 0 ? own : systems).flat());
    const window = {
      onsetMs,
      startMs: onsetMs - AROUND_MS,
      endMs: endMs + AROUND_MS,
      nodes,
      lists: new Map(),
    };
    const taken = windows.find((other) => overlap(other, window));
    if (taken === undefined) windows.push(window);
    else for (const name of nodes) taken.nodes.add(name);
  }
  if (windows.length === 0) return [];
  const keep = (event: LogEvent, file: string, source: Source): void => {
    const { timeMs = Number.NaN } = event;
    const window = windows.find(({ startMs, endMs }) => timeMs >= startMs && timeMs <= endMs);
    if (!window?.nodes.has(source.stream)) return;
    const byFile = window.lists.get(source) ?? new Map<string, KeptRecords>();
    const list = byFile.get(file) ?? budget.open(source.templateId, source.stats.level, window.onsetMs);
    if (list.length === 0) window.lists.set(source, byFile.set(file, list));
    list.add(event, file);
  };
  const sources = all.filter(({ stream }) => windows.some(({ nodes }) => nodes.has(stream)));
  const isComplete = await readSources(sources, windows, keep, input, context);
  budget.divide();
  if (!isComplete) context.onSkipped?.('the values and tasks in late episodes');
  return isComplete ? windows.map(sourcesIn) : [];
}

interface EpisodeWindow extends Period {
  readonly onsetMs: number;
  /** The names of the nodes in the systems that its episodes are in. */
  readonly nodes: Set<string>;
  /** The records kept in the window, by source (template and node) and then by file. */
  readonly lists: Map<Source, Map<string, KeptRecords>>;
}

function sourcesIn({ startMs, endMs, lists }: EpisodeWindow): Source[] {
  return [...lists].map(([{ stream, templateId, stats }, byFile]) => {
    const own = [...byFile.values()];
    const episode = {
      afterMs: own.reduce((ms, list) => Math.max(ms, list.missingUntilMs), startMs),
      knownUntilMs: stats.missingFromMs - 1,
    };
    return { stream, templateId, stats: new EpisodeRecords(own, stats, endMs), episode };
  });
}

/** The records of one template and node in an episode. They are parsed when they are first used. */
class EpisodeRecords {
  readonly level: Level | undefined;
  readonly missingFromMs: number;
  readonly #lists: readonly KeptRecords[];
  #kept: readonly KeptRecord[] | undefined;

  constructor(lists: readonly KeptRecords[], first: Source['stats'], endMs: number) {
    this.level = first.level;
    this.missingFromMs = lists.reduce((ms, list) => Math.min(ms, list.missingFromMs), endMs);
    this.#lists = lists;
  }

  get kept(): readonly KeptRecord[] {
    this.#kept ??= this.#lists.flatMap(({ all }) => all);
    return this.#kept;
  }
}

/** Delivers the records of some templates and nodes. Logs without an index are parsed again. */
function readSources(
  sources: readonly Source[],
  periods: readonly Period[],
  take: (event: LogEvent, file: string, source: Source) => void,
  input: LogInput,
  context: RunContext,
): Promise<boolean> {
  // A reduced log lacks records in between.
  const reduced = new Set(
    [...input.built.streamStats].flatMap(([{ name }, own]) => (own.thinned.length > 0 ? name : [])),
  );
  const byNode = groupBy(sources, ({ stream }) => stream);
  const templatesOf = memoize(
    (node: string) => new Map(byNode.get(node)?.map((one) => [one.templateId, one])),
  );
  const templateOf = input.pass.scan.templateFinder();
  const nodes = input.built.input.nodes.filter(({ name }) => byNode.has(name) && !reduced.has(name));
  return periodReader(input, context, { mayParse: true })(nodes, periods, (event, node, file) => {
    const source = templatesOf(node.name).get(templateOf(event));
    if (source !== undefined) take(event, file, source);
  });
}
