/** Reads the documents of Filebeat and ECS, Fluent Bit, Logstash, Data Prepper and the OpenTelemetry exporters as logs. */

import type { StoredLog } from '../../../captures/log-entry.ts';
import type { SourceConfig } from '../../source.ts';
import { flatten } from '../flatten.ts';

export const DOCUMENT_OPTIONS = ['node', 'message', 'level', 'fields', 'order'] as const;

/** The fields that are tried in each document if no option names one, best first. The line as it was written is best. */
const DEFAULTS = {
  node: `kubernetes.pod.name kubernetes.pod_name resource.k8s.pod.name k8s.pod.name container.name container_name
    resource.container.name`,
  message: 'event.original log message body body.text Body msg MESSAGE short_message',
  level: 'log.level level severity_text severityText SeverityText severity.text severity loglevel',
  order: 'log.offset offset',
};

/** Without a pod or a container, the node is `service@host`, since a host may run several services. */
const HOSTS =
  `host.name host.hostname resource.host.name hostname host resource.service.instance.id service.node.name
  node.name node agent.hostname`.split(/\s+/);
const SERVICES = ['service.name', 'resource.service.name', 'serviceName', 'service'];
const NAMESPACES = ['kubernetes.namespace', 'kubernetes.namespace_name', 'resource.k8s.namespace.name'];

/** What a collector adds to say where and how it found a line. */
const METADATA = new RegExp(
  `^(?:${[
    'agent|beat|cloud|container|data_stream|docker|ecs|elastic_agent|fileset|host|input|k8s|kubernetes|orchestrator',
    'resource|instrumentationScope|log\\.(?:file|flags|iostream|offset|source)',
    'event\\.(?:agent_id_status|created|dataset|ingested|module|original|timezone)',
    '@timestamp|@version|_p|container_id|container_name|logtag|offset|stream|tags|time',
    'observed_?Time(?:stamp)?|schemaUrl|flags|TraceFlags|droppedAttributesCount|dropped_attributes_count|severity[._]?Number',
  ].join('|')})(?:\\.|$)`,
  'i',
);

export interface LogDocument extends StoredLog {
  /** Orders the records of a node that share a timestamp. */
  order: number;
  namespace: string | undefined;
  /** The roles that no field filled. */
  lacks: readonly ('node' | 'message')[];
}

/** @param timeMs the time that the server has indexed */
export type ReadDocument = (source: object, timeMs: number) => LogDocument;

export function documentReader(options: SourceConfig['options'], timeField: string): ReadDocument {
  const named = (list: string): string[] => list.split(',').map((name) => usualName(name.trim()));
  const candidates = (role: keyof typeof DEFAULTS): string[] =>
    options[role] ? named(options[role]) : DEFAULTS[role].split(/\s+/);
  const nodes = candidates('node');
  const messages = candidates('message');
  const levels = candidates('level');
  const orders = candidates('order');
  const wanted = options.fields ? named(options.fields) : undefined;
  const timeName = usualName(timeField);
  const isField = (name: string): boolean =>
    wanted ? wanted.some((field) => name === field || name.startsWith(`${field}.`)) : !METADATA.test(name);

  return (source, timeMs) => {
    const members = new Map<string, unknown>();
    for (const [name, value] of flatten(source)) if (value !== '') members.set(usualName(name), value);
    const timeNs = BigInt(timeMs) * 1_000_000n + BigInt(nanosBeyondMs(members.get(timeName)));
    members.delete(timeName);
    const node = take(members, nodes) ?? (options.node ? undefined : serviceOnHost(members));
    const namespace = take(members, NAMESPACES);
    const order = Number(take(members, orders)) || 0;
    const level = take(members, levels);
    const text = take(members, messages);
    // The fields of a JSON line are in the line already.
    const isJson = !wanted && text?.startsWith('{') === true;
    const fields = isJson ? [] : [...members].filter(([name, value]) => value !== text && isField(name));
    const lacks: ('node' | 'message')[] = [];
    if (node === undefined) lacks.push('node');
    if (text === undefined && fields.length > 0) lacks.push('message');
    return {
      node: node ?? 'unknown',
      timeNs,
      text: text ?? '',
      ...(level !== undefined && { level }),
      fields: Object.fromEntries(fields),
      order,
      namespace,
      lacks,
    };
  };
}

function serviceOnHost(members: Map<string, unknown>): string | undefined {
  const host = take(members, HOSTS);
  const service = take(members, SERVICES);
  return host && service && !host.includes(service) ? `${service}@${host}` : (host ?? service);
}

/** One name for the ways in which OpenTelemetry's attributes are stored. Data Prepper writes their dots as `@`. */
function usualName(name: string): string {
  const match = /^(?:(resource\.(?:attributes\.)?)|(?:log\.)?attributes\.)/i.exec(name);
  if (!match) return name;
  return `${match[1] ? 'resource.' : ''}${name.slice(match[0].length).replaceAll('@', '.')}`;
}

/** Removes and returns the first of the named members that is text or a number, or a list that starts with one. */
function take(members: Map<string, unknown>, names: readonly string[]): string | undefined {
  for (const name of names) {
    const member = members.get(name);
    const value: unknown = Array.isArray(member) ? member[0] : member;
    if (typeof value !== 'string' && typeof value !== 'number') continue;
    if (!Array.isArray(member) || member.length === 1) members.delete(name);
    return String(value);
  }
  return undefined;
}

/** A field of type `date` is indexed in milliseconds, but the document often has more digits. */
function nanosBeyondMs(time: unknown): number {
  const digits = typeof time === 'string' ? /:\d\d[.,]\d{3}(\d{1,6})/.exec(time)?.[1] : undefined;
  return digits ? Number(digits.padEnd(6, '0')) : 0;
}
