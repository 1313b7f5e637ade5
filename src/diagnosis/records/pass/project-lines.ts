import type { ProjectPattern } from '../../../catalog/project/project-pattern.ts';
import { memoize } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import type { RunContext } from '../../../common/run-context.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { WordFilter } from '../../../logs/indexing/word-filter.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { matchText } from '../../../logs/query/filters.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import type { Node } from '../../../system/node.ts';
import { type Excerpt, excerptOf } from '../../read/excerpt.ts';
import { isPastDeadline } from '../../read/read-file.ts';
import { addTime, type Histogram, newHistogram } from '../../summary/histogram.ts';
import { writerOf } from '../nodes/node-identity.ts';
import type { LogInput } from '../read-logs.ts';
import { quotedLine } from '../stores/excerpt-log.ts';

/** The records of one node that match a pattern of the project: exact counts, and some of the lines. */
export interface ProjectLines {
  readonly pattern: ProjectPattern;
  readonly node: Node;
  count: number;
  readonly times: Histogram;
  readonly lines: (Excerpt & { head?: string })[];
}

/** The lines that are kept of one pattern and node: the first few, then the first of each time bucket. */
const KEPT_LINES = { first: 3, all: 2_000 };
const MAX_BUCKETS = 256;

/**
 * Searches the requested time for the patterns of a project. This is a pass of its own, because a shape masks numbers
 * and must not depend on the project. In an indexed file, only records with the words of some pattern are decoded.
 */
export async function findProjectLines(
  patterns: readonly ProjectPattern[],
  { pass, built, request, interval }: LogInput,
  context: RunContext,
): Promise<ProjectLines[]> {
  const found: ProjectLines[] = [];
  const linesOf = memoize((pattern: ProjectPattern) =>
    memoize((node: Node): ProjectLines => {
      const own = { pattern, node, count: 0, times: newHistogram(MAX_BUCKETS), lines: [] };
      found.push(own);
      return own;
    }),
  );
  const { signal, deadlineMs } = context;
  const windows = [{ startMs: interval.startMs, endMs: interval.endMs ?? Infinity }];
  const isLimited = request.sinceMs !== undefined || request.untilMs !== undefined;
  const options = { timezone: request.timezone, signal, deadlineMs, ...(isLimited && { windows }) };
  for (const file of patterns.length > 0 ? pass.files : []) {
    const anyWords = new WordFilter(patterns.flatMap(({ search }) => search.required));
    const tests = patterns.map((pattern) => ({ pattern, matches: matchText(pattern.search) }));
    const offer = (event: LogEvent): undefined | false => {
      const timeMs = event.timeMs !== undefined && isPlausibleTime(event.timeMs) ? event.timeMs : undefined;
      if ((timeMs !== undefined && !contains(interval, timeMs)) || !anyWords.mayMatch(event))
        return undefined;
      for (const { pattern, matches } of tests) {
        const node = matches(event) && writerOf(built.directory, file, event);
        if (!node) continue;
        const own = linesOf(pattern)(node);
        const opensBucket = timeMs !== undefined && addTime(own.times, timeMs);
        if (own.count++ >= KEPT_LINES.first && !(opensBucket && own.lines.length < KEPT_LINES.all)) continue;
        const record = retain(event);
        const { test } = pattern.search;
        const offset = test(record.raw) ? 0 : 1 + (record.rest?.findIndex(test) ?? -1);
        const inner = offset > 0 && { ...quotedLine(record, offset), head: record.raw };
        own.lines.push({ ...excerptOf(file.name, record), ...inner });
      }
      return isPastDeadline(context) ? false : undefined;
    };
    if (!isPastDeadline(context)) await pass.parsed.read(file, pass.indexes.get(file.name), offer, options);
    if (isPastDeadline(context)) context.onSkipped?.("part of the search for the project's patterns");
  }
  return found;
}
