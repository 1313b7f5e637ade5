/** Chooses the ports and the folders for one start of a cluster. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { RUN_FILES } from '#formats/files/recording-manifest';
import { type ReservedPort, reservePort } from '../taps/loopback.ts';
import { Scratch } from './scratch.ts';
import { Templates } from './templates.ts';
import type { Workspace } from './workspace.ts';

export interface PortPair {
  readonly service: string;
  readonly name: string;
  /** `tap` is the port at which others reach the replica, and `listen` is the port on which the replica listens. */
  readonly tap: number;
  readonly listen: number;
}

export class Layout implements Disposable {
  readonly ports: readonly PortPair[];
  readonly templates: Templates;
  readonly #scratch = new Scratch();
  readonly #reserved: readonly ReservedPort[];

  static async choose(workspace: Workspace): Promise<Layout> {
    const [ports, reserved]: [PortPair[], ReservedPort[]] = [[], []];
    for (const { name: service, replica } of workspace.spec.services)
      for (const name of replica?.ports ?? []) {
        const [tap, listen] = [await reservePort(), await reservePort()];
        reserved.push(tap, listen);
        ports.push({ service, name, tap: tap.port, listen: listen.port });
      }
    return new Layout(workspace, ports, reserved);
  }

  private constructor(workspace: Workspace, ports: readonly PortPair[], reserved: readonly ReservedPort[]) {
    const { spec, recording, shared } = workspace;
    const run = join(recording.folders.current.absolutePath, RUN_FILES);
    this.ports = ports;
    this.#reserved = reserved;
    this.templates = new Templates(spec, {
      folders: { folder: spec.home, shared: shared?.path, run },
      portsOf: (service, name) => ports.find((pair) => pair.service === service && pair.name === name),
      onUse: (name) => name === 'run' && mkdirSync(run, { recursive: true, mode: 0o700 }),
    });
  }

  /** A replica's folder is empty at the start, and keeps its data if the replica is killed. */
  folderOf(replica: string): string {
    return this.#scratch.folder(replica);
  }

  [Symbol.dispose](): void {
    for (const port of this.#reserved) port[Symbol.dispose]();
    this.#scratch[Symbol.dispose]();
  }
}
