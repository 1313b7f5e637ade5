import type { EventParts } from './format.ts';
import { isObject } from './json.ts';

/** Envelopes whose component is the tag of syslog, or a container. */
const TAGGED = new Set(['syslog', 'papertrail', 'kubectl', 'stern']);

/** Which program of a machine, or which container of a pod, an envelope says that it is of. */
export function programOf(format: string, parts: EventParts): string | undefined {
  const tag = tagOf(format, parts);
  // Each login has a systemd of its own, which runs no server.
  return tag === 'systemd' && (parts.pid ?? 1) !== 1 ? 'systemd-user' : tag;
}

function tagOf(format: string, { component, fields }: EventParts): string | undefined {
  if (TAGGED.has(format)) return component;
  const pod = fields?.kubernetes;
  const told = isObject(pod)
    ? (pod.container_name ?? (isObject(pod.container) ? pod.container.name : undefined))
    : journalTag(fields);
  return typeof told === 'string' ? told : undefined;
}

/** What runs many a program, and gives each its own name. */
const INTERPRETER = /^(?:python[\d.]{0,5}|node|java|ruby|perl|php|dotnet|npm|env|bash|sh)$/;

/** The journal knows the unit too, which tells two programs of one interpreter apart. */
function journalTag(fields: EventParts['fields']): unknown {
  const tag = fields?.SYSLOG_IDENTIFIER ?? fields?._COMM;
  const unit = fields?._SYSTEMD_UNIT;
  const isVague = typeof tag === 'string' && INTERPRETER.test(tag);
  return isVague && typeof unit === 'string' && unit.endsWith('.service')
    ? unit.slice(0, -'.service'.length)
    : tag;
}
