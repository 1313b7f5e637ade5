/**
 * Reads Kubernetes and Docker objects from JSON and YAML: one object, a list, a bare array, or several documents. An
 * excerpt is consecutive lines of a file, which each object keeps so that it can be quoted. A list is split into its
 * items and its envelope, the rest of the document.
 */

import { CORE_SCHEMA, load, mergeTag } from 'js-yaml';
import { asString, elementsOf, isObject, type JsonObject, membersOf, parseJson } from '#common/json';
import { apiObject, type Excerpt, type Hints, type Moment, type Snapshot, timeOf } from './api-object.ts';
import { dockerObject } from './docker.ts';
import { qualifiedKind } from './kinds.ts';
import { quote } from './quote.ts';

type Syntax = 'json' | 'yaml';

/** Adds the objects of a JSON document, or of YAML documents. A damaged item of a list loses only itself. */
export function readDocuments(excerpt: Excerpt, syntax: Syntax, hints: Hints, into: Snapshot): void {
  for (const document of syntax === 'yaml' ? splitAt(excerpt, (text) => text.startsWith('---')) : [excerpt]) {
    const { envelope, items } = splitItems(document, syntax);
    const damaged = into.damage.length;
    // An alias may refer to an anchor in another item, so such a document is parsed in one piece.
    const hasAlias = syntax === 'yaml' && items.length > 0 && document.lines.some((text) => ALIAS.test(text));
    const joined = hasAlias ? parseYaml(document.lines.join('\n')) : undefined;
    const whole = joined ?? parse(envelope, syntax, into);
    const isList = items.length > 0 || Array.isArray(whole) || 'items' in membersOf(whole);
    if (!isList) {
      addObject(whole, document, hints.kind, into);
      continue;
    }
    const { kind: listKind, metadata, items: inline } = membersOf(whole);
    const kind = asString(listKind)?.replace(/List$/, '') || hints.kind;
    const before = into.objects.length;
    for (const [i, value] of elementsOf(inline ?? whole).entries())
      addObject(value, items[i] ?? document, kind, into);
    for (const item of joined ? [] : items)
      addObject(elementsOf(parse(item, syntax, into, true))[0], item, kind, into);
    const { partial, capturedAt, continue: nextPage } = membersOf(metadata);
    into.takenMs.push(...[timeOf(asString(capturedAt)) ?? []].flat());
    if (partial || nextPage || hints.isPartial || into.damage.length > damaged) continue;
    const observed = into.objects.slice(before).filter(({ form }) => form === 'api');
    const scopes = new Map(observed.map((object) => [`${object.kind} ${object.metadata.namespace}`, object]));
    const { file } = excerpt;
    const isUnfiltered = capturedAt !== undefined || hints.isPartial === false;
    for (const object of scopes.values())
      into.listings.push({ kind: object.kind, namespace: object.metadata.namespace, file, isUnfiltered });
    if (kind && into.objects.length === before)
      into.listings.push({ kind, namespace: hints.namespace, file });
  }
}

/** Splits an excerpt before each line that passes a test. */
export function splitAt({ file, line, lines }: Excerpt, begins: (text: string) => boolean): Excerpt[] {
  const starts = [0];
  for (let i = 1; i < lines.length; i++) if (begins(lines[i] ?? '')) starts.push(i);
  return starts.map((from, i) => ({ file, line: line + from, lines: lines.slice(from, starts[i + 1]) }));
}

