/** Checks the options of `dsdebug record`. */

import { resolve, sep } from 'node:path';
import { distinct } from '../../../common/collections.ts';
import { UserError } from '../../../common/user-error.ts';
import type { RecordingSettings } from '../../../experiments/recording/recorder.ts';
import type { ServiceSpec } from '../../../experiments/recording/service.ts';
import type { CommandInput } from '../define-command.ts';

const MAX_PORT = 65_535;
const MAX_RUNS = 10_000;
const MAX_READY_SECONDS = 86_400;
/** The name of a service is also that of a file, and a value in a list of attributes. */
const NAMED = /^(\w[\w.-]{0,63})=/;

/** @throws UserError if an option cannot be used */
export function readSettings(input: CommandInput): RecordingSettings {
  // An empty address would mean all interfaces.
  for (const name of ['out', 'host', 'follow'])
    if (input.all(name).some((value) => value.trim() === ''))
      throw new UserError(`--${name} is empty; give a value or leave it out`);
  const now = new Date().toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
  const out = input.text('out') ?? `recording-${now}`;
  const follow = distinct(input.all('follow').map((path) => resolve(path)));
  if (follow.some((path) => path.startsWith(resolve(out) + sep)))
    throw new UserError(
      '--follow names a file in the folder of --out. Let the program write its log elsewhere.',
    );
  const repeat = input.text('repeat');
  if (repeat !== undefined && input.positionals.length === 0)
    throw new UserError('--repeat needs a command: dsdebug record --repeat N -- COMMAND...');
  return {
    out,
    host: input.text('host') ?? '127.0.0.1',
    port: wholeNumber('--port', input.text('port') ?? '4318', 0, MAX_PORT),
    command: input.positionals,
    services: readServices(input),
    readyTimeoutMs:
      1_000 * wholeNumber('--ready-timeout', input.text('ready-timeout') ?? '60', 1, MAX_READY_SECONDS),
    follow,
    repeat: repeat === undefined ? undefined : wholeNumber('--repeat', repeat, 1, MAX_RUNS),
  };
}

function readServices(input: CommandInput): ServiceSpec[] {
  const commands = valuesByName(input, 'service', "NAME=COMMAND, such as api='python api.py'");
  const signs = valuesByName(input, 'ready', "NAME=PORT or NAME=TEXT, such as db=5432 or api='Listening on'");
  for (const name of signs.keys())
    if (!commands.has(name))
      throw new UserError(`--ready names ${name}, but there is no --service ${name}=COMMAND`);
  return Array.from(commands, ([name, command]) => {
    const sign = signs.get(name);
    const isPort = sign !== undefined && /^\d+$/.test(sign);
    return {
      name,
      command,
      ready: isPort ? wholeNumber(`the port of --ready ${name}`, sign, 1, MAX_PORT) : sign,
    };
  });
}

/** The values of an option of the form `NAME=VALUE`. Names that differ only in case would share a file. */
function valuesByName(input: CommandInput, option: string, form: string): Map<string, string> {
  const values = new Map<string, string>();
  for (const given of input.all(option)) {
    const [start = '', name] = NAMED.exec(given) ?? [];
    if (name === undefined || given.slice(start.length).trim() === '')
      throw new UserError(
        `--${option} must be ${form}, but got "${given}". A name has letters, digits, "_", "-" and ".".`,
      );
    if ([...values.keys()].some((other) => other.toLowerCase() === name.toLowerCase()))
      throw new UserError(`--${option} names ${name} twice; give each service a name of its own, once`);
    values.set(name, given.slice(start.length));
  }
  return values;
}

function wholeNumber(what: string, text: string, min: number, max: number): number {
  if (!/^\d+$/.test(text) || Number(text) < min || Number(text) > max)
    throw new UserError(`${what} must be a whole number from ${min} to ${max}, but got "${text}"`);
  return Number(text);
}
