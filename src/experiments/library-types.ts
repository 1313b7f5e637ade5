/// <reference lib="esnext.disposable" preserve="true" />
/** The types of `startSystem`. They import little, which keeps the library's .d.ts files few. */

import type { Fault } from './faults/actions.ts';

type Command = string | readonly string[];
type Variables = Readonly<Record<string, string | number | boolean>>;

/** The keys of a system file. */
export interface SystemDescription {
  services?: Readonly<Record<string, ServiceDescription>>;
  command?: Command;
  setup?: Command;
  reset?: Command;
  check?: Command;
  env?: Variables;
  cwd?: string;
  instrument?: boolean;
  fresh?: boolean;
  faults?: readonly Fault[];
  follow?: string | readonly string[];
  timeout?: number;
  ready_timeout?: number;
  actions?: readonly Fault['action'][];
}

export interface ServiceDescription {
  run?: string;
  ready?: number | string;
  /** A port, or `"PORT:TO_PORT"`. With 0 a free one is chosen, which `address` tells. */
  tap?: number | string;
  /** The names of the ports of a cluster's service. Each has a tap, and its commands can use templates. */
  ports?: readonly string[];
  replicas?: number;
  env?: Variables;
  cwd?: string;
  stop_timeout?: number;
}

export interface StartOptions {
  /** A new or empty folder for the recording. Default: a temporary one. */
  out?: string | undefined;
}

export interface InjectedFault {
  /**
   * Resolves to the message at which the fault fired, such as `ada -> board #3: PUT /tasks/lint`. Rejects after 10 s,
   * and names the most similar messages.
   */
  readonly reached: Promise<string>;
  /** Ends the fault. It resolves once the effect is over, which for `kill` is when the service is ready again. */
  release(): Promise<void>;
}

export interface RunningSystem extends AsyncDisposable {
  /** The recording. */
  readonly folder: string;
  /** The lines of `wire.log` so far. */
  readonly messages: string[];
  /** Where the tap of a service listens. In a cluster, `etcd1.peer` names a port, and `etcd1` its first. */
  address(service: string): { host: string; port: number };
  /** Matches count from now on. Without `ms` or `until`, the fault lasts until it is released. */
  inject(fault: Fault): InjectedFault;
  /** Ends everything. It rejects if a fault never fired, or the system's `check` fails. */
  stop(): Promise<void>;
}
