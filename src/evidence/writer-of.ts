import type { LogEvent, LogFile } from '../logs/event.ts';
import { carvedKey } from '../scan/stream-table.ts';
import { serverCalled } from '../topology/known-servers.ts';
import type { Node } from '../topology/node.ts';
import type { NodeDirectory } from '../topology/node-directory.ts';
import { sourceOf } from './source-of.ts';

/** The node that wrote a record of a file. */
export function writerOf(directory: NodeDirectory, file: LogFile, event: LogEvent): Node | undefined {
  const source = sourceOf(file, event);
  const named = `${source}\0${event.node}`;
  const key = directory.ofStream(named) ? named : source;
  const node = directory.ofStream(key);
  const server = node?.colocated && event.program !== undefined ? serverCalled(event.program) : undefined;
  return (server && directory.ofStream(carvedKey(key, server.name))) ?? node;
}
