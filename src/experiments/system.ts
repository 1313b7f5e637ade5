/** A system under test: its services, its command and its faults, as a system file gives them. */

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { keysOf, parseSettings } from '#catalog/patterns/parse-settings';
import { errorReason } from '#common/errors';
import { ACTIONS, type Action, type Fault, faultSchema } from '#common/fault';
import { UserError } from '#common/user-error';
import { MAX_SECONDS } from './arguments.ts';
import { checkFault } from './faults/check.ts';
import { checkShellLine } from './machine/shell.ts';
import { WIRE_LOG } from './taps/wire-log.ts';

export const MAX_PORT = 65_535;
/** The name of a service is also that of a file, and a value in a list of attributes. */
export const SERVICE_NAME = /^\w[\w.-]{0,63}$/;

export interface TapSpec {
  readonly port: number;
  /** The port of a server that listens by itself. Without it, the service gets a free one in `$PORT`. */
  readonly toPort: number | undefined;
}

export interface ServiceSpec {
  readonly name: string;
  /** A line for the shell. Undefined for a server that is only tapped. */
  readonly command: string | undefined;
  /** Where the command runs, if not in the working directory. */
  readonly folder: string | undefined;
  /** A port on this machine that accepts connections once it is ready, or a text that it then prints. */
  readonly ready: number | string | undefined;
  readonly tap: TapSpec | undefined;
}

export interface System {
  /** In the order in which they start. */
  readonly services: readonly ServiceSpec[];
  /** A program with its arguments, or a line for the shell. Empty if there is none. */
  readonly command: readonly string[] | string;
  readonly folder: string | undefined;
  /** Whether the services are restarted for each run. */
  readonly fresh: boolean;
  readonly faults: readonly Fault[];
  /** Absolute paths of log files. */
  readonly follow: readonly string[];
  readonly timeoutMs: number | undefined;
  readonly readyTimeoutMs: number;
  /** What a search may try. */
  readonly actions: readonly Action[] | undefined;
}

export const NO_SYSTEM: System = {
  services: [],
  command: [],
  folder: undefined,
  fresh: false,
  faults: [],
  follow: [],
  timeoutMs: undefined,
  readyTimeoutMs: 60_000,
  actions: undefined,
};

/** Undefined unless the text is `PORT` or `PORT:TO_PORT`. */
export function parseTap(text: string): TapSpec | undefined {
  const [, port, toPort] = /^(\d{1,5})(?::(\d{1,5}))?$/.exec(text)?.map((part) => part && Number(part)) ?? [];
  const isPort = (value: unknown): value is number =>
    typeof value === 'number' && value >= 1 && value <= MAX_PORT;
  return isPort(port) && (toPort === undefined || isPort(toPort)) ? { port, toPort } : undefined;
}

const line = z.string().trim().min(1, 'is empty');
const seconds = z.number().positive().max(MAX_SECONDS);
const either = <A extends z.ZodType, B extends z.ZodType>(a: A, b: B, expected: string): z.ZodUnion<[A, B]> =>
  z.union([a, b], { error: `expected ${expected}` });
const TAP_FORM = 'a port, or "PORT:TO_PORT"';

const serviceSchema = z.strictObject({
  run: line.optional(),
  ready: either(z.int().min(1).max(MAX_PORT), line, 'a port, or a text that the service prints').optional(),
  tap: either(z.number(), z.string(), TAP_FORM)
    .transform((value) => parseTap(String(value)))
    .refine((tap) => tap !== undefined, `expected ${TAP_FORM}`)
    .optional(),
});

const systemSchema = z.strictObject({
  services: z
    .record(z.string().regex(SERVICE_NAME, 'must have only letters, digits, "_", "-" and "."'), serviceSchema)
    .optional(),
  command: either(line, z.array(z.string()).min(1), 'a line for the shell').optional(),
  fresh: z.boolean().optional(),
  faults: z.array(faultSchema).optional(),
  follow: either(line, z.array(line), 'a file, or a list of files').optional(),
  timeout: seconds.optional(),
  ready_timeout: seconds.optional(),
  actions: z.array(z.enum(ACTIONS)).optional(),
});

/** @throws UserError if the file cannot be read, or names the line and key that are wrong */
export function readSystemFile(path: string): System {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw new UserError(`cannot read the system file ${path}: ${errorReason(error)}.`);
  }
  const keys = `A system has ${keysOf(systemSchema)}; a service ${keysOf(serviceSchema)}; and a fault ${keysOf(faultSchema)}.`;
  const file = parseSettings(systemSchema, path, text, keys);
  const folder = dirname(resolve(path));
  return {
    services: Object.entries(file.services ?? {}).map(([name, { run, ready, tap }]) => ({
      name,
      command: run,
      folder,
      ready: typeof ready === 'string' && /^\d{1,5}$/.test(ready) ? Number(ready) : ready,
      tap,
    })),
    command: file.command ?? [],
    folder,
    fresh: file.fresh ?? false,
    faults: file.faults ?? [],
    follow: [file.follow ?? []].flat().map((name) => resolve(folder, name)),
    timeoutMs: file.timeout && 1_000 * file.timeout,
    readyTimeoutMs: file.ready_timeout ? 1_000 * file.ready_timeout : NO_SYSTEM.readyTimeoutMs,
    actions: file.actions,
  };
}

/** @throws UserError if the parts of a system do not fit together */
export async function checkSystem(system: System): Promise<void> {
  const { services, faults } = system;
  if (typeof system.command === 'string') checkShellLine('"command"', system.command, system.folder);
  const names = new Set(services.some(({ tap }) => tap) ? [WIRE_LOG] : []);
  const tapPorts = services.flatMap(({ tap }) => tap?.port ?? []);
  for (const { name, command, folder, ready, tap } of services) {
    const refuse = (problem: string): UserError => new UserError(`service ${name}: ${problem}`);
    // Names that differ only in case would share a file.
    if (names.has(name.toLowerCase())) throw refuse('another log has that name. Choose another.');
    names.add(name.toLowerCase());
    if (command !== undefined) checkShellLine(`service ${name}`, command, folder);
    if (command === undefined && tap?.toPort === undefined)
      throw refuse('"run" is missing. Give it a command, or tap a running server with "PORT:TO_PORT".');
    if (command === undefined && typeof ready === 'string')
      throw refuse('"ready" names a text, but nothing is run.');
    if (tap && tapPorts.indexOf(tap.port) !== tapPorts.lastIndexOf(tap.port))
      throw refuse(`another "tap" has the port ${tap.port} too.`);
    if (tap?.toPort !== undefined && tapPorts.includes(tap.toPort))
      throw refuse(`its "tap" leads to port ${tap.toPort}, which is a tap itself.`);
  }
  for (const fault of faults) await checkFault(fault, services);
}
