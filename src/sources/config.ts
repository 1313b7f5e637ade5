/**
 * Reads the sources that the user configured. No message repeats an address, which may hold a password. A definition
 * has the form `NAME=KIND:ADDRESS#option=value&...`, where the kind is a product such as `loki`.
 */

import { unescape as percentDecode } from 'node:querystring';
import { digestOf } from '#common/json';
import { nearestName } from '#common/nearest-name';
import { UserError } from '#common/user-error';
import { originOf } from './endpoint.ts';
import { KINDS } from './kinds/index.ts';
import type { Environment, SourceConfig, SourceKind } from './source.ts';

const DEFINITION = /^(\w[\w.-]{0,39})=([a-z]{1,20})(?::([^#]*))?(?:#(.*))?$/s;
/** The options of every kind that sends requests. They do not change which data a source has. */
const LOGIN_OPTIONS = [
  'token_env',
  'token_file',
  'token_scheme',
  'user',
  'password_env',
  'ca_file',
  'timeout',
];
const HEADER_OPTIONS = ['header.NAME', 'header_env.NAME'];

export const HOW_TO_CONFIGURE =
  'Sources are named when the server or command starts, with --source NAME=KIND:URL or in DSDEBUG_SOURCES, for example prod=loki:http://localhost:3100.';

/**
 * The sources of `DSDEBUG_SOURCES` (separated by white space) and of the command line, which wins for the same name.
 * A definition that is malformed, or repeats a name of its list, has a `problem`.
 */
export function parseSources(definitions: readonly string[], env: Environment): SourceConfig[] {
  // A host may leave the placeholder of an empty setting as it is.
  const variable = (env.DSDEBUG_SOURCES ?? '').replace(/^\$\{user_config\.\w+\}$/, '');
  const inVariable = variable.split(/\s+|[,;](?=\w[\w.-]{0,39}=[a-z]{1,20}:)/);
  const all = [...parseList(inVariable, 'DSDEBUG_SOURCES'), ...parseList(definitions, '--source')];
  const configs = [...new Map(all.map((config) => [config.name, config])).values()];
  return configs.map((config) => {
    // Rivals are the kinds of the sources at other servers that could claim the same login variables.
    const rivals = configs
      .filter((other) => originOf(other.address) !== originOf(config.address) && !hasOwnLogin(other))
      .map(({ kind }) => kind);
    return rivals.length > 0 ? { ...config, rivals } : config;
  });
}

function hasOwnLogin({ address, options }: SourceConfig): boolean {
  const isInUrl = URL.canParse(address) && new URL(address).username !== '';
  return isInUrl || Boolean(options.token_env ?? options.token_file ?? options.user);
}

function parseList(definitions: readonly string[], origin: string): SourceConfig[] {
  const configs = definitions
    .filter((definition) => definition !== '')
    .map((definition, index) => parseDefinition(definition, `Source ${index + 1} of ${origin}`));
  return configs.map((config) =>
    configs.some((other) => other !== config && other.name === config.name)
      ? { ...config, problem: `${origin} defines '${config.name}' twice. Give each source its own name.` }
      : config,
  );
}

function parseDefinition(definition: string, subject: string): SourceConfig {
  const [, name, kind = '', address = '', options = ''] = DEFINITION.exec(definition) ?? [];
  const kinds = Object.keys(KINDS);
  if (name === undefined || !kinds.includes(kind)) {
    const near = nearestName(kind, kinds);
    const problem =
      name === undefined
        ? `${subject} is not of the form NAME=KIND:URL, such as prod=loki:http://localhost:3100. Kinds: ${kinds.join(', ')}.`
        : `${subject} has the unknown kind '${kind}'${near ? `; did you mean ${near}?` : '.'} Write NAME=KIND:URL with one of: ${kinds.join(', ')}.`;
    return { name: name ?? subject, kind: 'unknown', address: '', options: {}, problem };
  }
  const pairs = options.split('&').flatMap((pair): [string, string][] => {
    const [key = '', ...value] = pair.split('=');
    return pair === '' ? [] : [[key, percentDecode(value.join('='))]];
  });
  return { name, kind, address, options: Object.fromEntries(pairs) };
}

/** @throws UserError if the source is malformed, or has an option that its kind does not know */
export async function loadKind(config: SourceConfig): Promise<SourceKind> {
  const { name, kind: kindName, options, problem } = config;
  if (problem !== undefined) throw new UserError(problem);
  const kind = await KINDS[kindName]?.();
  if (kind === undefined) throw new UserError(`Source '${name}' has the unknown kind '${kindName}'.`);
  const known = [...kind.options, ...(kind.program ? [] : [...LOGIN_OPTIONS, ...HEADER_OPTIONS])];
  const unknown = Object.keys(options).find(
    (option) => !known.includes(option.replace(/\.[\w-]{1,100}$/, '.NAME')),
  );
  if (unknown === undefined) return kind;
  // The text is not repeated: it is part of a password if that has an unencoded "#".
  const near = nearestName(unknown, known);
  throw new UserError(
    `Source '${name}' has an unknown option after its "#"${near ? `; did you mean ${near}?` : '.'} Options of ${kindName}: ${known.join(', ') || 'none'}.`,
  );
}

/** A hash of a source's kind, address and options. It tells whether a name still stands for the same data, without storing the address. */
export function hashSource({ kind, address, options }: SourceConfig): string {
  const url = /^https?:/.test(address) && URL.canParse(address) ? new URL(address) : undefined;
  const place = url ? `${url.origin}${url.pathname}` : address;
  const deciding = Object.entries(options).filter(([name]) => !LOGIN_OPTIONS.includes(name));
  return digestOf([kind, place, deciding.sort()]);
}