const LIST_START = { json: /^\[$|^[ \t]{1,4}"items": ?\[$/, yaml: /^items:(?:[ \t]{1,80}(?:#.{0,1000})?)?$/ };
const ALIAS = /(?:[:,-] |\[)\*[\w-]/;
const ITEM_START = { json: /^\s{0,16}\{$/, yaml: /^ {0,8}- / };

/** Separates the items of an indented list from the rest of its document, so that each keeps its lines. */
function splitItems(document: Excerpt, syntax: Syntax): { envelope: Excerpt; items: Excerpt[] } {
  const { lines } = document;
  const opening = lines.findIndex((text) => LIST_START[syntax].test(text));
  const from = opening >= 0 ? opening + 1 : lines.findIndex((text) => !/^(?:#|---|$)/.test(text));
  const lead = ITEM_START[syntax].exec(lines[from] ?? '')?.[0];
  if (lead === undefined || (opening < 0 && syntax === 'json')) return { envelope: document, items: [] };
  const indent = lead.slice(0, lead.search(/\S/));
  const isInList = (text: string): boolean =>
    text.startsWith(lead) ||
    (syntax === 'json' ? text.startsWith(indent) && text[0] !== ']' : /^(?:[ #]|$)/.test(text));
  let to = from;
  while (to < lines.length && isInList(lines[to] ?? '')) to++;
  const list = { ...document, line: document.line + from, lines: lines.slice(from, to) };
  return {
    envelope: { ...document, lines: [...lines.slice(0, from), ...lines.slice(to)] },
    items: splitAt(list, (text) => text.startsWith(lead)),
  };
}

/** The value of a document, or an array with the value of an item. Undefined if it is damaged or empty. */
function parse({ file, line, lines }: Excerpt, syntax: Syntax, into: Snapshot, isItem = false): unknown {
  if (lines.every((text) => /^(?:\s{0,80}#|---|\s{0,80}$)/.test(text))) return undefined;
  const text = lines.join('\n');
  const json = (): unknown => parseJson(isItem ? `[${text.endsWith(',') ? text.slice(0, -1) : text}]` : text);
  const value = syntax === 'json' ? json() : parseYaml(text);
  if (value === undefined) into.damage.push(`${file}:${line}`);
  return value;
}

function parseYaml(text: string): unknown {
  try {
    // With `json`, the last of two equal keys counts, as it does for kubectl.
    // A bundle's mark for a redacted value would be read as an alias.
    const value = load(text.replaceAll('***HIDDEN***', 'HIDDEN'), { json: true, schema: WITH_MERGE_KEYS });
    return !text.includes('*') || sizeOf(value, new Map()) <= text.length * MAX_VALUES_PER_CHAR
      ? value
      : undefined;
  } catch {
    return undefined;
  }
}

const WITH_MERGE_KEYS = CORE_SCHEMA.withTags(mergeTag);
/**
 * A few aliases can expand to a tree of any size. A document with more values than this for each character counts as
 * damaged.
 */
const MAX_VALUES_PER_CHAR = 10;

/** The number of values in a tree with its aliases expanded. Infinite if it contains itself. */
function sizeOf(value: unknown, sizes: Map<object, number>): number {
  if (typeof value !== 'object' || value === null) return 1;
  const known = sizes.get(value);
  if (known !== undefined) return known;
  sizes.set(value, Infinity);
  const size = Object.values(value).reduce((sum: number, member) => sum + sizeOf(member, sizes), 1);
  sizes.set(value, size);
  return size;
}

function addObject(value: unknown, excerpt: Excerpt, listKind: string | undefined, into: Snapshot): void {
  if (!isObject(value)) return;
  const container = dockerObject(value, excerpt);
  if (container) return void into.objects.push(container);
  const isSnakeCase =
    'api_version' in value || 'involved_object' in value || 'resource_version' in membersOf(value.metadata);
  const given = isSnakeCase ? membersOf(inCamelCase(value)) : value;
  if (addEvent(given, excerpt, into)) return;
  const plain = asString(given.kind) ?? listKind ?? kindByShape(given);
  const kind = plain && qualifiedKind(plain, asString(given.apiVersion));
  // A ControllerRevision holds its template in `data`.
  const moved = kind === 'ControllerRevision' && { spec: membersOf(given.data).spec, data: undefined };
  const { data } = apiObject.safeParse({ ...given, kind, ...moved });
  if (data === undefined) return;
  const { uid, resourceVersion, creationTimestamp } = data.metadata;
  const { phase, conditions, containerStatuses } = data.status ?? {};
  const isObserved = uid ?? resourceVersion ?? creationTimestamp ?? phase ?? conditions ?? containerStatuses;
  into.objects.push({ ...data, form: isObserved ? 'api' : 'manifest', excerpts: [excerpt] });
}

/** Items of a typed list have no kind. A file that was renamed or piped does not name it either. */
function kindByShape({ spec, status, subsets }: JsonObject): string | undefined {
  const fields = { ...membersOf(spec), ...membersOf(status) };
  if (subsets !== undefined) return 'Endpoints';
  const signs = {
    containers: 'Pod',
    clusterIP: 'Service',
    nodeInfo: 'Node',
    strategy: 'Deployment',
    serviceName: 'StatefulSet',
  };
  return Object.entries(signs).find(([field]) => field in fields)?.[1];
}

/** Members whose keys are the user's own. */
const USER_KEYS = new Set(['labels', 'annotations', 'data', 'match_labels', 'node_selector']);
/** Deeper than any field that is read. */
const MAX_DEPTH = 16;

/** Client libraries dump objects in snake case: `involved_object`, `pod_ip`. */
function inCamelCase(value: unknown, depth = 0): unknown {
  if (depth > MAX_DEPTH) return undefined;
  if (Array.isArray(value)) return value.map((item) => inCamelCase(item, depth + 1));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [
      key.replace(/_(ip$|[a-z])/g, (_, start: string) => start.toUpperCase()),
      USER_KEYS.has(key) ? member : inCamelCase(member, depth + 1),
    ]),
  );
}

/** Adds an event of the core API or of events.k8s.io. False if the value is none. */
function addEvent(event: JsonObject, excerpt: Excerpt, into: Snapshot): boolean {
  const about = event.involvedObject ?? event.regarding;
  if (!isObject(about)) return false;
  const moment = (...times: unknown[]): Moment => {
    const timeMs = times.map((time) => timeOf(asString(time))).find(Boolean);
    return timeMs === undefined ? undefined : { timeMs };
  };
  const metadata = membersOf(event.metadata);
  const first = moment(event.firstTimestamp, event.deprecatedFirstTimestamp, event.eventTime);
  const message = asString(event.message ?? event.note) ?? '';
  const last = moment(
    membersOf(event.series).lastObservedTime,
    event.lastTimestamp,
    event.deprecatedLastTimestamp,
  );
  into.events.push({
    kind: asString(about.kind) ?? '',
    name: asString(about.name) ?? '',
    namespace: asString(about.namespace ?? metadata.namespace),
    isWarning: event.type === 'Warning',
    reason: asString(event.reason) ?? '',
    message,
    first,
    last: last ?? first ?? moment(metadata.creationTimestamp),
    place: quote({ excerpts: [excerpt] }, message, message.slice(0, 30), 'message', 'note'),
  });
  return true;
}
