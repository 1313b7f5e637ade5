import { byUsualPort } from './companions.ts';
import type { Node } from './node.ts';

/** From here on ports are those from which one calls (Linux). */
const EPHEMERAL = 32_768;

/**
 * Which of the programs of one machine is meant: the one that serves the port, or its proxy where an outsider names a port
 * that none is known to serve; else the one that the stream (`near`) calls, or its fellow; else the first.
 */
export function chooseProgram(
  nodes: readonly Node[],
  port: number | undefined,
  near: Node | undefined,
): Node | undefined {
  const byPort = port === undefined ? undefined : nodes.find((node) => node.ports.has(port));
  const isUntold = port !== undefined && nodes.some(({ ports }) => ports.size === 0);
  const likely = isUntold ? byUsualPort(nodes, port) : nodes;
  const isCalled = ({ server }: Node): boolean => server !== undefined && server === near?.calls;
  const isFellow = ({ cluster: family, server }: Node): boolean =>
    family === near?.cluster && server?.role !== 'proxy';
  // A proxy takes whatever ports it is told.
  const isOfProxy = ({ server }: Node): boolean =>
    server?.role === 'proxy' && isUntold && near?.colocated === undefined && port < EPHEMERAL;
  return byPort ?? nodes.find(isOfProxy) ?? likely.find(isCalled) ?? likely.find(isFellow) ?? likely[0];
}

/** `:2379`, `/10.0.0.1:2888`, `', port=2379`: what follows the name of a host. */
const PORT = /^(?:(?:\/[\d.]{7,15})?:|['"]?(?: \([\d.]{7,15}\))?,? port[= ])(\d{2,5})(?!\d)/;

/** The server that is meant where a line calls its machine by name; `after`: what follows the name there. */
export function serverMeant(named: Node, after: string, near: Node | undefined): Node {
  if (named.colocated === undefined) return named;
  const port = PORT.exec(after)?.[1];
  return chooseProgram(named.colocated.servers, port === undefined ? undefined : Number(port), near) ?? named;
}
