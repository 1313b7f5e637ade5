/**
 * Fits the answers of `memory_search` and `memory_get` into their size limits, and says what was left out. A *memory*
 * is a stored note from an investigation, and a *module* is a source path that memories can be linked to.
 */

import type { Omission } from '#common/omission';
import { counted, plural } from '#common/plural';
import { jsonBytes } from '#common/safety/safe-output';
import { fitToSize, MAX_ANSWER_BYTES } from '#common/size/fit-to-size';
import type { GetAnswer, SearchResults } from './answer-schema.ts';
import type { SearchArguments } from './arguments.ts';
import type { MemoryDetails, ModuleHealth } from './get.ts';
import type { SearchAnswer } from './search.ts';
import { type DetailLimits, detailView, hitView, sessionView, sharedNotice } from './views.ts';

/** Builds a search answer of at most `maxBytes` as JSON, dropping the lowest-ranked results first. */
export function answerSearch(
  answer: SearchAnswer,
  request: SearchArguments,
  maxBytes: number,
  nowMs = Date.now(),
): SearchResults {
  const { hits, total, warnings } = answer;
  const rows = hits.map((hit) => hitView(hit, nowMs));
  const hint = searchHint(answer, request);
  return fitToSize(maxBytes, {
    caps: { results: rows.length },
    reductions: [{ shrink: 'results', to: 0 }],
    build({ results }, omitted): SearchResults {
      const matches = plural(total - results, 'match');
      omitted.count(
        results < rows.length
          ? `${matches} over the size limit: narrow the search`
          : `more ${matches}: raise limit (at most 50)`,
        total - results,
      );
      return {
        ...sharedNotice(rows.slice(0, results)),
        results: rows.slice(0, results),
        total,
        ...(warnings.length > 0 && { warnings }),
        ...(hint !== undefined && { hint }),
      };
    },
    measure: jsonBytes,
  });
}

/** Explains an empty or weak result and suggests what to try. */
function searchHint({ hits, stored, hidden }: SearchAnswer, request: SearchArguments): string | undefined {
  const asked = request.query !== undefined || (request.alternatives ?? []).length > 0;
  if (hits.length > 0) {
    return hits.every(({ weak }) => weak === true)
      ? 'Only weak matches were found; there may be no similar memory. Try "alternatives" with the error text you expect in the log.'
      : undefined;
  }
  if (hidden)
    return `No memory is visible here. ${counted(hidden, 'shared memory')} can be found only where the folder that holds .dsdebug is allowed and has the files.`;
  if (stored === 0) return 'The memory is empty. Store what you learn with memory_create.';
  const filters = Object.entries(request)
    .filter(
      ([name, value]) =>
        !['query', 'alternatives', 'limit'].includes(name) && value !== undefined && value !== false,
    )
    .map(([name]) => name);
  const narrow =
    filters.length > 0
      ? ` Active ${plural(filters.length, 'filter')}: ${filters.join(', ')}. Try with fewer filters.`
      : '';
  return `No match in ${counted(stored, 'stored memory')}.${narrow}${asked ? ' Try other words, or "alternatives" with the error text.' : ''} Expired and superseded memories are excluded unless you set include_expired or include_superseded.`;
}

export interface GetOptions {
  /** Character offset at which the content starts. */
  offset: number;
  history: boolean;
  /** Size limit of the answer as JSON. */
  maxBytes: number;
}

/** The most history entries that are shown when the caller asks for the history. */
const FULL_HISTORY = 20;
/** Headroom below the size limit. */
const MARGIN_BYTES = 200;

