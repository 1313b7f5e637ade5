/** A system under test, as its user describes it: its services, its commands and its faults. */

import type { Action } from '#common/fault';
import type { Fault } from '../faults/actions.ts';

export const MAX_PORT = 65_535;
/** A service's name is restricted, because it is also a file name and a value in a list of attributes. */
export const SERVICE_NAME = /^\w[\w.-]{0,63}$/;
export const STOP_TIMEOUT_MS = 10_000;
const TAP_OFFSET = 10_000;

export interface TapSpec {
  /** The port on which the tap listens, or 0 for any free port. */
  readonly port: number;
  /** The port of a server that chooses its own port. If this is undefined, the service gets a free port in `$PORT`. */
  readonly toPort: number | undefined;
}

/** Where a command runs, if not in the working directory, and the variables that it gets in addition. */
interface Setting {
  readonly folder?: string | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export interface ServiceSpec extends Setting {
  readonly name: string;
  /** A line for the shell. Undefined for a server that is only tapped. */
  readonly command: string | undefined;
  /**
   * The sign that the service is ready: a local port that accepts connections, or a text or `/regex/` that it prints.
   */
  readonly ready: number | string | undefined;
  readonly tap: TapSpec | undefined;
  /** Set if the service has `ports`. `group` is the service's name in the system file, and `index` counts from 1. */
  readonly replica?:
    | { readonly group: string; readonly index: number; readonly ports: readonly string[] }
    | undefined;
  /** How long the service may take to shut down before it is killed. */
  readonly stopTimeoutMs?: number | undefined;
}

export interface CommandSpec extends Setting {
  /** A program with its arguments, or a line for the shell. */
  readonly run: readonly string[] | string;
}

/** The commands around the test: once before the services first start, before each run, and after it. */
export const STEPS = ['setup', 'reset', 'check'] as const;

export interface SystemSpec extends Partial<Record<(typeof STEPS)[number], CommandSpec | undefined>> {
  /** The services, in the order in which they start. */
  readonly services: readonly ServiceSpec[];
  readonly command: CommandSpec | undefined;
  /** The folder of the system file. */
  readonly home?: string | undefined;
  /** The variables of the system file. A command or a service from the command line gets them too. */
  readonly env?: Setting['env'];
  /** Whether the services are restarted for each run. */
  readonly fresh: boolean;
  /**
   * Whether Node.js and Python programs get the preloads, and Go tests the gates. Undefined if the user has not said.
   */
  readonly instrument: boolean | undefined;
  readonly faults: readonly Fault[];
  /** Absolute paths of log files. */
  readonly follow: readonly string[];
  readonly timeoutMs: number | undefined;
  readonly readyTimeoutMs: number;
  /** What a search may try. */
  readonly actions: readonly Action[] | undefined;
}

export const NO_SYSTEM: SystemSpec = {
  services: [],
  command: undefined,
  fresh: false,
  instrument: undefined,
  faults: [],
  follow: [],
  timeoutMs: undefined,
  readyTimeoutMs: 60_000,
  actions: undefined,
};

/** Undefined unless the text is `PORT` or `PORT:TO_PORT`. */
export function parseTap(text: string): TapSpec | undefined {
  const [, from, to] = /^(\d{1,5})(?::(\d{1,5}))?$/.exec(text) ?? [];
  const [port, toPort] = [Number(from), to === undefined ? undefined : Number(to)];
  return port <= MAX_PORT && toPort !== 0 && (toPort ?? 0) <= MAX_PORT ? { port, toPort } : undefined;
}

/** The names of the services that the system starts, and that a fault can therefore hit. */
export function startedServices({ services }: SystemSpec): Set<string> {
  return new Set(services.flatMap(({ name, command }) => (command === undefined ? [] : name)));
}

export function hasTaps({ services }: Pick<SystemSpec, 'services'>): boolean {
  return services.some(({ tap, replica }) => tap ?? replica);
}

export function isCluster({ services }: SystemSpec): boolean {
  return services.some(({ replica }) => replica);
}

export function groupsOf({ services }: Pick<SystemSpec, 'services'>): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const { name, replica } of services) if (replica) groups.getOrInsert(replica.group, []).push(name);
  return groups;
}

/** A port to suggest for the tap of a server. */
export function tapPortFor(port: number): number {
  return port + (port + TAP_OFFSET > MAX_PORT ? -TAP_OFFSET : TAP_OFFSET);
}
