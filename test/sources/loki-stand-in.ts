// A stand-in for Loki, of which no server is packaged. It follows the documented HTTP API, for stream selectors and
// line filters. test/servers/loki.test.ts checks it with the real logcli.
import { increment } from '#common/counting';
import { type Received, serve } from './harness.ts';

type Labels = Record<string, string>;

export interface LokiRecord {
  labels: Labels;
  timeNs: bigint;
  line: string;
  metadata?: Labels;
}

interface Limits {
  maxEntries?: number;
  maxRangeNs?: bigint;
  /** Longer ranges time out. */
  slowRangeNs?: bigint;
  hasVolumes?: boolean;
  /** The only tenant that has records. If set, a request must name a tenant. */
  tenant?: string;
}

class Refusal extends Error {
  status = 400;
}

const STRING = '"(?:[^"\\\\]|\\\\.)*"|`[^`]*`';
const MATCHER = new RegExp(`\\s*(\\w+)\\s*(=~|!~|!=|=)\\s*(${STRING})\\s*([,}])`, 'y');
const FILTER = new RegExp(`\\s*(\\|=|\\|~|!=|!~)\\s*(${STRING})\\s*`, 'y');

const unquote = (text: string): string => (text.startsWith('`') ? text.slice(1, -1) : JSON.parse(text));

function parseQuery(query: string): (record: LokiRecord) => boolean {
  const tests: ((record: LokiRecord) => boolean)[] = [];
  let at = 1;
  const next = (pattern: RegExp) => {
    pattern.lastIndex = at;
    const match = query.startsWith('{') ? pattern.exec(query) : null;
    if (match === null) throw new Refusal(`parse error at line 1, col ${at + 1}: syntax error`);
    at = pattern.lastIndex;
    return match;
  };
  for (let isOpen = true; isOpen;) {
    const [, name, operator, text, end] = next(MATCHER);
    const value = unquote(text);
    const pattern = operator.endsWith('~') ? new RegExp(`^(?:${value})$`, 's') : undefined;
    const fits = (label = '') => pattern?.test(label) ?? label === value;
    tests.push(({ labels }) => fits(labels[name]) !== operator.startsWith('!'));
    isOpen = end === ',';
  }
  if (tests.every((test) => test({ labels: {}, timeNs: 0n, line: '' })))
    throw new Refusal(
      'parse error : queries require at least one regexp or equality matcher that does not have an empty-compatible value',
    );
  while (at < query.length) {
    const [, operator, text] = next(FILTER);
    const value = unquote(text);
    const pattern = operator.endsWith('~') ? new RegExp(value) : undefined;
    tests.push(({ line }) => (pattern?.test(line) ?? line.includes(value)) !== operator.startsWith('!'));
  }
  return (record) => tests.every((test) => test(record));
}

/** Without `categorize-labels`, structured metadata is returned as if it were labels. */
function toStreams(records: LokiRecord[], isCategorized: boolean) {
  const streams = new Map<string, { stream: Labels; values: unknown[] }>();
  for (const { labels, timeNs, line, metadata } of records) {
    const stream = isCategorized ? labels : { ...labels, ...metadata };
    const key = JSON.stringify(stream);
    if (!streams.has(key)) streams.set(key, { stream, values: [] });
    const extra = isCategorized ? [metadata ? { structuredMetadata: metadata } : {}] : [];
    streams.get(key)?.values.push([`${timeNs}`, line, ...extra]);
  }
  return [...streams.values()];
}

export function startLoki(
  records: LokiRecord[],
  { maxEntries = 5000, maxRangeNs, slowRangeNs, hasVolumes = true, tenant }: Limits = {},
) {
  const sorted = records.toSorted((a, b) => Number(a.timeNs - b.timeNs));
  let queries = 0;

  function answer({ url, headers }: Received) {
    if (tenant !== undefined && !headers['x-scope-orgid'])
      throw Object.assign(new Refusal('no org id'), { status: 401 });
    const get = (name: string) => url.searchParams.get(name);
    const end = BigInt(get('end') ?? BigInt(Date.now()) * 1_000_000n);
    const start = BigInt(get('start') ?? end - 3_600_000_000_000n);
    if (end < start) throw new Refusal('end timestamp must not be before or equal to start time');
    if (maxRangeNs !== undefined && end - start > maxRangeNs)
      throw new Refusal(
        `the query time range exceeds the limit (query length: ${end - start}ns, limit: ${maxRangeNs}ns)`,
      );
    const isOwner = tenant === undefined || headers['x-scope-orgid'] === tenant;
    const inRange = isOwner ? sorted.filter(({ timeNs }) => timeNs >= start && timeNs < end) : [];
    if (slowRangeNs !== undefined && end - start > slowRangeNs)
      throw Object.assign(new Refusal('gateway timeout'), { status: 504 });
    const found = get('query') === null ? inRange : inRange.filter(parseQuery(get('query') ?? ''));
    const label = /\/label\/(\w+)\/values$/.exec(url.pathname)?.[1];
    if (label || url.pathname === '/loki/api/v1/labels') {
      const all = found.flatMap(({ labels }) => (label ? (labels[label] ?? []) : Object.keys(labels)));
      return { status: 'success', ...(all.length > 0 && { data: [...new Set(all)].sort() }) };
    }
    if (hasVolumes && url.pathname === '/loki/api/v1/index/volume') {
      const name = get('targetLabels') ?? '';
      const bytes = new Map<string, number>();
      for (const { labels, line } of found) if (labels[name]) increment(bytes, labels[name], line.length);
      const result = [...bytes].map(([value, size]) => ({
        metric: { [name]: value },
        value: [0, `${size}`],
      }));
      return { status: 'success', data: { resultType: 'vector', result } };
    }
    if (url.pathname !== '/loki/api/v1/query_range')
      throw Object.assign(new Refusal('404 page not found'), { status: 404 });
    const limit = Number(get('limit') ?? 100);
    if (limit > maxEntries)
      throw new Refusal(
        `max entries limit per query exceeded, limit > max_entries_limit_per_query (${limit} > ${maxEntries})`,
      );
    if (get('direction')?.toLowerCase() !== 'forward') found.reverse();
    const isCategorized = headers['x-loki-response-encoding-flags'] === 'categorize-labels';
    const result = toStreams(found.slice(0, limit), isCategorized);
    // A client must not rely on the order of streams.
    if (queries++ % 2 === 1) result.reverse();
    const flags = isCategorized && { encodingFlags: ['categorize-labels'] };
    return { status: 'success', data: { resultType: 'streams', ...flags, result, stats: {} } };
  }

  return serve((request, response) => {
    try {
      return answer(request);
    } catch (error) {
      return response.writeHead(error instanceof Refusal ? error.status : 500).end((error as Error).message);
    }
  });
}
