/**
 * Parses and formats the labels of a series, and finds its owner in labels or in a name such as `cart:latency`. All
 * metrics readers use these functions.
 *
 * The owner is what was measured: an instance (a pod, host or node), a group (the service or job), or both.
 */

import { writerKey, writersIn } from '#common/writer-keys';

export type Labels = ReadonlyMap<string, string>;

/** A value that is a number or a UUID. Such a value names the instance only if no other label does. */
const OPAQUE = /^(?:\d+|[\da-f]{8}-[\da-f-]{27})$/;
/** A pod of a Kubernetes deployment. Its two suffixes never have vowels. */
const DEPLOYMENT_POD = /^([a-z][\w-]{0,60})-[b-df-hj-np-tv-z\d]{8,10}-[b-df-hj-np-tv-z\d]{5}$/;

/** A name in lower case, with underscores between its words. */
export function normalKey(name: string): string {
  return name.toLowerCase().replace(/[\s.-]+/g, '_');
}

/** Whether a label or column of this name, such as `pod` or `service`, gives the owner of a series. */
export function isOwnerKey(name: string): boolean {
  return writerKey(name) !== undefined;
}

export interface Owner {
  instance: string | undefined;
  group: string | undefined;
}

export function ownerOf(labels: Labels): Owner {
  const writers = writersIn(labels);
  const [service, container] = ['service', 'container'].map(
    (wanted) => writers.find(({ kind }) => kind === wanted)?.value,
  );
  const places = writers.flatMap(({ kind, value }) =>
    kind === 'service' || kind === 'container' ? [] : value,
  );
  // The container label is the group, unless there is a service label too. The container may then be the instance.
  const instance = places.find((value) => !OPAQUE.test(value)) ?? (service && container) ?? places[0];
  return { instance, group: service ?? container ?? DEPLOYMENT_POD.exec(instance ?? '')?.[1] };
}

/** `{a="1",b="2"}` in the order of the names; empty without labels. */
export function formatLabels(labels: Labels): string {
  if (labels.size === 0) return '';
  const names = [...labels.keys()].sort();
  return `{${names.map((name) => `${name}=${JSON.stringify(labels.get(name))}`).join(',')}}`;
}

const MAX_LABEL_CHARS = 16_384;
const QUOTED = /^"(?:[^"\\]|\\.)*"$/s;

/**
 * Parses the text between braces: `a="1",b=2`, or a list such as `a:1;b:2`. A quoted name without a value is
 * `__name__`. Returns undefined if the text is malformed.
 */
export function parseLabels(text: string): Map<string, string> | undefined {
  if (text.length > MAX_LABEL_CHARS) return undefined;
  const labels = new Map<string, string>();
  for (let start = 0; start < text.length;) {
    const end = findUnquoted(text, ',;', start);
    const pair = text.slice(start, end).trim();
    start = end + 1;
    if (pair === '') continue;
    const equals = findUnquoted(pair, '=:', 0);
    const [name, value] = [unquote(pair.slice(0, equals)), unquote(pair.slice(equals + 1))];
    if (!name || value === undefined || (equals === pair.length && !pair.startsWith('"'))) return undefined;
    if (equals === pair.length) labels.set('__name__', name);
    else if (value !== '') labels.set(name, value);
  }
  return labels;
}

/** The position of the first of `chars` that is outside quotes, or else the length of the text. */
function findUnquoted(text: string, chars: string, from: number): number {
  let isQuoted = false;
  for (let at = from; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === '"') isQuoted = !isQuoted;
    else if (isQuoted && char === '\\') at++;
    else if (!isQuoted && chars.includes(char)) return at;
  }
  return text.length;
}

/** Trims a text and removes its quotes. Returns undefined if the quotes do not enclose the whole text. */
function unquote(padded: string): string | undefined {
  const text = padded.trim();
  if (!text.includes('"')) return text;
  if (!QUOTED.test(text)) return undefined;
  return text.slice(1, -1).replace(/\\([n"\\])/g, (_, char: string) => (char === 'n' ? '\n' : char));
}

/** Splits `name{labels}`. Text without valid labels is all name. */
export function parseSelector(text: string): { name: string; labels: Map<string, string> } {
  const brace = text.indexOf('{');
  const labels = brace >= 0 && text.endsWith('}') ? parseLabels(text.slice(brace + 1, -1)) : undefined;
  if (labels === undefined) return { name: text, labels: new Map() };
  const name = labels.get('__name__') ?? text.slice(0, brace).trim();
  labels.delete('__name__');
  return { name, labels };
}

/**
 * The first part of a Prometheus recording rule's name, `level:metric:operations`, lists the labels that the rule
 * aggregates by.
 */
const RULE_LEVEL =
  /^(?:job|instance|cluster|namespace|node|pod|service)(?:_(?:job|instance|namespace|node|pod|container|path|mode|device|code|le))*$/;
const RULE_OPERATION = /^(?:\w{1,40}_)?i?(?:rate|increase)\d+[smhd]$|^(?:sum|ratio)$/;
const ADDRESS = /^[\w.-]+:\d{2,5}$/;

/** Splits `service:metric`, `host:port:metric` or `p99 web-1`. Undefined for recording rules, addresses and other names. */
export function splitOwner(name: string): { owner: string; metric: string } | undefined {
  const words = name.split(' ').filter((word) => word !== '-');
  const [node, another] = words.filter(isNodeName);
  const rest = words.filter((word) => word !== node).join(' ');
  if (node !== undefined && another === undefined && rest !== '' && !/[:({]/.test(rest))
    return { owner: node, metric: rest };
  const colon = name.lastIndexOf(':');
  const [owner, metric] = [name.slice(0, colon).trim(), name.slice(colon + 1).trim()];
  if (colon < 0 || owner === '' || /^\d*$/.test(metric) || /[([{]/.test(owner)) return undefined;
  if (ADDRESS.test(owner)) return { owner, metric };
  const isRule = owner.includes(':') || RULE_LEVEL.test(owner) || RULE_OPERATION.test(metric);
  return isRule ? undefined : { owner, metric };
}

const NUMBERED_NODE =
  /(?:^|[-_.])(?:node|host|server|worker|agent|pod|replica|broker|instance|member|web|db|rank|gpu)(?:[-_ ]?\d+|[-_][a-z])$/i;
const EC2_INSTANCE = /^i-\d[\da-f]{1,16}$|^ip(?:-\d{1,3}){4}(?:\.[\w.-]{1,60})?$/;

/** Whether a column or a file is named like a machine: `node-1`, `10.0.0.7:9100`. */
export function isNodeName(name: string): boolean {
  return ADDRESS.test(name) || NUMBERED_NODE.test(name) || EC2_INSTANCE.test(name);
}
