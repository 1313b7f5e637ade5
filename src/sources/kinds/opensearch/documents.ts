/**
 * Reads the documents of Filebeat and ECS, Fluent Bit, Logstash, Data Prepper and the OpenTelemetry exporters as logs.
 * Each collector names its fields differently, so each role (node, message, level, order) has a list of candidate
 * fields. The node is the writer of a record.
 */

import { membersOf, parseJson } from '#common/json';
import type { CaptureEntry } from '#formats/captures/entry';
import type { SourceConfig } from '../../source.ts';
import { flatten } from '../flatten.ts';
import { recordEntry, roleOf, splitFields } from '../log-record.ts';

export const DOCUMENT_OPTIONS = ['node', 'message', 'level', 'fields', 'order'] as const;

/** The fields that are tried in each document if no option names one, best first. The line as it was written is best. */
const DEFAULTS = {
  node: '',
  message: 'event.original log message body body.text Body msg MESSAGE short_message',
  level: '',
  order: 'log.offset offset',
};

export interface LogDocument {
  entry: CaptureEntry;
  timeNs: bigint;
  /** Orders the records of a node that share a timestamp. */
  order: number;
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

  return (source, timeMs) => {
    const members = new Map<string, unknown>();
    for (const [name, value] of flatten(source)) if (value !== '') members.set(usualName(name), value);
    const timeNs = BigInt(timeMs) * 1_000_000n + BigInt(nanosBeyondMs(members.get(timeName)));
    members.delete(timeName);
    const node = take(members, nodes);
    const order = Number(take(members, orders)) || 0;
    const level = take(members, levels);
    const text = take(members, messages);
    // Collectors copy the line to a second field, and the members of a JSON line to fields of their own.
    const inLine = text?.startsWith('{') && !wanted ? flatten(membersOf(parseJson(text))) : undefined;
    const { labels, attributes = [] } = splitFields(members);
    const fields = [...attributes].filter(([name, value]) =>
      wanted
        ? roleOf(name) || wanted.some((field) => name === field || name.startsWith(`${field}.`))
        : value !== text && !inLine?.has(name) && !isCollectorNote(name, value),
    );
    const entry = recordEntry({ timeNs, text: text ?? '', level, node, labels, attributes: fields });
    const lacks: ('node' | 'message')[] = [];
    if (entry.file.at(-1)?.endsWith('unknown.log') || (options.node && !node)) lacks.push('node');
    if (text === undefined && fields.length > 0) lacks.push('message');
    return { entry, timeNs, order, lacks };
  };
}

/** Whether a field is only a second copy of the time, or the tags that Logstash adds to whatever comes from Beats. */
function isCollectorNote(name: string, value: unknown): boolean {
  if (name === 'tags') return [value].flat().every((tag) => `${tag}`.startsWith('beats'));
  return name === '@timestamp' || (name === 'time' && /^\d{4}-\d\d-\d\dT/.test(`${value}`));
}

/** One name for the ways in which OpenTelemetry's attributes are stored. Data Prepper writes their dots as `@`. */
export function usualName(name: string): string {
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
  // The OpenTelemetry exporter writes milliseconds with a fraction.
  const digits = /(?::\d\d[.,]\d{3}|^\d{12,13}\.)(\d{1,6})/.exec(`${time}`)?.[1];
  return digits ? Number(digits.padEnd(6, '0')) : 0;
}
