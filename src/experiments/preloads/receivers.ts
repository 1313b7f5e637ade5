/** Names the process at the other end of a link. */

import { BlockList, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { basename } from 'node:path';
import { asName } from './calls.ts';
import type { Address, ReportOf } from './protocol.ts';

export interface ReceiverHost {
  /** Whether a tap or the receiver of telemetry has this port. */
  isOurs(port: number): boolean;
  /** The name of the process that listens there, if it can be found. */
  nameListener(port: number): Promise<string | undefined>;
}

export class Receivers {
  /** The local ports of the links that were reported. */
  readonly seenPorts = new Set<number>();
  readonly #host: ReceiverHost;
  readonly #names = new Map<string, string>();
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
  }

  /** Undefined for a link that is recorded in another way. */
  async find({
    address,
    localPort,
  }: ReportOf<'connect'>): Promise<{ name: string; isRemote: boolean } | undefined> {
    if (localPort !== undefined) this.seenPorts.add(localPort);
    const known = this.#names.get(keyOf(address));
    if ('path' in address) return { name: known ?? asName(basename(address.path)), isRemote: false };
    const { host, port } = address;
    if (!this.#thisMachine.check(host, familyOf(host)))
      return { name: `${host.split('%', 1)[0]}:${port}`, isRemote: true };
    if (this.#host.isOurs(port)) return undefined;
    const name = known ?? (await this.#host.nameListener(port)) ?? `localhost:${port}`;
    this.add(address, name);
    return { name, isRemote: false };
  }
}

function keyOf(address: Address): string {
  return 'path' in address ? address.path : String(address.port);
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIPv6(address) ? 'ipv6' : 'ipv4';
}
