/**
 * Checks the options of `dsdebug record` and `provoke`, and merges them with the YAML file of `--system`. A
 * *system* is a command and the services that it needs. A *tap* is a proxy that sees a service's messages.
 */

import { resolve, sep } from 'node:path';
import { distinct } from '#common/collections';
import { maskArguments } from '#common/safety/mask-secrets';
import { UserError } from '#common/user-error';
import { optionWords } from '#experiments/answers/command-lines';
import { MAX_RUNS, MAX_SECONDS } from '#experiments/arguments';
import { timedFaultSchema } from '#experiments/faults/actions';
import { parseFault } from '#experiments/faults/check';
import { checkSystem } from '#experiments/system/check-system';
import { readSystemFile } from '#experiments/system/read-system';
import {
  isCluster,
  MAX_PORT,
  NO_SYSTEM,
  parseTap,
  SERVICE_NAME,
  type ServiceSpec,
  type SystemSpec,
  type TapSpec,
} from '#experiments/system/spec';
import type { CommandInput } from '../define-command.ts';
import { SYSTEM_OPTIONS } from './options.ts';

/** The standard port of OTLP over HTTP. */
const USUAL_PORT = '4318';

export interface RecordSettings {
  readonly out: string;
  /** Where OTLP is received. */
  readonly otlp: { readonly host: string; readonly port: number };
  readonly system: SystemSpec;
  /** The number of runs, if the command is repeated. */
  readonly repeat: number | undefined;
}

/** @param complete adds the defaults of a command @throws UserError if an option cannot be used */
export async function readSettings(
  input: CommandInput,
  complete: (system: SystemSpec) => SystemSpec = (system) => system,
): Promise<RecordSettings> {
  // An empty address would mean all interfaces.
  for (const name of ['out', 'host', 'follow', 'system'])
    if (input.all(name).some((value) => value.trim() === ''))
      throw new UserError(`--${name} is empty; give a value or leave it out`);
  const now = new Date().toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
  const out = input.text('out') ?? `recording-${now}`;
  const system = complete(readSystem(input));
  await checkSystem(system);
  if (system.follow.some((path) => path.startsWith(resolve(out) + sep)))
    throw new UserError(
      '--follow names a file in the folder of --out. Let the program write its log elsewhere.',
    );
  const repeat = input.text('repeat');
  if (repeat !== undefined && system.command === undefined)
    throw new UserError('--repeat needs a command: dsdebug record --repeat N -- COMMAND...');
  return {
    out,
    otlp: {
      host: input.text('host') ?? '127.0.0.1',
      port: wholeNumber('--port', input.text('port') ?? (isCluster(system) ? '0' : USUAL_PORT), 0, MAX_PORT),
    },
    system,
    repeat: repeat === undefined ? undefined : wholeNumber('--repeat', repeat, 1, MAX_RUNS),
  };
}

/** The system of the file, with what the other options add or override. */
function readSystem(input: CommandInput): SystemSpec {
  const path = input.text('system');
  const file = path === undefined ? NO_SYSTEM : readSystemFile(path);
  return {
    ...file,
    ...(input.positionals.length > 0 && { command: { run: input.positionals, env: file.env } }),
    services: readServices(input, file),
    instrument: input.flag('instrument') || file.instrument,
    fresh: input.flag('fresh') || file.fresh,
    faults: [
      ...file.faults,
      ...input.all('fault').map((text) => parseFault(text, '--fault', timedFaultSchema)),
    ],
    follow: distinct(
      file.follow,
      input.all('follow').map((name) => resolve(name)),
    ),
    timeoutMs: milliseconds(input, 'timeout') ?? file.timeoutMs,
    readyTimeoutMs: milliseconds(input, 'ready-timeout') ?? file.readyTimeoutMs,
  };
}

