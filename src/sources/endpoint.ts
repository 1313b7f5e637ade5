/**
 * Where a source's requests go, and with which login. A login goes only to the server that it was set for. The login
 * comes from the source's options or from a product's environment variables, such as `LOKI_TOKEN`.
 */

import { readFileSync } from 'node:fs';
import { errorCode } from '#common/errors';
import { UserError } from '#common/user-error';
import type { Endpoint, Environment, SourceConfig } from './source.ts';

const HEADER_OPTION = /^(header|header_env)\.([\w-]{1,100})$/;

/** What the variables of one product say. `url` is the server that they were set for, or empty. */
export interface LoginVariables extends Endpoint {
  /** The kind of source that they belong to, if it is not the source's own. */
  kind?: string;
  tokenFile?: string | undefined;
}

/** The variables `PREFIX_URL`, `_USERNAME`, `_PASSWORD`, `_TOKEN`, `_TOKEN_FILE` and `_CA_CERT_PATH`. */
export function standardVariables(prefix: string, env: Environment): LoginVariables {
  return {
    url: env[`${prefix}_URL`] ?? '',
    user: env[`${prefix}_USERNAME`],
    password: env[`${prefix}_PASSWORD`],
    token: env[`${prefix}_TOKEN`],
    tokenFile: env[`${prefix}_TOKEN_FILE`],
    caFile: env[`${prefix}_CA_CERT_PATH`],
    credentialVariables: `${prefix}_TOKEN, or ${prefix}_USERNAME and ${prefix}_PASSWORD`,
  };
}

/**
 * Combines a source's own options with the first variables that were set for its server. Variables that name no server
 * count as such unless another source could claim them.
 * @param headers those that the kind always sends
 * @throws UserError if an option names a variable or a file that is missing
 */
export function endpointOf(
  { kind, address, options, rivals = [], endpoint }: SourceConfig,
  env: Environment,
  products: readonly [LoginVariables, ...LoginVariables[]],
  headers: Endpoint['headers'] = {},
): Endpoint {
  if (endpoint) return { ...endpoint, headers: { ...endpoint.headers, ...withValues(headers) } };
  const url = address || (products.find((product) => product.url)?.url ?? '');
  const hasLogin = ({ user, token, tokenFile }: LoginVariables): boolean =>
    Boolean(user || token || tokenFile);
  const unclaimed = products.filter((product) => !product.url && !rivals.includes(product.kind ?? kind));
  const chosen =
    products.find((product) => product.url && originOf(product.url) === originOf(url)) ??
    unclaimed.find(hasLogin) ??
    unclaimed[0];
  const [first] = products;
  const variable = (option: string): string | undefined => {
    const name = options[option];
    if (name === undefined || env[name]) return name && env[name];
    // The name is not repeated: it may be the secret itself.
    throw new UserError(`The option "${option}" must name an environment variable, and that one is not set.`);
  };
  const explicitLogin = {
    user: options.user,
    password: variable('password_env'),
    token: variable('token_env') ?? readToken(options.token_file),
  };
  const isOwn = Boolean(explicitLogin.user || explicitLogin.token);
  const extra = Object.keys(options).flatMap((option) => {
    const [, from, name] = HEADER_OPTION.exec(option) ?? [];
    return name
      ? [[name.toLowerCase(), from === 'header' ? options[option] : variable(option)] as const]
      : [];
  });
  const withheld =
    chosen === undefined && hasLogin(first)
      ? `. Those were not sent, because they ${first.url ? 'are set for another server' : 'could belong to another source'}: give this source the option token_env, token_file, or user and password_env`
      : '';
  return {
    ...chosen,
    ...(isOwn
      ? explicitLogin
      : {
          token: chosen?.token || readToken(chosen?.tokenFile),
          password: explicitLogin.password ?? chosen?.password,
        }),
    url,
    tokenScheme: options.token_scheme ?? (chosen ?? first).tokenScheme ?? 'Bearer',
    caFile: options.ca_file ?? (chosen ?? first).caFile,
    headers: { ...chosen?.headers, ...withValues(headers), ...Object.fromEntries(extra) },
    secrets: extra.flatMap(([, value]) => value ?? []),
    patienceMs: readSeconds(options.timeout),
    credentialVariables: isOwn
      ? "the source's options"
      : `${(chosen ?? first).credentialVariables}${withheld}`,
  };
}

/** The endpoint of a kind that has only the standard variables. */
export function standardEndpoint(
  config: SourceConfig,
  env: Environment,
  prefix: string,
  headers: Endpoint['headers'],
): Endpoint {
  return endpointOf(config, env, [standardVariables(prefix, env)], headers);
}

export function originOf(url: string): string {
  return URL.canParse(url) ? new URL(url).origin : '';
}

function withValues(headers: NonNullable<Endpoint['headers']>): Endpoint['headers'] {
  return Object.fromEntries(Object.entries(headers).filter(([, value]) => value !== undefined));
}

/** The file is read for each call, since such tokens are rotated. */
function readToken(path: string | undefined): string | undefined {
  try {
    return path ? readFileSync(path, 'utf8').trim() : undefined;
  } catch (error) {
    throw new UserError(`The token file ${path} cannot be read (${errorCode(error)}).`);
  }
}

function readSeconds(given: string | undefined): number | undefined {
  if (given === undefined || Number(given) > 0) return given === undefined ? undefined : 1000 * Number(given);
  throw new UserError('The option "timeout" must be a number of seconds, such as timeout=300.');
}
