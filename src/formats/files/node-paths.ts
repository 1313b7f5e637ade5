/**
 * Writes and reads paths that state which node (a process, pod or machine) wrote a log, such as
 * `namespace=shop/pod=web-1/app.log` or `service=cart/host=h1.log`. Logs fetched from a log store get such paths. The
 * last `key=value` pair names the node. The pairs before it are qualifiers, which tell apart namesakes: nodes with the
 * same name.
 */

import { distinct } from '#common/collections';

const NODE_PATH_KEYS = [
  'cluster',
  'env',
  'namespace',
  'service',
  'folder',
  'host',
  'instance',
  'container',
  'pod',
  'node',
] as const;

export type NodeParts = { [Key in (typeof NODE_PATH_KEYS)[number]]?: string | undefined };

/** The segments of a node's file. One name alone needs no key. @param log which of the node's logs it is */
export function nodePath(parts: NodeParts, log: string | undefined): string[] {
  const keys = NODE_PATH_KEYS.filter((key) => parts[key]);
  const isBare = keys.length === 1 && !log;
  const path = keys.map((key) => (isBare ? `${parts[key]}` : `${key}=${parts[key]}`));
  const last = log || path.pop();
  return [...path, `${last ?? 'unknown'}.log`];
}

interface NodeFile {
  file: string;
  /** The folders above the pairs. */
  above: string;
  name: string;
  isHost: boolean;
  qualifiers: NodeParts;
  log: string;
}

/**
 * Maps each file that has such a path to the name of its log, `NODE.log#LOG`. A node has its short name, plus the
 * qualifiers in which it differs from a namesake: `db-0.eu`, `cart@h1`.
 * @param files relative to `root`, with forward slashes
 */
export function readNodePaths(files: readonly string[], root: string): Map<string, string> {
  const all = files.flatMap((file) => parse(file, root) ?? []);
  const varies = (some: readonly NodeFile[], key: keyof NodeParts): boolean =>
    distinct(some.flatMap(({ qualifiers }) => qualifiers[key] ?? [])).length > 1;
  const hasServices = varies(all, 'service');
  const taken = new Set(files);
  const sources = new Map<string, string>();
  for (const namesakes of Map.groupBy(all, ({ above, name }) => above + name).values()) {
    const differing = new Set(NODE_PATH_KEYS.filter((key) => varies(namesakes, key)));
    for (const { file, above, name, isHost, qualifiers, log } of namesakes) {
      // The name of a host does not say what runs on it.
      const shown = (...keys: (keyof NodeParts)[]): string[] =>
        keys.flatMap((key) =>
          differing.has(key) || (key === 'service' && isHost && hasServices) ? (qualifiers[key] ?? []) : [],
        );
      const programs = shown('service', 'folder').filter((program) => !name.startsWith(program));
      const instance = [...programs, name, ...shown('host')].join('@');
      const node = `${above}${[instance, ...shown('namespace', 'env', 'cluster')].join('.')}.log`;
      let source = log === '' ? node : `${node}#${log}`;
      if (
        source !== file &&
        taken.has(source) &&
        !BUNDLE_LAYOUTS.some((layout) => layout.test(`${root}/${file}`))
      )
        source = `${node}#${log}${taken.size}`;
      taken.add(source);
      sources.set(file, source);
    }
  }
  return sources;
}

/** Where troubleshoot.sh and must-gather put the logs of a container. */
const BUNDLE_LAYOUTS = [
  /\/pods\/logs\/(?<namespace>[^/]{1,63})\/(?<pod>[^/]{1,253})\/(?<container>[^/]{1,63}?)(?:-previous)?\.log$/,
  /\/namespaces\/(?<namespace>[^/]{1,63})\/pods\/(?<pod>[^/]{1,253})\/(?<container>[^/]{1,63})\/[^/]{1,63}\/logs\/(?:current|previous)\.log$/,
];

function parse(file: string, root: string): NodeFile | undefined {
  if (!file.endsWith('.log')) return undefined;
  for (const layout of BUNDLE_LAYOUTS) {
    const found = layout.exec(`${root}/${file}`);
    const { namespace, pod, container = '' } = found?.groups ?? {};
    const above = file.slice(0, Math.max(0, (found?.index ?? 0) - root.length));
    if (pod !== undefined)
      return { file, above, name: pod, isHost: false, qualifiers: { namespace }, log: container };
  }
  const segments = `${root}/${file.slice(0, -'.log'.length)}`.split('/');
  const keyOf = (segment = ''): keyof NodeParts | undefined =>
    NODE_PATH_KEYS.find((key) => segment.startsWith(`${key}=`));
  const log = keyOf(segments.at(-1)) ? '' : (segments.pop() ?? '');
  const pairs: [keyof NodeParts, string][] = [];
  for (let key = keyOf(segments.at(-1)); key !== undefined; key = keyOf(segments.at(-1)))
    pairs.push([key, segments.pop()?.slice(key.length + 1) ?? '']);
  const [first, ...others] = pairs;
  if (first === undefined) return undefined;
  const above = `${segments.join('/')}/`.slice(root.length + 1);
  return {
    file,
    above,
    name: first[1],
    isHost: first[0] === 'host',
    qualifiers: Object.fromEntries(others),
    log,
  };
}
