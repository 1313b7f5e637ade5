/**
 * Describes the metrics and labels that a Prometheus holds in a time window, and suggests which metrics to fetch first.
 */

import { distinct } from '#common/collections';
import { elementsOf, type JsonObject, membersOf, objectsIn } from '#common/json';
import { type HttpClient, ignoreRefusal } from '../http.ts';
import type { SourceDescription, SourceQuery } from '../source.ts';

/**
 * The most labels and values to list, metrics to suggest from each of `GROUPS`, and samples that the suggested fetch
 * should have.
 */
const LIMITS = { labels: 10, values: 5000, namesOfGroup: 8, samples: 500_000 };
const FIRST_LABELS = ['__name__', 'job', 'namespace', 'cluster', 'service', 'pod', 'instance'];
/** Availability, errors, traffic and latency, saturation, and the rest. */
const GROUPS = [/^up$/, /err|fail|restart/, /request|duration|latency/, /memory|cpu|queue|lag|conn/, /^/];
/**
 * Metrics that are not suggested: those of the monitoring itself or of a runtime, and those with many series that add
 * little.
 */
const SKIPPED = /^(?:go|prometheus|promhttp|scrape|net_conntrack)_|_(?:bucket|created|info)$|[^\w:.]/;
const USUAL_SCRAPE_MS = 15_000;
/** The newest sample is sought this far back, in steps of the time for which a sample stays current. */
const LOOKBACK_S = 7 * 86_400;
const STALE_S = 300;

/** @param match series selectors; none for everything */
export async function describeMetrics(
  http: HttpClient,
  asked: SourceQuery,
  match: string[],
): Promise<SourceDescription> {
  const range = { start: `${asked.sinceMs / 1000}`, end: `${asked.untilMs / 1000}` };
  const query = { 'match[]': match, ...range, limit: `${LIMITS.values}` };
  const list = async (path: string): Promise<string[]> =>
    elementsOf(membersOf(await http.json({ path: `/api/v1/${path}`, query })).data).map(String);
  const found = (await list('labels')).filter((name) => /^\w+$/.test(name));
  const all = distinct(FIRST_LABELS, found).filter((name) => found.includes(name));
  const values = await Promise.all(all.slice(0, LIMITS.labels).map((name) => list(`label/${name}/values`)));
  const [names = [], ...others] = values;
  const chosen = asked.selector === '' ? await chooseMetrics(http, asked, names) : [];
  const labels = [distinct(chosen, names), ...others, all.slice(LIMITS.labels)].map((texts, i) => ({
    name: (i < LIMITS.labels && all[i]) || 'other labels',
    values: texts.map((value) => ({ value })),
  }));
  const newestMs = await newestScrape(http);
  const choice = `The next step fetches ${chosen.length} of ${names.length} metrics, chosen by name and size.`;
  return {
    labels: labels.filter((listing) => listing.values.length > 0),
    // Pushed metrics have no `up`. So if the window has metrics, an older last `up` is not reported as the newest
    // sample.
    newestMs: newestMs >= (names.length > 0 ? asked.sinceMs : 0) ? newestMs : undefined,
    selector: chosen.length > 0 ? selectorOf(chosen) : undefined,
    warnings: [
      ...(chosen.length > 0 && chosen.length < names.length ? [choice] : []),
      ...(values.some(({ length }) => length === LIMITS.values)
        ? [`Lists end at ${LIMITS.values} values.`]
        : []),
    ],
  };
}

/** Some metrics of each group, as far as their series at the window's end fit into one fetch. */
async function chooseMetrics(http: HttpClient, asked: SourceQuery, names: string[]): Promise<string[]> {
  // A shorter name is usually the more general one.
  const usable = names.filter((name) => !SKIPPED.test(name)).sort((a, b) => a.length - b.length);
  const groups = GROUPS.map((group) => usable.filter((name) => group.test(name)));
  const wanted = distinct(...groups.map((group) => group.slice(0, LIMITS.namesOfGroup)));
  const query = `count by (__name__) (${selectorOf(wanted)})`;
  const time = `${Math.min(asked.untilMs, Date.now()) / 1000}`;
  const counts = wanted.length > 0 && (await evaluate(http, 'query', { query, time }));
  if (!counts) return distinct(wanted, names).slice(0, 1);
  const sizes = new Map(
    counts.map(({ metric, value }) => [membersOf(metric).__name__, elementsOf(value)[1]]),
  );
  let room = LIMITS.samples / ((asked.untilMs - asked.sinceMs) / USUAL_SCRAPE_MS);
  return wanted.filter((name, i) => {
    const series = Number(sizes.get(name) ?? 1);
    if (i > 0 && series > room) return false;
    room -= series;
    return true;
  });
}

/** The time of the newest sample of `up`; NaN if none is found. */
async function newestScrape(http: HttpClient): Promise<number> {
  const end = Math.ceil(Date.now() / 1000);
  for (const start of [end, end - LOOKBACK_S]) {
    const query = { query: 'max(timestamp(up))', start: `${start}`, end: `${end}`, step: `${STALE_S}` };
    const last = elementsOf((await evaluate(http, 'query_range', query))?.[0]?.values).at(-1);
    if (last) return Math.round(Number(elementsOf(last)[1]) * 1000);
  }
  return Number.NaN;
}

/** Undefined if the server refuses the query: the names are still worth an answer. */
async function evaluate(
  http: HttpClient,
  path: string,
  query: Record<string, string>,
): Promise<JsonObject[] | undefined> {
  const call = { path: `/api/v1/${path}`, query, mayShrink: true, timeoutStatus: 503 };
  const answer = await http.json(call).catch(ignoreRefusal);
  return answer === undefined ? undefined : objectsIn(membersOf(membersOf(answer).data).result);
}

function selectorOf(names: readonly string[]): string {
  return `{__name__=~${JSON.stringify(names.join('|'))}}`;
}
