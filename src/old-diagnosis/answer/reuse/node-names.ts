/** The names of nodes for queries. With or without an analysis, they come from the same identification. */

import { loadCatalog } from '../../../catalog/patterns/load-catalog.ts';
import type { RunContext } from '../../../common/run-context.ts';
import type { LogFile } from '../../../logs/event.ts';
import { streamName } from '../../../logs/formats/envelopes/origin.ts';
import type { Instance } from '../../../logs/formats/json/instance.ts';
import type { LogSource } from '../../../logs/query/log-source.ts';
import { displayNames } from '../../../system/display-names.ts';
import { instanceNamer, mapNodes } from '../../../system/instances.ts';
import { hasOwnLog } from '../../../system/node.ts';
import type { FrozenDirectory } from '../../../system/node-directory.ts';
import { loadSystem, queriedFiles } from '../../../system/objects/load-system.ts';
import { sampleFiles } from '../../read/sample-files.ts';
import { identifyNodes, writerOf } from '../../records/nodes/node-identity.ts';
import { scanFiles } from '../../records/pass/scan-files.ts';
import { standardVocabulary } from '../../records/pass/shape-catalog.ts';
import type { StoredAnalysis } from '../analysis-store.ts';
import { nodesNamed } from '../select-nodes.ts';

export type NodeNames = Required<Pick<StoredAnalysis, 'resolveNode' | 'nodesNamed' | 'map'>>;

/** The names in a directory. An event about a pod belongs to the node that has the pod's log. */
export function namesIn(
  directory: FrozenDirectory,
  otherwise: LogSource['nodeOf'] = (_, { node }) => node,
): NodeNames {
  return {
    map: directory.map,
    nodesNamed: (name) => nodesNamed(name, directory),
    resolveNode(file, event) {
      const isEvent = file.state !== undefined && event.format === 'kubernetes-event';
      const writer = isEvent ? undefined : writerOf(directory, file, event);
      if (writer !== undefined || file.state === undefined) return writer?.name ?? otherwise(file, event);
      const { node, envelope } = event;
      const name = node && (directory.map.get(`${node}.${envelope?.namespace}`)?.name ?? node);
      const known = name ? directory.resolve(name) : undefined;
      return known && hasOwnLog(known) ? known.name : name;
    },
  };
}

/** Identifies the nodes of files that no analysis has read, from a sample if they are large. */
export async function nameNodes(
  all: readonly LogFile[],
  context: RunContext,
): Promise<NodeNames & { files: LogFile[] }> {
  const system = await loadSystem(all, context);
  const { logs, map } = system;
  const samples = await sampleFiles(logs, context);
  const request = { paths: [], max_findings: 1 };
  const quiet = { ...context, onProgress: () => undefined, minIndexedBytes: Infinity, maxRows: 0 };
  const { scan, files: read } = await scanFiles(samples, request, quiet, standardVocabulary());
  const streams = [...scan.streams.values()];
  const emptyFiles = logs.flatMap(({ name, bytes }) => (bytes === 0 ? name : []));
  const directory = identifyNodes({ scan, catalog: loadCatalog(), emptyFiles, map }, streams).freeze();
  mapNodes(directory.nodes.filter(hasOwnLog), map);
  // The lines at which concatenated logs start are known only for a file that was read whole.
  const joins = new Map(read.map(({ name, joins }) => [name, joins]));
  const files = logs.map((file, i) => {
    const own = file === samples[i] ? joins.get(file.name) : undefined;
    return own ? { ...file, joins: own } : file;
  });
  const instances = streams.map(({ rawNode, resources }) => ({ node: rawNode, resource: resources[0] }));
  return { ...namesIn(directory, nodeByFile(logs, instances)), files: queriedFiles(files, system) };
}

/**
 * Returns a function that names a record's node: by its instance, else its stream, else its file. It serves
 * records that no scan has seen.
 */
export function nodeByFile(
  files: readonly LogFile[],
  instances: readonly Instance[] = [],
): LogSource['nodeOf'] {
  const names = displayNames(
    files.map((file) => ({ key: file.name, source: file.name, rawNode: undefined, records: 1 })),
  );
  const nameOf = instanceNamer(instances);
  return (file, event) => nameOf(event) ?? streamName(event) ?? names.get(file.name);
}
