/**
 * Finds the origin of a record: the file or host that it came from, in output that combines several, such as
 * that of `tail *.log` or `ansible`.
 */
import type { LogEvent } from '../../event.ts';
import type { FormatContext } from '../format.ts';

/** `etcd-1 | CHANGED | rc=0 >>`, as `ansible` writes it. */
const ANSIBLE_HOST = /^([\w.-]{1,120}) \| [A-Z]{4,12}!? \| rc=\d{1,3} >>$/;

const DUMPED_LOG = /^==== (START|END) logs for container (\S{1,63}) of pod ([^\s/]{1,63})\/(\S{1,253}) ====$/;

/**
 * Reads a section heading into the context: a file from `tail` or `head` (`==> etcd-1.log <==`), a host
 * from `ansible`, or a container from `kubectl cluster-info dump`.
 */
export function readHeading(text: string, context: FormatContext): boolean {
  if (text.startsWith('==> ') && text.endsWith(' <==')) context.heading = text.slice(4, -4);
  else if (text.startsWith('==== ')) {
    const [, marker, container, namespace, pod] = DUMPED_LOG.exec(text) ?? [];
    if (marker === undefined) return false;
    context.heading = `${namespace}/${pod}.log#${container}`;
  } else if (text.endsWith(' >>')) {
    const host = ANSIBLE_HOST.exec(text)?.[1];
    if (host === undefined) return false;
    context.heading = host;
  } else return false;
  return true;
}

/** The name of a record's log stream: its node, or else a name derived from its origin. */
export function streamName({ node, origin }: LogEvent): string | undefined {
  return node ?? (origin === undefined ? undefined : nodeOfPath(origin));
}

const GENERIC_NAME =
  /^(?:\d+|output|stdout|stderr|std|messages|syslog|current|main|app|server|error|access)$/i;

/** `/var/log/etcd-1.log.2` gives `etcd-1`. For a generic file name, the folder name is used. */
function nodeOfPath(path: string): string {
  const parts = path.split('/').filter((part) => part !== '');
  const stem = (parts.at(-1) ?? path).replace(/(?<=.)\.(?:log|out|err|txt|jsonl?)(?=\.|$).*/, '');
  return GENERIC_NAME.test(stem) ? (parts.at(-2) ?? stem) : stem;
}
