/** The part of the scan that looks for the patterns of a project. It tests each record, because a shape masks numbers. */

import type { ProjectPattern } from '../../../catalog/project/project-pattern.ts';
import { contains, type Period } from '../../../common/interval.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { WordFilter } from '../../../logs/indexing/word-filter.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { matchesRecord } from '../../../logs/text-search.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import { type Excerpt, excerptOf } from '../../read/excerpt.ts';
import { addTime, type Histogram, newHistogram } from '../../summary/histogram.ts';
import { quotedLine } from '../stores/excerpt-log.ts';

/** The records of one stream that match a pattern of the project: exact counts, and some of the lines. */
export interface ProjectLines {
  readonly pattern: ProjectPattern;
  readonly stream: string;
  count: number;
  readonly times: Histogram;
  readonly lines: (Excerpt & { head?: string })[];
}

/** The lines that are kept of one pattern and stream: the first few, then the first of each time bucket. */
const KEPT_LINES = { first: 3, all: 2_000 };
const MAX_BUCKETS = 256;

/** Takes each record of one log, with its file and the key of its stream. */
export type ProjectSearch = (file: string, stream: string, event: LogEvent) => void;

/**
 * Returns a search that adds its results to `found`. Of an indexed file, it decodes only the records that have the words
 * of some pattern.
 * @param bounds the requested time
 */
export function projectSearch(
  patterns: readonly ProjectPattern[],
  bounds: Period,
  found: ProjectLines[],
): ProjectSearch {
  const anyWords = new WordFilter(patterns.flatMap(({ search }) => search.required));
  const tests = patterns.map((pattern) => ({
    pattern,
    words: new WordFilter(pattern.search.required),
    byStream: new Map<string, ProjectLines>(),
  }));
  return (file, stream, event) => {
    const timeMs = event.timeMs !== undefined && isPlausibleTime(event.timeMs) ? event.timeMs : undefined;
    if ((timeMs !== undefined && !contains(bounds, timeMs)) || !anyWords.mayMatch(event)) return;
    for (const { pattern, words, byStream } of tests) {
      if (!words.mayMatch(event) || !matchesRecord(event, pattern.search.test)) continue;
      let own = byStream.get(stream);
      if (own === undefined) {
        own = { pattern, stream, count: 0, times: newHistogram(MAX_BUCKETS), lines: [] };
        byStream.set(stream, own);
        found.push(own);
      }
      const opensBucket = timeMs !== undefined && addTime(own.times, timeMs);
      if (own.count++ >= KEPT_LINES.first && !(opensBucket && own.lines.length < KEPT_LINES.all)) continue;
      const record = retain(event);
      const { test } = pattern.search;
      const offset = test(record.raw) ? 0 : 1 + (record.rest?.findIndex(test) ?? -1);
      const inner = offset > 0 && { ...quotedLine(record, offset), head: record.raw };
      own.lines.push({ ...excerptOf(file, record), ...inner });
    }
  };
}
