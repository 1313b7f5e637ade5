/**
 * Names the instance that wrote a structured log record: its pod, else its service on its host, else
 * whichever name the record gives. An envelope is the metadata that a collector put around the record.
 * `Members` are the record's members by meaning, and a lower `rank` marks a more reliable key (`members.ts`).
 */
import type { JsonObject } from '#common/json';
import type { LogEvent } from '../../event.ts';
import type { FormatContext } from '../format.ts';
import { isAmbiguousNode } from './keys.ts';
import { type Member, type Members, textOf } from './members.ts';

type Instance = Pick<LogEvent, 'node' | 'resource'>;

const NONE: Instance = { node: undefined, resource: undefined };
/** Keys that only metadata has: those of Kubernetes, OpenTelemetry and the Elastic Common Schema. */
const METADATA = /^(?:k8s|kubernetes|host\.)/;
/**
 * Keys that name a program on a machine. The machine stays the node, so that the kernel's records are next to
 * the server's.
 */
const PROGRAMS = new Set(['program', 'process_name', 'syslog_identifier']);
const WITH_PORT = /^[\w.-]{1,253}:\d{2,5}$/;
const ADDRESS = /^\d{1,3}(?:\.\d{1,3}){3}/;

/** The instance that an envelope names. */
export function declaredInstance(members: Members, object: JsonObject): Instance {
  const { pod, container, node } = members;
  const isMachineLog = PROGRAMS.has(members.service?.name ?? '');
  const service = isMachineLog ? undefined : serviceName(members);
  const host = isTargetHost(members.host, object) ? undefined : members.host;
  // Docker puts a slash before the name.
  const containerName = textOf(container)?.replace(/^\//, '');
  if (pod !== undefined) {
    const machine = node?.name.startsWith('node') && node.value !== pod.value ? node : host;
    return {
      node: textOf(pod),
      resource: { service: service ?? containerName, host: textOf(machine), isDeclared: true },
    };
  }
  // A stream is replaced with every restart, so it names a writer only if nothing else does.
  const best = better(host, isStream(node) && (host ?? service ?? containerName) ? undefined : node);
  // Several instances may share a host.
  const named = node?.name === 'service.instance.id' && !isOpaque(node) ? node : best;
  const place = shortName(named);
  if (isMachineLog && containerName === undefined)
    return { node: place ?? serviceName(members), resource: undefined };
  const name = onHost(containerName ?? service, place);
  // A stream or an instance is no machine, so its name cannot stand for the service.
  const machine = name !== place && named !== host && isOpaque(named) ? undefined : place;
  return name === undefined
    ? NONE
    : { node: name, resource: { service: service ?? containerName, host: machine, isDeclared: true } };
}

/** The instance that a program names in its own record, where the same keys may mean a peer or a component. */
export function ownInstance(members: Members, object: JsonObject, context: FormatContext): Instance {
  let named = bestName(members);
  const isAmbiguous = context.isLabelled !== true && named !== undefined && isAmbiguousNode(named.key);
  // A log that names its node does so from the first record on. In `app=shop broker=10.0.0.3` the address is a peer.
  context.isLabelled ??=
    named !== undefined && !(isAmbiguous && members.service && ADDRESS.test(String(named.value)));
  context.namesService ??= members.service !== undefined;
  if (named !== undefined && METADATA.test(named.name)) return declaredInstance(members, object);
  if ((isAmbiguous && !context.isLabelled) || isTargetHost(named, object)) named = undefined;
  const node = shortName(named);
  if (node === undefined) {
    const service = context.namesService || context.isLabelled ? serviceName(members) : undefined;
    if (service === undefined) return NONE;
    const isProgram = PROGRAMS.has(members.service?.name ?? '');
    return {
      node: service,
      resource: isProgram ? undefined : { service, host: undefined, isDeclared: false },
    };
  }
  const service =
    context.namesService && !PROGRAMS.has(members.service?.name ?? '') ? serviceName(members) : undefined;
  const isHost = named === members.host;
  const host = textOf(members.host);
  if (service === undefined && (isHost || host === undefined)) return { node, resource: undefined };
  return {
    node: isHost || isOpaque(named) ? onHost(service, node) : node,
    resource: { service, host, isDeclared: false },
  };
}

/** An id of hexadecimal digits, with or without the hyphens of a UUID. */
const ID = /^[\da-f][\da-f-]{31,}$/i;
const DOCKER_ID_CHARS = 64;
const SHORT_ID_CHARS = 12;

/** Whether a name says nothing about the program: it is an id, or the name of a log stream or a role's instance. */
function isOpaque(found: Member | undefined): boolean {
  if (found === undefined) return false;
  return isStream(found) || found.name.includes('roleinstance') || ID.test(String(found.value));
}

/** Whether a member is the id of a log stream. */
export function isStream(found: Member | undefined): boolean {
  return found?.name.includes('stream') === true;
}

/**
 * Shortens an id of 64 characters to its start, as Docker does, and a longer id to its end, since longer ids
 * share a prefix.
 */
function shortName(found: Member | undefined): string | undefined {
  const name = textOf(found);
  if (name === undefined || name.length < DOCKER_ID_CHARS || !ID.test(name)) return name;
  return name.length === DOCKER_ID_CHARS ? name.slice(0, SHORT_ID_CHARS) : name.slice(-SHORT_ID_CHARS);
}

/** The name of a service on a host. Either may be unknown. */
export function onHost(service: string | undefined, host: string | undefined): string | undefined {
  return service === undefined || host === undefined || service === host
    ? (host ?? service)
    : `${service}@${host}`;
}

/** The host of an instance that is named `service@host`. */
export function hostInName({ node, resource }: Instance): string | undefined {
  const host = resource?.host;
  return host !== undefined && node?.endsWith(`@${host}`) ? host : undefined;
}

function bestName({ pod, host, node, container }: Members): Member | undefined {
  return better(better(pod, host), better(node, container));
}

function better(a: Member | undefined, b: Member | undefined): Member | undefined {
  return a === undefined || (b !== undefined && b.rank < a.rank) ? b : a;
}

function serviceName({ service }: Members): string | undefined {
  const name = textOf(service);
  // `cart@file` is Traefik's name for the service that it calls, and `unknown_service` is OpenTelemetry's default.
  return name === undefined || name.includes('@') || name.startsWith('unknown_service') ? undefined : name;
}

/** Whether `host` is the target of a request: it has a port, or comes with a method and a path. */
function isTargetHost(found: Member | undefined, object: JsonObject): boolean {
  if (found?.key !== 'host') return false;
  if (typeof found.value === 'string' && WITH_PORT.test(found.value)) return true;
  return typeof object.method === 'string' && ('path' in object || 'uri' in object || 'url' in object);
}
