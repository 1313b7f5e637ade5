/** Traces from Grafana Tempo. A search gives only ids, so each trace takes a request of its own. */

import * as z from 'zod';
import { distinct } from '../../../common/collections.ts';
import { elementsOf, membersOf, objectsIn } from '../../../common/json.ts';
import { UserError } from '../../../common/user-error.ts';
import { endpointOf, standardVariables } from '../endpoint.ts';
import { HttpClient, HttpError, type HttpRequest, ResponseTooLarge } from '../http.ts';
import { type Source, type SourceKind, UnknownName, type Window } from '../source.ts';
import { formatUs, spansOfOtlp, toHex, toMicros } from './span-lines.ts';
import { type Found, type Loaded, pageOfTrace, parseLimit, searchWindow } from './trace-search.ts';

const SECOND_US = 1_000_000;
/** A trace is sought this far around its start, which spares Tempo most of its blocks. */
const AROUND_US = 3600 * SECOND_US;
const DESCRIBED = { tags: 10, values: 300 };
const FIRST_TAGS = ['resource.service.name', 'name', 'status'];
/** Tells where a span ran or how it ended. */
const TELLING_TAG = /namespace|cluster|environment|pod\.name|route|status_code/;

const hitSchema = z.object({
  traceID: z.string().regex(/^[\da-f]{1,32}$/),
  startTimeUnixNano: z.string().optional(),
  durationMs: z.number().default(0),
});
const searchSchema = z.object({
  traces: z.array(hitSchema).default([]),
  metrics: z.object({ completedJobs: z.number().default(0), totalJobs: z.number().default(0) }),
});

export const tempoSource: SourceKind = {
  signal: 'traces',
  selectorHelp:
    'TraceQL (none: all traces), such as { resource.service.name = "checkout" && status = error }.',
  emptyHelp:
    "Check the names and their scopes (resource., span.), and that the window lies within Tempo's retention.",
  options: ['tenant', 'limit'],
  hasTraceIds: true,
  open(config, context): Source {
    const limit = parseLimit(config.options.limit ?? '200');
    const endpoint = endpointOf(config, context.env, [standardVariables('TEMPO', context.env)], {
      'x-scope-orgid': config.options.tenant,
    });
    const http = new HttpClient(endpoint, context);
    return {
      async check() {
        await search(http, '{}', (Date.now() - 60_000) * 1000, Date.now() * 1000, 1);
        return 'answers TraceQL searches';
      },
      async *fetch(request) {
        const { traceId, selector } = request;
        if (traceId) return yield pageOfTrace(traceId, await loadTrace(http, traceId));
        const q = queryOf(selector);
        const run = (fromUs: number, toUs: number, most: number) => search(http, q, fromUs, toUs, most);
        yield* searchWindow({ limit, unitUs: SECOND_US, searches: [{ what: 'traces', run }] }, request);
      },
      describe: (request) => describeTags(http, request),
    };
  },
};

function queryOf(selector: string): string {
  if (selector === '' || selector.includes('{')) return selector || '{}';
  throw new UnknownName(`"selector" must be ${tempoSource.selectorHelp}`);
}

function rangeOf(fromUs: number, toUs: number): { start: string; end: string } {
  // 0 would mean no bound.
  return { start: `${Math.max(Math.floor(fromUs / SECOND_US), 1)}`, end: `${Math.ceil(toUs / SECOND_US)}` };
}

async function search(
  http: HttpClient,
  q: string,
  fromUs: number,
  toUs: number,
  limit: number,
): Promise<Found> {
  const query = { q, ...rangeOf(fromUs, toUs), limit: `${limit}`, spss: '1' };
  const answer = searchSchema.safeParse(await http.json({ path: '/api/search', query, mayShrink: true }));
  if (!answer.success)
    throw new UserError(
      "The answer is not that of a Tempo search. Check that the source's URL is Tempo's HTTP address, usually on port 3200.",
    );
  const { traces, metrics } = answer.data;
  const hits = traces.map(({ traceID, startTimeUnixNano, durationMs }) => {
    const [id, startUs] = [toHex(traceID) ?? traceID, toMicros(startTimeUnixNano) || fromUs];
    const range = rangeOf(startUs - AROUND_US, startUs + durationMs * 1000 + AROUND_US);
    return { id, startUs, load: () => loadTrace(http, id, range) };
  });
  const gap = {
    what: `some traces from ${formatUs(fromUs)} to ${formatUs(toUs)}`,
    why: `Tempo finished ${metrics.completedJobs} of the ${metrics.totalJobs} jobs of the search.`,
  };
  // A search that reaches its limit leaves jobs undone too.
  return { hits, missing: hits.length < limit && metrics.completedJobs < metrics.totalJobs ? [gap] : [] };
}

/** Only the second version of the API, which older servers lack, says whether a trace is whole. */
async function loadTrace(http: HttpClient, id: string, range?: HttpRequest['query']): Promise<Loaded> {
  const gap = (why: string) => [{ what: `spans of trace ${id}`, why }];
  for (const api of ['/api/v2', '/api']) {
    try {
      const call = {
        path: `${api}/traces/${id.padStart(32, '0')}`,
        query: { ...range, span_pruning: 'false' },
      };
      const { trace, batches, status, message = 'no reason given' } = membersOf(await http.json(call));
      const spans = spansOfOtlp(batches ?? membersOf(trace).resourceSpans);
      if (status === 'PARTIAL') return { spans, missing: gap(`Tempo returned a partial trace: ${message}`) };
      if (spans.length > 0) return { spans, missing: [] };
      break;
    } catch (error) {
      const isTooLarge = error instanceof HttpError && error.body.includes('exceeds max size');
      if (isTooLarge || error instanceof ResponseTooLarge)
        return { spans: [], missing: gap('It is too large.') };
      if (!(error instanceof HttpError && error.status === 404)) throw error;
    }
  }
  return { spans: [], missing: range ? gap('A search found it, but Tempo did not return it.') : [] };
}

async function describeTags(http: HttpClient, { selector, sinceMs, untilMs }: Window) {
  const q = selector ? queryOf(selector) : undefined;
  const query = { q, ...rangeOf(sinceMs * 1000, untilMs * 1000), limit: `${DESCRIBED.values}` };
  const { scopes } = membersOf(await http.json({ path: '/api/v2/search/tags', query }));
  const found = ['resource', 'span'].flatMap((scope) =>
    elementsOf(objectsIn(scopes).find(({ name }) => name === scope)?.tags).map((tag) => `${scope}.${tag}`),
  );
  const telling = found.filter((tag) => TELLING_TAG.test(tag));
  const tags = distinct(FIRST_TAGS, telling, found);
  const asked = tags.filter((tag) => /^[\w.-]+$/.test(tag)).slice(0, DESCRIBED.tags);
  const labels = await Promise.all(
    asked.map(async (name) => {
      const { tagValues } = membersOf(await http.json({ path: `/api/v2/search/tag/${name}/values`, query }));
      return { name, values: objectsIn(tagValues).map(({ value = '' }) => ({ value: `${value}` })) };
    }),
  );
  const others = tags.filter((tag) => !asked.includes(tag)).map((value) => ({ value }));
  return { labels: [...labels, { name: 'other tags', values: others }].filter(({ values }) => values[0]) };
}
