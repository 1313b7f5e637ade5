/** Read-only queries over ClickHouse's HTTP interface, which end in all rows or in an error. */

import { z } from 'zod';
import { isObject, parseJson } from '#common/json';
import { UserError } from '#common/user-error';
import { LineSplitter } from '#formats/files/line-splitter';
import { endpointOf } from '../../endpoint.ts';
import { HttpClient, type HttpRequest, ServerSilent } from '../../http.ts';
import { SliceSize } from '../../slices.ts';
import type { Environment, SourceConfig, SourceContext } from '../../source.ts';

const MAX_ROW_BYTES = 64 * 2 ** 20;
const MAX_EXCEPTION_CHARS = 4096;

/** Settings that let a query succeed with a part of its rows, and the values that prevent it. */
const STRICT_SETTINGS: ReadonlyMap<string, string> = new Map([
  ['skip_unavailable_shards', '0'],
  ['limit', '0'],
  ['offset', '0'],
  ...'read result timeout group_by sort set distinct transfer join'
    .split(' ')
    .map((stage): [string, string] => [`${stage}_overflow_mode`, 'throw']),
  ['read_overflow_mode_leaf', 'throw'],
  ['timeout_overflow_mode_leaf', 'throw'],
]);

/** Settings that save work, sent if the server knows them and the user may set them. */
const HELPFUL_SETTINGS: ReadonlyMap<string, string> = new Map([
  ['enable_http_compression', '1'],
  ['http_zlib_compression_level', '1'],
  ['cancel_http_readonly_queries_on_client_close', '1'],
]);

/** Too many rows or bytes read or returned, too slow, or out of memory. */
const SERVER_LIMIT = /Code: (?:15[89]|160|241|307|396)\b/;
/** `inParts` divides a window into at most this many parts. */
const MAX_PARTS = 1024;

type Pace = Pick<HttpRequest, 'isSlow' | 'mayShrink'>;

const Setting = z.object({ name: z.string(), value: z.string() });

/** A number in a row, which servers send with or without quotes. */
export const number = z.coerce.number();

/** Whether a query exceeded a limit of the server, before or after its first rows. */
export function isServerLimit(error: unknown): boolean {
  if (error instanceof ServerSilent) return !error.isFinal;
  return error instanceof UserError && SERVER_LIMIT.test(error.message);
}

/** Text as an SQL string. Old servers have no query parameters. */
export function literal(text: string): string {
  return `'${escapeText(text)}'`;
}

/** A name as one SQL identifier. */
export function identifier(name: string): string {
  return `\`${escapeText(name)}\``;
}

/** SQL for a hash of 48 bits, which JavaScript does not round. */
export function hashOf(...values: string[]): string {
  return `bitShiftRight(cityHash64(${values.join(', ')}), 16)`;
}

