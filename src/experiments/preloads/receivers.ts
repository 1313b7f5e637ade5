/**
 * Names the process at the other end of a link, which is a connection that a process with a preload has opened. A
 * preload is the module that dsdebug loads into each Node.js and Python process to report and delay its operations.
 */

import { BlockList, isIP, isIPv6 } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { basename } from 'node:path';
import { asName } from './calls.ts';
import type { Address, ReportOf } from './protocol.ts';

type Opening = Pick<ReportOf<'connect'>, 'address' | 'localPort'>;

export interface ReceiverHost {
  /** Whether a tap or the receiver of telemetry has this port. */
  isOurs(port: number): boolean;
  /** Finds the name of the process that listens on a port, if possible. */
  nameListener?(port: number): Promise<string | undefined>;
}

export class Receivers {
  /** The local ports of the links that were reported. */
  readonly seenPorts = new Set<number>();
  /** The ports and paths at which a process has listened, or to which one has connected. */
  readonly addresses = new Set<string>();
  readonly #host: ReceiverHost;
  readonly #names = new Map<string, string>();
  /** The connections on which a proxy leads to another machine. */
  readonly #tunnels = new Set<string>();
  readonly #thisMachine = new BlockList();

  constructor(host: ReceiverHost) {
    this.#host = host;
    this.#thisMachine.addSubnet('127.0.0.0', 8);
    const addresses = Object.values(networkInterfaces()).flatMap(
      (list) => list?.map(({ address }) => address) ?? [],
    );
    for (const address of ['::1', '::', '0.0.0.0', ...addresses])
      this.#thisMachine.addAddress(address, familyOf(address));
  }

  add(address: Address, name: string): void {
    this.#names.set(keyOf(address), name);
    this.addresses.add(keyOf(address));
  }

  /** A name is never looked up, so only `localhost` and the machine's own name count. */
  isThisMachine(host: string): boolean {
    if (isIP(host)) return this.#thisMachine.check(host, familyOf(host));
    const name = host.toLowerCase().replace(/\.$/, '');
    return `.${name}`.endsWith('.localhost') || name === hostname().toLowerCase();
  }

  /**
   * Notes a connection that a proxy leads to another machine. TLS reports that connection again as a new link, which
   * must not be read either.
   */
  addTunnel(report: ReportOf<'connect'>, pid: number): void {
    this.#tunnels.add(connectionOf(report, pid));
  }

  /** Looks for the process that listens at the other end. Undefined if there is nothing to wait for. */
  learnName({ address, localPort }: ReportOf<'connect'>): Promise<void> | undefined {
    if (localPort !== undefined) this.seenPorts.add(localPort);
    this.addresses.add(keyOf(address));
    if ('path' in address || this.#names.has(keyOf(address))) return undefined;
    const { host, port } = address;
    if (!this.isThisMachine(host) || this.#host.isOurs(port)) return undefined;
    return this.#host.nameListener?.(port).then((name) => this.add(address, name ?? `localhost:${port}`));
  }

  /**
   * Names a link's receiver. Returns undefined for a link to a tap or the telemetry receiver, or inside a tunnel.
   * @param pid the process that opened the link
   */
  find(report: Opening, pid: number): { name: string; isRemote: boolean } | undefined {
    const { address } = report;
    if (this.#tunnels.has(connectionOf(report, pid))) return undefined;
    const known = this.#names.get(keyOf(address));
    if ('path' in address) return { name: known ?? asName(basename(address.path)), isRemote: false };
    const { host, port } = address;
    if (!this.isThisMachine(host)) return { name: `${host.split('%', 1)[0]}:${port}`, isRemote: true };
    return this.#host.isOurs(port) ? undefined : { name: known ?? `localhost:${port}`, isRemote: false };
  }
}

function keyOf(address: Address): string {
  return 'path' in address ? address.path : String(address.port);
}

/** A Unix socket has no local port, so all connections of one process to a path count as one. */
function connectionOf({ address, localPort }: Opening, pid: number): string {
  return `${keyOf(address)} ${localPort ?? `of ${pid}`}`;
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIPv6(address) ? 'ipv6' : 'ipv4';
}
