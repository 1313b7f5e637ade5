/** Lists the labels of Loki's streams and their values, from its index, to describe what can be fetched. */

import * as z from 'zod';
import { sumBy } from '#common/counting';
import { UserError } from '#common/user-error';
import { type HttpClient, ignoreRefusal } from '../../http.ts';
import type { LabelListing, SourceDescription } from '../../source.ts';
import { byUsefulness } from '../log-record.ts';

const MAX_LABELS = 12;
const MAX_VALUES = 500;
/** Loki 3 gives every stream a `service_name`, and most collectors give it a `job`. */
const UNIVERSAL = ['service_name', 'job'];
const MATCHER = /\s*([a-zA-Z_]\w*)\s*(?:=~?|![=~])\s*(?:"(?:[^"\\]|\\.)*"|`[^`]*`)\s*([,}])/y;

const namesSchema = z.object({ status: z.literal('success'), data: z.array(z.string()).nullish() });
const volume = z.object({
  metric: z.record(z.string(), z.string()),
  value: z.tuple([z.number(), z.string()]),
});
const volumesSchema = z.object({ data: z.object({ result: z.array(volume) }) });

type UrlParameters = Record<string, string | undefined>;

/** The stream selector of a query, without its filters and parsers. */
function streamsOf(query: string): string {
  const matchers = [];
  MATCHER.lastIndex = query.indexOf('{') + 1;
  for (let match = MATCHER.exec(query); match; match = match[2] === ',' ? MATCHER.exec(query) : null)
    matchers.push(match[0].slice(0, -1).trim());
  return `{${matchers}}`;
}

export async function listNames(
  http: HttpClient,
  path: string,
  query: UrlParameters = {},
): Promise<string[]> {
  const answer = namesSchema.safeParse(await http.json({ path: `/loki/api/v1/${path}`, query }));
  if (!answer.success) throw notLoki();
  return (answer.data.data ?? []).filter((name) => !name.startsWith('__'));
}

/** The labels in a range of time. If no selector was given, also suggests the selector that covers the most logs. */
export async function describeLabels(
  http: HttpClient,
  selector: string,
  range: UrlParameters,
): Promise<SourceDescription> {
  const streams = selector ? streamsOf(selector) : undefined;
  const all = (await listNames(http, 'labels', { ...range, query: streams })).sort(byUsefulness);
  const names = all.filter((name, at) => at < MAX_LABELS || selector.includes(name));
  const list = async (name: string): Promise<LabelListing> => {
    const query = {
      ...range,
      query: streams ?? `{${name}=~".+"}`,
      targetLabels: name,
      limit: `${MAX_VALUES}`,
    };
    const json = await http
      .json({ path: '/loki/api/v1/index/volume', query, mayShrink: true })
      .catch(ignoreRefusal);
    const values = (volumesSchema.safeParse(json).data?.data.result ?? []).flatMap(({ metric, value }) =>
      metric[name] ? { value: metric[name], count: Math.ceil(Number(value[1]) / 1000) } : [],
    );
    if (values.length > 0) return { name, values };
    const found = await listNames(http, `label/${encodeURIComponent(name)}/values`, {
      ...range,
      query: streams,
    });
    return { name, values: found.slice(0, MAX_VALUES).map((value) => ({ value })), total: found.length };
  };
  const labels: LabelListing[] = [];
  // One at a time, since Loki limits the requests of a tenant.
  for (const name of all) labels.push(names.includes(name) ? await list(name) : { name, values: [] });
  const sizeOf = ({ values }: LabelListing): number => sumBy(values, ({ count = 0 }) => count);
  // Sizes are rounded up, so those that are nearly the largest count as equal.
  const most = Math.max(0, ...labels.map((label) => sizeOf(label) - label.values.length));
  const widest = labels.filter((label) => sizeOf(label) >= most).map(({ name }) => name);
  const name = selector ? undefined : (UNIVERSAL.find((label) => widest.includes(label)) ?? widest[0]);
  const warnings = labels.some(sizeOf) ? ['The counts are kB of logs.'] : [];
  if (name && name !== UNIVERSAL[0])
    warnings.push(`The next step leaves out any stream without the label ${name}.`);
  return { labels, warnings, selector: name && `{${name}=~".+"}` };
}

export function notLoki(): UserError {
  return new UserError(
    "The answer is not that of a Loki log query. Check that the source's URL is Loki's address without /loki/api/v1, and that the selector is not a metric query.",
  );
}
