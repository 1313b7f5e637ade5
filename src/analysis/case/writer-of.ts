import type { LogEvent, LogFile } from '../../logs/event.ts';
import { serverCalled } from '../../nodes/known-servers.ts';
import type { Node, NodeDirectory } from '../../nodes/node-directory.ts';
import { carvedKey } from '../../scan/speaker-table.ts';
import { sourceOf } from '../reading/source-of.ts';

/** The node that wrote a record of a file. */
export function writerOf(directory: NodeDirectory, file: LogFile, event: LogEvent): Node | undefined {
  const source = sourceOf(file, event);
  const named = `${source}\0${event.node}`;
  const key = directory.ofSpeaker(named) ? named : source;
  const node = directory.ofSpeaker(key);
  const server = node?.housed && event.program !== undefined ? serverCalled(event.program) : undefined;
  return (server && directory.ofSpeaker(carvedKey(key, server.name))) ?? node;
}
