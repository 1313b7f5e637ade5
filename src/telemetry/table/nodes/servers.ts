/**
 * Makes each server on a machine with several servers its own node, the unit that the analyses treat as one process. If
 * they were one node, the logs of a running server would hide the silence of a paused one.
 *
 * A source (`StreamSource`) is the records of one file that name the same writer.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { parseRegexEntry } from '#catalog/patterns/regex-entry';
import { memoize } from '#common/collections';
import type { Nodes, StreamSource } from './sources.ts';

/**
 * Splits a node into `etcd@db1` and `postgres@db1` if its program tags or file names are those of several servers in
 * the catalog. The records of the kernel and of other programs stay with `db1`.
 * @returns the machine of each new node
 */
export function splitServers(nodes: Nodes): Map<string, string> {
  const machines = new Map<string, string>();
  const serverOf = memoize(serverNamed);
  for (const [machine, sources] of [...nodes]) {
    const programs = Map.groupBy(sources, (source) => programOf(source, machine));
    if (programs.size < 2) continue;
    const servers = new Set([...programs.keys()].flatMap((program) => serverOf(program) ?? []));
    if (servers.size < 2) continue;
    nodes.delete(machine);
    for (const [program, programStreams] of programs) {
      const server = serverOf(program);
      const name = server === undefined ? machine : `${server}@${machine}`;
      if (server !== undefined) machines.set(name, machine);
      for (const source of programStreams) nodes.getOrInsert(name, []).push(source);
    }
  }
  return machines;
}

/** The tag of a source's records, or else the part of its path below the machine, whose own name may be a server's. */
function programOf({ stream, path }: StreamSource, machine: string): string {
  const folder = path.lastIndexOf(`${machine}/`);
  return stream.program ?? (folder < 0 ? '' : path.slice(folder).replaceAll(machine, ''));
}

/**
 * The server that a program or a path is named after. Client tools such as `redis-cli` and `postgres_exporter` are not
 * servers.
 */
function serverNamed(program: string): string | undefined {
  const { servers, client_tools: clientTools } = loadCatalog().products;
  for (const part of program.toLowerCase().split('/').reverse()) {
    const startsIt = (prefix: string): boolean => part.startsWith(prefix);
    const server = servers.find(({ prefixes, except }) => prefixes.some(startsIt) && !except.some(startsIt));
    if (server !== undefined)
      return clientTools.some((term) => hasTerm(part, term)) ? undefined : server.name;
  }
  return undefined;
}

function hasTerm(text: string, term: string): boolean {
  const regex = parseRegexEntry(term);
  return regex ? new RegExp(regex.source, regex.flags).test(text) : text.includes(term);
}
