import { counted, plural } from '../common/plural.ts';
import type { SearchArguments } from './arguments.ts';
import type { MemoryDetails, ModuleHealth } from './get.ts';
import type { SearchAnswer } from './search.ts';
import {
  type DetailLimits,
  type DetailView,
  detailView,
  type HitView,
  hitView,
  type SessionView,
  sessionView,
} from './views.ts';

/** What was left out of an answer, and the call that shows it. */
export interface Omission {
  what: string;
  count: number;
  see?: { tool: string; arguments: Record<string, unknown> };
}

/** The answer of `memory_search`. */
export interface SearchResults {
  results: HitView[];
  total: number;
  hint?: string;
  warnings?: string[];
  omissions?: Omission[];
}

/** Builds a search answer of at most `maxBytes` as JSON, dropping the lowest-ranked results first. */
export function answerSearch(
  answer: SearchAnswer,
  request: SearchArguments,
  maxBytes: number,
  nowMs = Date.now(),
): SearchResults {
  const { hits, total, warnings } = answer;
  const rows = hits.map((hit) => hitView(hit, nowMs));
  for (let count = rows.length; ; count -= 1) {
    const results: SearchResults = { results: rows.slice(0, count), total };
    if (warnings.length > 0) results.warnings = warnings;
    const hint = searchHint(answer, request);
    if (hint !== undefined) results.hint = hint;
    if (count < total) {
      const what =
        count < rows.length
          ? `${plural(total - count, 'match')} over the size limit: narrow the search`
          : `more ${plural(total - count, 'match')}: raise limit (at most 50)`;
      results.omissions = [{ what, count: total - count }];
    }
    if (count === 0 || Buffer.byteLength(JSON.stringify(results)) <= maxBytes) return results;
  }
}

/** Explains an empty or weak result and suggests what to try. */
function searchHint({ hits, stored }: SearchAnswer, request: SearchArguments): string | undefined {
  const asked = request.query !== undefined || (request.alternatives ?? []).length > 0;
  if (hits.length > 0) {
    return hits.every(({ weak }) => weak === true)
      ? 'Only weak matches were found; there may be no similar memory. Try "alternatives" with the error text you expect in the log.'
      : undefined;
  }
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

/** The answer of `memory_get` by ids. */
export interface GetAnswer {
  memories: DetailView[];
  warnings?: string[];
  omissions?: Omission[];
}

/** Increasingly strict limits, tried in order until the answer fits. */
const STEPS = [
  { contentChars: 100_000, history: 5, lists: 50 },
  { contentChars: 12_000, history: 5, lists: 20 },
  { contentChars: 8000, history: 3, lists: 10 },
  { contentChars: 4000, history: 3, lists: 5 },
  { contentChars: 2000, history: 1, lists: 3 },
  { contentChars: 800, history: 0, lists: 2 },
  { contentChars: 300, history: 0, lists: 0 },
] as const;
const FULL_HISTORY = 20;
/** Headroom for masking, which runs later and can lengthen the text. */
const MARGIN_BYTES = 200;

/** Builds the answer within its size limit. Each omission names the call that shows the rest. */
export function answerGet(
  { memories, warnings }: { memories: readonly MemoryDetails[]; warnings: string[] },
  options: GetOptions,
): GetAnswer {
  let last: GetAnswer = { memories: [] };
  for (const step of STEPS) {
    const history = options.history && step.history > 0 ? FULL_HISTORY : step.history;
    last = build(memories, warnings, { ...step, history, was: options.history, offset: options.offset });
    if (fits(last, options)) return last;
  }
  for (let count = memories.length - 1; count > 0; count -= 1) {
    const caps = { ...STEPS[6], was: false, offset: options.offset };
    last = build(memories.slice(0, count), warnings, caps);
    const ids = memories.slice(count).map(({ memory }) => memory.id);
    last.omissions = [
      ...(last.omissions ?? []),
      {
        what: plural(ids.length, 'memory'),
        count: ids.length,
        see: { tool: 'memory_get', arguments: { ids: ids.slice(0, 10) } },
      },
    ];
    if (fits(last, options)) return last;
  }
  return last;
}

function fits(answer: GetAnswer, { maxBytes }: GetOptions): boolean {
  return Buffer.byteLength(JSON.stringify(answer)) <= maxBytes - MARGIN_BYTES;
}

function build(memories: readonly MemoryDetails[], warnings: string[], caps: DetailLimits): GetAnswer {
  const answer: GetAnswer = { memories: memories.map((memory) => detailView(memory, caps)) };
  const omissions = memories.flatMap((memory) => omitted(memory, caps));
  if (omissions.length > 0) answer.omissions = omissions;
  if (warnings.length > 0) answer.warnings = warnings;
  return answer;
}

function omitted({ memory, links, linkedFrom, history }: MemoryDetails, caps: DetailLimits): Omission[] {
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
    excess(links.length, caps.lists) +
    excess(linkedFrom.length, caps.lists);
  if (entries > 0) {
    rows.push({
      what: `${plural(entries, 'evidence line or link', 'evidence lines and links')} of ${memory.id}`,
      count: entries,
      see: { tool: 'memory_get', arguments: { id: memory.id, max_bytes: 40_000 } },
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

/** The answer of `memory_get` by module. */
export interface ModuleAnswer {
  module: string;
  last_checked?: string;
  known_issues?: { issue: string; state: string; from: string }[];
  metrics?: Record<string, unknown>;
  sessions: SessionView[];
  total: number;
  warnings?: string[];
  omissions?: Omission[];
}

/** Builds a module's answer within `maxBytes`, dropping the oldest sessions first. */
export function answerModule(health: ModuleHealth, maxBytes: number): ModuleAnswer {
  for (let count = health.memories.length; ; count -= 1) {
    const answer: ModuleAnswer = {
      module: health.module,
      ...(health.lastChecked !== undefined && { last_checked: health.lastChecked }),
      ...(health.knownIssues.length > 0 && { known_issues: health.knownIssues.slice(0, 40) }),
      ...(Object.keys(health.metrics).length > 0 && { metrics: health.metrics }),
      sessions: health.memories.slice(0, count).map(sessionView),
      total: health.total,
      ...(health.warnings.length > 0 && { warnings: health.warnings }),
    };
    if (count < health.total) {
      const older = health.total - count;
      const see = { tool: 'memory_search', arguments: { module: health.module, limit: 50 } };
      answer.omissions = [{ what: `older ${plural(older, 'memory')} of the module`, count: older, see }];
    }
    if (count <= 1 || Buffer.byteLength(JSON.stringify(answer)) <= maxBytes - MARGIN_BYTES) return answer;
  }
}
