/**
 * The source for logs in OpenSearch or Elasticsearch. It scans a point in time (an unchanging view of the indices) by
 * millisecond, orders the documents within each millisecond, and keeps a cursor from which a later call can continue.
 */

import { createHash } from 'node:crypto';
import { z } from 'zod';
import { counted } from '#common/plural';
import type { FetchedPage, FetchRequest, SourceKind } from '../../source.ts';
import { SearchClient, type SearchHit } from './client.ts';
import { describeIndices } from './describe.ts';
import { DOCUMENT_OPTIONS, documentReader, type LogDocument, type ReadDocument } from './documents.ts';
import { keyOf, queryOf, type Scanned, scan } from './scan.ts';

/** The most documents that are held back until their millisecond is complete, so that it can be sorted as a whole. */
const MAX_HELD = 20_000;
const DIGEST_CHARS = 10;

/**
 * The cursor: a millisecond, and the joined digests of its documents that were stored. Sort keys are no use here: they
 * hold only within one point in time, and that has expired when a fetch is continued.
 */
const StoredUpTo = z.object({ timeMs: z.number(), stored: z.string() });
type StoredUpTo = z.infer<typeof StoredUpTo>;

export const opensearchSource: SourceKind = {
  signal: 'logs',
  selectorHelp: 'A Lucene query, such as kubernetes.namespace:prod AND NOT log.level:debug.',
  emptyHelp: 'A field that does not exist matches nothing; try without "selector" or with a wider window.',
  options: ['index', 'time', ...DOCUMENT_OPTIONS],
  scope: 'index',
  open(config, context) {
    const whole = new SearchClient(config, context);
    const clientFor = (scope: string | undefined): SearchClient =>
      scope ? new SearchClient(config, context, scope) : whole;
    return {
      async *fetch(request): AsyncGenerator<FetchedPage> {
        const client = clientFor(request.scope);
        const { timeField, warnings } = await client.layout();
        const start = StoredUpTo.parse(request.cursor ?? { timeMs: request.sinceMs, stored: '' });
        const window = { ...request, timeField, sinceMs: start.timeMs };
        // An index without a working shard is absent from the other answers, and only a search says so.
        const { missing } = await client.search({ size: 0, track_total_hits: false, query: queryOf(window) });
        const view = await client.openPointInTime(timeField, queryOf({ ...window, selector: '' }));
        if (!view) return yield { entries: [], cursor: start, isLast: true, missing, warnings };
        try {
          const read = documentReader(config.options, timeField);
          for await (const page of toPages(scan(view, window), read, start, request, warnings))
            yield { ...page, missing: [...missing, ...(page.missing ?? [])] };
        } finally {
          await view.close();
        }
      },
      describe: (request) => describeIndices(clientFor(request.scope), request),
      async check(): Promise<string> {
        const { indices, timeField } = await whole.layout();
        const untilMs = Date.now();
        const recent = queryOf({ timeField, sinceMs: untilMs - 86_400_000, untilMs, selector: '' });
        await (await whole.openPointInTime(timeField, recent))?.close();
        const server = await whole.identify();
        const name = server
          ? `${server.product.name} ${server.version}`.trim()
          : 'OpenSearch or Elasticsearch';
        return `${name}, ${counted(indices.length, 'index', 'indices')} in ${whole.index}, time field ${timeField}`;
      },
    };
  },
};

interface ReadHit {
  hit: SearchHit;
  document: LogDocument;
}

/** Orders the documents within each millisecond, leaves out those of an earlier call, and keeps the position. */
async function* toPages(
  batches: AsyncIterable<Scanned>,
  read: ReadDocument,
  start: StoredUpTo,
  { maxRecords }: FetchRequest,
  warnings: readonly string[],
): AsyncGenerator<FetchedPage> {
  const earlier = new Set(start.stored.match(new RegExp(`.{${DIGEST_CHARS}}`, 'g')));
  let position = start;
  let held: ReadHit[] = [];
  let received = 0;
  let room = maxRecords;
  for await (const { hits, total, missing, isLast } of batches) {
    received += hits.length;
    for (const hit of hits) {
      if (hit.sort[0] === start.timeMs && earlier.has(digestOf(hit))) continue;
      if (hit._source) held.push({ hit, document: read(hit._source, hit.sort[0]) });
      else if (!missing.some(({ what }) => what.endsWith(hit._index)))
        missing.push({
          what: `documents of the index ${hit._index}`,
          why: 'The index does not store _source.',
        });
    }
    const lastMs = held.at(-1)?.hit.sort[0];
    const end =
      isLast || held.length > MAX_HELD ? held.length : held.findIndex(({ hit }) => hit.sort[0] === lastMs);
    const ready = held.slice(0, Math.max(end, 0)).sort(compare).slice(0, room);
    const isCut = ready.length < end;
    held = held.slice(ready.length);
    room -= ready.length;
    position = advance(position, ready);
    if (isLast && received < total)
      missing.push({
        what: counted(total - received, 'document'),
        why: 'The server counted them but did not send them.',
      });
    const lacking = new Set(ready.flatMap(({ document }) => document.lacks));
    yield {
      entries: ready.map(({ document }) => document.entry),
      cursor: position,
      isLast: isLast && !isCut,
      missing,
      warnings: [...warnings, ...[...lacking].map(explain)],
      progress: received < total ? received / total : 1,
    };
    if (room === 0) return;
  }
}

function compare({ document: a }: ReadHit, { document: b }: ReadHit): number {
  return Number(a.timeNs - b.timeNs) || a.order - b.order;
}

function advance(position: StoredUpTo, stored: readonly ReadHit[]): StoredUpTo {
  const timeMs = stored.at(-1)?.hit.sort[0] ?? position.timeMs;
  const digests = stored.flatMap(({ hit }) => (hit.sort[0] === timeMs ? digestOf(hit) : []));
  return { timeMs, stored: `${timeMs === position.timeMs ? position.stored : ''}${digests.join('')}` };
}

function digestOf(hit: SearchHit): string {
  return createHash('sha256').update(keyOf(hit)).digest('base64url').slice(0, DIGEST_CHARS);
}

function explain(role: string): string {
  return `Some documents have no known ${role} field. Name it in the source: NAME=opensearch:URL#${role}=FIELD.`;
}