function escapeText(text: string): string {
  return text.replace(/[\\'`]|[^ -\uffff]/g, (char) =>
    char === '\\' ? '\\\\' : `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
}

/** Queries have no `FORMAT` clause. Select 64-bit integers with `toString`: servers differ in how they send them. */
export class ClickHouseClient {
  /** The configured database, if any. */
  readonly database: string | undefined;
  readonly signal: AbortSignal;
  readonly #http: HttpClient;
  #settings: Promise<Record<string, string>> | undefined;

  constructor(config: SourceConfig, context: SourceContext) {
    const { options } = config;
    const { env } = context;
    this.signal = context.signal;
    this.database = options.database || env.CLICKHOUSE_DATABASE || undefined;
    context.identify(`database ${this.database}`);
    const variables = {
      url: addressFrom(env),
      user: env.CLICKHOUSE_USER || (env.CLICKHOUSE_PASSWORD && 'default'),
      password: env.CLICKHOUSE_PASSWORD,
      caFile: env.CLICKHOUSE_CA_CERT,
      credentialVariables: 'CLICKHOUSE_USER and CLICKHOUSE_PASSWORD',
    };
    this.#http = new HttpClient(endpointOf(config, env, [variables]), context);
  }

  /** The rows of a query in batches, as they arrive. @throws UserError, possibly after some batches */
  async *stream<Row>(sql: string, row: z.ZodType<Row>, pace: Pace = {}): AsyncGenerator<Row[]> {
    this.#settings ??= this.#chooseSettings();
    yield* this.#run(sql, row, await this.#settings, pace);
  }

  /** All rows of a query with a small result. */
  all<Row>(sql: string, row: z.ZodType<Row>, pace: Pace = {}): Promise<Row[]> {
    return collect(this.stream(sql, row, pace));
  }

  /** The rows of a query that groups by time. If the window is too much for the server, it is asked for parts of it. */
  async inParts<Row>(
    sinceNs: bigint,
    untilNs: bigint,
    sql: (sinceNs: bigint, untilNs: bigint) => string,
    row: z.ZodType<Row>,
  ): Promise<Row[]> {
    const at = (part: number): bigint => sinceNs + ((untilNs - sinceNs) * BigInt(part)) / BigInt(MAX_PARTS);
    const size = new SliceSize(MAX_PARTS, 1, isServerLimit);
    const all: Row[][] = [];
    for (let done = 0; done < MAX_PARTS;)
      await size.run(async (parts) => {
        all.push(await this.all(sql(at(done), at(done + parts)), row, { mayShrink: true }));
        done += parts;
      }, MAX_PARTS - done);
    return all.flat();
  }

  /** A server rejects settings that it does not know, and every setting from a user with `readonly=1`. */
  async #chooseSettings(): Promise<Record<string, string>> {
    const names = ['readonly', ...STRICT_SETTINGS.keys(), ...HELPFUL_SETTINGS.keys()].map(literal);
    const sql = `SELECT name, value FROM system.settings WHERE name IN (${names.join(', ')})`;
    const rows = await collect(this.#run(sql, Setting, {}));
    const current = new Map(rows.map(({ name, value }) => [name, value]));
    const readonly = current.get('readonly');
    if (readonly === undefined)
      throw new UserError(
        "The server did not list ClickHouse's settings. Check the URL and the kind of the source.",
      );
    const unsafe = [...STRICT_SETTINGS].filter(([name, value]) => (current.get(name) ?? value) !== value);
    if (readonly === '1') {
      if (unsafe.length === 0) return {};
      const listed = unsafe.map(([name]) => `${name}=${current.get(name)}`).join(', ');
      throw new UserError(
        `The ClickHouse user's profile lets queries drop rows without an error (${listed}), and readonly=1 forbids changing that. Remove this from the profile, or give the user readonly=2.`,
      );
    }
    return {
      ...Object.fromEntries([...HELPFUL_SETTINGS].filter(([name]) => current.has(name))),
      ...Object.fromEntries(unsafe),
      // A Distributed table can have its own value, which only an explicit setting overrides.
      skip_unavailable_shards: '0',
      ...(readonly === '0' && { readonly: '2' }),
    };
  }

  async *#run<Row>(
    sql: string,
    row: z.ZodType<Row>,
    settings: Record<string, string>,
    pace: Pace = {},
  ): AsyncGenerator<Row[]> {
    const query = { database: this.database, ...settings };
    const rows: Row[] = [];
    /** Everything from the first line that is not a row. */
    let failure: string | undefined;
    const lines = new LineSplitter((line) => {
      const value = failure === undefined ? parseJson(line) : undefined;
      const parsed = isObject(value) && !('exception' in value) ? row.safeParse(value) : undefined;
      if (parsed?.success) rows.push(parsed.data);
      else failure = `${failure ?? ''}${line}\n`;
    }, MAX_ROW_BYTES);
    const call = { path: '/', query, body: `${sql} FORMAT JSONEachRow`, ...pace };
    try {
      for await (const chunk of this.#http.stream(call)) {
        lines.push(chunk);
        if (rows.length > 0) yield rows.splice(0);
        if (failure && failure.length > MAX_EXCEPTION_CHARS) break;
      }
    } catch (error) {
      lines.end();
      // Newer servers break the connection after they have sent the exception.
      if (!(error instanceof UserError && failure?.includes('DB::'))) throw error;
    }
    lines.end();
    if (failure !== undefined) throw failureOf(failure);
    if (rows.length > 0) yield rows;
  }
}

/** A query that fails after its first rows has HTTP status 200, and its exception at the end of the body. */
function failureOf(tail: string): UserError {
  // The splitter cuts a row at the limit, and a character takes up to four bytes.
  if (tail.length > MAX_ROW_BYTES / 4 && !tail.includes('DB::'))
    return new UserError(`A row is larger than ${MAX_ROW_BYTES / 2 ** 20} MiB. Exclude it with "selector".`);
  const start = tail.search(/Code: \d+[.,] /);
  const said = tail.slice(Math.max(start, 0)).slice(0, 500).replace(/\s+/g, ' ').trim();
  return new UserError(
    start >= 0
      ? `ClickHouse failed during the query: ${said}`
      : `The server's answer is not the rows that were asked for. Check that the URL is ClickHouse's HTTP interface. It sent: ${said}`,
  );
}

async function collect<Row>(batches: AsyncIterable<Row[]>): Promise<Row[]> {
  const all: Row[][] = [];
  for await (const batch of batches) all.push(batch);
  return all.flat();
}

/** A bare host gets TLS unless it is this machine or has the plain port, so that no password is sent openly by default. */
function addressFrom(env: Environment): string {
  const host = env.CLICKHOUSE_URL || env.CLICKHOUSE_HOST || '';
  if (host === '' || host.includes('://')) return host;
  const ownPort = /:(\d+)$/.exec(host)?.[1];
  const name = ownPort ? host.slice(0, -ownPort.length - 1) : host;
  const port = ownPort ?? env.CLICKHOUSE_PORT;
  const isPlain = env.CLICKHOUSE_SECURE
    ? /^(?:false|0|no)$/i.test(env.CLICKHOUSE_SECURE)
    : port === '8123' || (port !== '8443' && /^(?:localhost|127\.0\.0\.1|\[::1\])$/.test(name));
  return isPlain ? `http://${name}:${port || 8123}` : `https://${name}:${port || 8443}`;
}
