/** Reads the sources that the user configured. No message repeats an address, which may hold a password. */

import { createHash } from 'node:crypto';
import { unescape as percentDecode } from 'node:querystring';
import { nearestName } from '../../common/nearest-name.ts';
import { UserError } from '../../common/user-error.ts';
import { KINDS } from './kinds/index.ts';
import type { Environment, SourceConfig, SourceKind } from './source.ts';

const DEFINITION = /^(\w[\w.-]{0,39})=([a-z]{1,20})(?::([^#]*))?(?:#(.*))?$/s;
const ALIASES: ReadonlyMap<string, string> = new Map([
  ['elasticsearch', 'opensearch'],
  ['k8s', 'kubernetes'],
]);

export const HOW_TO_CONFIGURE =
  'Sources are named when the server or command starts, with --source NAME=KIND:URL or in DSDEBUG_SOURCES, for example prod=loki:http://localhost:3100.';

/**
 * The sources of `DSDEBUG_SOURCES` (separated by white space) and of the command line, which wins for the same name.
 * @throws UserError if a definition is malformed, or one place defines a name twice
 */
export function parseSources(definitions: readonly string[], env: Environment): SourceConfig[] {
  // A host may leave the placeholder of an empty setting as it is.
  const variable = (env.DSDEBUG_SOURCES ?? '').replace(/^\$\{user_config\.\w+\}$/, '');
  const inVariable = variable.split(/\s+|[,;](?=\w[\w.-]{0,39}=[a-z]{1,20}:)/);
  const all = [...parseList(inVariable, 'DSDEBUG_SOURCES'), ...parseList(definitions, '--source')];
  return [...new Map(all.map((config) => [config.name, config])).values()];
}

function parseList(definitions: readonly string[], origin: string): SourceConfig[] {
  const configs = definitions
    .filter((definition) => definition !== '')
    .map((definition, index) => parseDefinition(definition, `Source ${index + 1} of ${origin}`));
  const twice = configs.find(({ name }, index) => configs.findIndex((other) => other.name === name) < index);
  if (twice) throw new UserError(`${origin} defines '${twice.name}' twice. Give each source its own name.`);
  return configs;
}

function parseDefinition(definition: string, subject: string): SourceConfig {
  const [, name, given = '', address = '', options = ''] = DEFINITION.exec(definition) ?? [];
  const kinds = Object.keys(KINDS);
  if (name === undefined)
    throw new UserError(
      `${subject} is not of the form NAME=KIND:URL, such as prod=loki:http://localhost:3100. Kinds: ${kinds.join(', ')}.`,
    );
  const kind = ALIASES.get(given) ?? given;
  if (!kinds.includes(kind)) {
    const near = nearestName(kind, kinds);
    throw new UserError(
      `${subject} has the unknown kind '${kind}'${near ? `; did you mean ${near}?` : '.'} Write NAME=KIND:URL with one of: ${kinds.join(', ')}.`,
    );
  }
  const pairs = options.split('&').flatMap((pair): [string, string][] => {
    const [key = '', ...value] = pair.split('=');
    return pair === '' ? [] : [[key, percentDecode(value.join('='))]];
  });
  return { name, kind, address, options: Object.fromEntries(pairs) };
}

/** @throws UserError if the source has an option that its kind does not know */
export async function loadKind({ name, kind: kindName, options }: SourceConfig): Promise<SourceKind> {
  const kind = await KINDS[kindName]?.();
  if (kind === undefined) throw new UserError(`Source '${name}' has the unknown kind '${kindName}'.`);
  const unknown = Object.keys(options).find((option) => !kind.options.includes(option));
  if (unknown === undefined) return kind;
  // The text is not repeated: it is part of a password if that has an unencoded "#".
  const near = nearestName(unknown, kind.options);
  throw new UserError(
    `Source '${name}' has an unknown option after its "#"${near ? `; did you mean ${near}?` : '.'} Options of ${kindName}: ${kind.options.join(', ') || 'none'}.`,
  );
}

/** Tells whether a name still stands for the same data, without storing the address. */
export function hashSource({ kind, address, options }: SourceConfig): string {
  const url = /^https?:/.test(address) && URL.canParse(address) ? new URL(address) : undefined;
  const place = url ? `${url.origin}${url.pathname}` : address;
  const sorted = Object.entries(options).sort();
  return createHash('sha256')
    .update(JSON.stringify([kind, place, sorted]))
    .digest('hex')
    .slice(0, 16);
}
