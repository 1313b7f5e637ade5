/**
 * What the name of a log file says about its writer. The stem of a file is its name without extensions and suffixes:
 * `web1` for `web1.stderr.log.gz`.
 */

import { posix } from 'node:path';
import { tally } from '#common/collections';

/** The names that are given to text without a file. */
const NO_FILE = /^(?:stdin|pipe\d{1,9}|pasted)$/;
/** Names that describe a log, and could be that of any program. */
const KIND_OF_LOG =
  /^(?:logs?|out|output|stdout|stderr|messages|syslog|system|server|service|app|application|current|previous|console|errors?|access|main|default|daemon|supervisord|controller|state-change|gc|journal|export|data|events?|all|debug|info|test|prod(?:uction)?|staging|dev(?:elopment)?|f?\d{1,20})$/i;
/** The default names of the logs of common servers, which are the same on every machine. */
const DEFAULT_NAME =
  /^(?:postgres(?:ql)?|mysqld?|mongod|redis|etcd|kafka|zookeeper|cassandra|rabbit(?:mq)?)$/i;

const EXTENSION = /\.(?:log|syslog|txt|out|err|jsonl?|ndjson|[ct]sv|ya?ml|gz|zst|bz2|xz)(?=\.|$)/gi;
const OUTPUT_SUFFIX = /(?:[._-]?(?:stdout|stderr)|[._-]previous)$/i;
/** Docker names a log after the container's id, whose first twelve characters are the container's host name. */
const DOCKER_LOG = /^([\da-f]{12})[\da-f]{52}-json$/;
/** The kubelet's `containers/POD_NAMESPACE_CONTAINER-ID.log` and `pods/NAMESPACE_POD_UID/CONTAINER/0.log`. */
const KUBELET_LINK = /^([a-z\d.-]{1,253})_[a-z\d-]{1,63}_[a-z\d-]{1,63}-[\da-f]{64}$/;
const KUBELET_FOLDER = /^[a-z\d-]{1,63}_([a-z\d.-]{1,253})_[\da-f-]{32,36}$/;
/** The suffix of one of a process's several logs: `web1-access`, `web1-error`, and pm2's `shop-out-1`. */
const ROLE = /[._-](?:access|errors?|err|out|gc|slow|audit|general|query|console|(?:out|error)-\d{1,4})$/i;

export function isNoFile(stem: string): boolean {
  return NO_FILE.test(stem);
}

export function isKindOfLog(stem: string): boolean {
  return KIND_OF_LOG.test(stem);
}

/** Whether a folder or a label says more about the writer than this name of its file. */
export function isGeneric(stem: string): boolean {
  return KIND_OF_LOG.test(stem) || DEFAULT_NAME.test(stem);
}

/** A file's name without its extensions, its container (`#sidecar`) and a suffix such as `stderr` or `previous`. */
export function stemOf(path: string): string {
  const name = posix.basename(path).split('#', 1)[0] || path;
  const stem = name.replace(EXTENSION, '').replace(OUTPUT_SUFFIX, '') || name.replace(EXTENSION, '') || name;
  const pod = KUBELET_LINK.exec(stem) ?? KUBELET_FOLDER.exec(path.split('/').at(-3) ?? '');
  return (pod ?? DOCKER_LOG.exec(stem))?.[1] ?? stem;
}

/**
 * The stem of each path. A suffix such as `-access` (`ROLE`) is dropped if the folder has another log of the process.
 */
export function stemsOf(paths: readonly string[]): Map<string, string> {
  const files = paths.map((path) => {
    const stem = stemOf(path);
    const base = stem.replace(ROLE, '') || stem;
    return { path, stem, base, process: `${posix.dirname(path)}/${base}` };
  });
  const logs = tally(files.map(({ process }) => process));
  return new Map(files.map(({ path, stem, base, process }) => [path, logs.get(process) === 1 ? stem : base]));
}