function readServices(input: CommandInput, { services: ofFile, env }: SystemSpec): ServiceSpec[] {
  const commands = valuesByName(input, 'service', "NAME=COMMAND, such as api='python api.py'");
  const signs = valuesByName(input, 'ready', "NAME=PORT or NAME=TEXT, such as db=5432 or api='Listening on'");
  const taps = valuesByName(input, 'tap', 'NAME=PORT or NAME=PORT:TO_PORT, such as db=6379');
  const known = new Map(ofFile.map((service) => [service.name, service]));
  // A name with a tap and no command is a server that already runs, so it comes before the services to start.
  const running = [...taps.keys()].filter((name) => !known.has(name) && !commands.has(name));
  for (const { name, replica } of ofFile)
    if (replica && [name, replica.group].some((one) => taps.has(one) || commands.has(one) || signs.has(one)))
      throw new UserError(
        `service ${replica.group} has "ports", so options cannot change it. Edit the system file.`,
      );
  const names = distinct(running, [...known.keys()], [...commands.keys()]);
  for (const name of signs.keys())
    if (!names.includes(name))
      throw new UserError(`--ready names ${name}, but there is no --service ${name}=COMMAND`);
  return names.map((name) => {
    const [declared, sign, tap] = [known.get(name), signs.get(name), taps.get(name)];
    const isPort = sign !== undefined && /^\d+$/.test(sign);
    return {
      env,
      ...declared,
      name,
      command: commands.get(name) ?? declared?.command,
      folder: commands.has(name) ? undefined : declared?.folder,
      ready: isPort
        ? wholeNumber(`the port of --ready ${name}`, sign, 1, MAX_PORT)
        : (sign ?? declared?.ready),
      tap: tap === undefined ? declared?.tap : readTap(name, tap),
    };
  });
}

function readTap(name: string, text: string): TapSpec {
  const tap = parseTap(text);
  if (!tap?.port)
    throw new UserError(
      `--tap ${name} must be PORT or PORT:TO_PORT, from 1 to ${MAX_PORT}, but got "${text}"`,
    );
  return tap;
}

export function milliseconds(input: CommandInput, option: string): number | undefined {
  const text = input.text(option);
  if (text === undefined) return undefined;
  if (!(Number(text) > 0 && Number(text) <= MAX_SECONDS))
    throw new UserError(
      `--${option} must be a number of seconds above 0 and up to ${MAX_SECONDS}, but got "${text}"`,
    );
  return 1_000 * Number(text);
}

/** The values of an option of the form `NAME=VALUE`. Names that differ only in case would share a file. */
function valuesByName(input: CommandInput, option: string, form: string): Map<string, string> {
  const values = new Map<string, string>();
  for (const given of input.all(option)) {
    const name = given.slice(0, Math.max(0, given.indexOf('=')));
    const value = given.slice(name.length + 1);
    if (!SERVICE_NAME.test(name) || value.trim() === '')
      throw new UserError(
        `--${option} must be ${form}, but got "${given}". A name has letters, digits, "_", "-" and ".".`,
      );
    if (values.keys().some((other) => other.toLowerCase() === name.toLowerCase()))
      throw new UserError(`--${option} names ${name} twice; give each service a name of its own, once`);
    values.set(name, value);
  }
  return values;
}

export function wholeNumber(what: string, text: string, min: number, max: number): number {
  if (!/^\d+$/.test(text) || Number(text) < min || Number(text) > max)
    throw new UserError(`${what} must be a whole number from ${min} to ${max}, but got "${text}"`);
  return Number(text);
}

/**
 * The arguments with which `dsdebug record` runs this system again. The default OTLP port becomes 0, meaning any
 * free port, since it may be in use.
 */
export function systemWords(input: CommandInput): { options: string[]; operands: string[] } {
  const options = Object.entries(SYSTEM_OPTIONS).flatMap(([name, { type }]) => {
    if (name === 'out') return [];
    if (name === 'port') {
      const port = input.text(name) ?? USUAL_PORT;
      return ['--port', port === USUAL_PORT ? '0' : port];
    }
    if (type === 'boolean') return input.flag(name) ? `--${name}` : [];
    return input.all(name).flatMap((value) => optionWords(name, value));
  });
  return {
    options,
    operands: input.positionals.length > 0 ? ['--', ...maskArguments(input.positionals)] : [],
  };
}