/** Builds the answer within its size limit. Each omission names the call that shows the rest. */
export function answerGet(
  { memories, warnings }: { memories: readonly MemoryDetails[]; warnings: string[] },
  options: GetOptions,
): GetAnswer {
  return fitToSize(options.maxBytes, {
    caps: { contentChars: 100_000, history: 5, lists: 50, memories: memories.length },
    reductions: [
      { contentChars: 12_000, lists: 20 },
      { contentChars: 8000, history: 3, lists: 10 },
      { contentChars: 4000, lists: 5 },
      { contentChars: 2000, history: 1, lists: 3 },
      { contentChars: 800, history: 0, lists: 2 },
      { contentChars: 300, lists: 0 },
      { shrink: 'memories', to: 1 },
    ],
    build({ memories: count, ...caps }, omitted) {
      const ids = memories.slice(count).map(({ memory }) => memory.id);
      const see = { tool: 'memory_get', arguments: { ids: ids.slice(0, 10) } };
      omitted.add({ what: plural(ids.length, 'memory'), count: ids.length, see });
      const was = options.history && ids.length === 0;
      const history = was && caps.history > 0 ? FULL_HISTORY : caps.history;
      return showMemories(memories.slice(0, count), warnings, {
        ...caps,
        history,
        was,
        offset: options.offset,
      });
    },
    measure: (answer) => jsonBytes(answer) + MARGIN_BYTES,
  });
}

function showMemories(memories: readonly MemoryDetails[], warnings: string[], caps: DetailLimits): GetAnswer {
  const shown = memories.flatMap(({ memory, linkedFrom }) => [memory, ...linkedFrom]);
  const answer: GetAnswer = {
    ...sharedNotice(shown),
    memories: memories.map((memory) => detailView(memory, caps)),
  };
  const omissions = memories.flatMap((memory) => omittedDetails(memory, caps));
  if (omissions.length > 0) answer.omissions = omissions;
  if (warnings.length > 0) answer.warnings = warnings;
  return answer;
}

function omittedDetails(
  { memory, links, linkedFrom, history }: MemoryDetails,
  caps: DetailLimits,
): Omission[] {
  const end = caps.offset + caps.contentChars;
  const rows: Omission[] = [];
  if (memory.content.length > end) {
    rows.push({
      what: `${plural(memory.content.length - end, 'character')} of the content of ${memory.id}`,
      count: memory.content.length - end,
      see: { tool: 'memory_get', arguments: { id: memory.id, offset: end } },
    });
  }
  const entries =
    excess(memory.evidence.length, caps.lists) +
    excess(memory.expected.length, caps.lists) +
    excess(links.length, caps.lists) +
    excess(linkedFrom.length, caps.lists);
  if (entries > 0) {
    rows.push({
      what: `${plural(entries, 'evidence line or link', 'evidence lines and links')} of ${memory.id}`,
      count: entries,
      see: { tool: 'memory_get', arguments: { id: memory.id, max_bytes: MAX_ANSWER_BYTES } },
    });
  }
  if (!caps.was && history.length > caps.history) {
    rows.push({
      what: `${plural(history.length - caps.history, 'history entry')} of ${memory.id}`,
      count: history.length - caps.history,
      see: { tool: 'memory_get', arguments: { id: memory.id, history: true } },
    });
  }
  return rows;
}

function excess(count: number, max: number): number {
  return Math.max(0, count - max);
}

/** Builds a module's answer within `maxBytes`, dropping the oldest sessions first. */
export function answerModule(health: ModuleHealth, maxBytes: number): GetAnswer {
  const see = { tool: 'memory_search', arguments: { module: health.module, limit: 50 } };
  return fitToSize(maxBytes, {
    caps: { sessions: health.memories.length },
    reductions: [{ shrink: 'sessions', to: 1 }],
    build({ sessions }, omitted): GetAnswer {
      const older = health.total - sessions;
      omitted.add({ what: `older ${plural(older, 'memory')} of the module`, count: older, see });
      return {
        ...sharedNotice(health.memories),
        module: health.module,
        ...(health.lastChecked !== undefined && { last_checked: health.lastChecked }),
        ...(health.knownIssues.length > 0 && { known_issues: health.knownIssues.slice(0, 40) }),
        ...(Object.keys(health.metrics).length > 0 && { metrics: health.metrics }),
        sessions: health.memories.slice(0, sessions).map(sessionView),
        total: health.total,
        ...(health.warnings.length > 0 && { warnings: health.warnings }),
      };
    },
    measure: (answer) => jsonBytes(answer) + MARGIN_BYTES,
  });
}
