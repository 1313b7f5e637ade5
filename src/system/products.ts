import { loadCatalog } from '../catalog/patterns/load-catalog.ts';
import type { ProductsEntry } from '../catalog/patterns/product-schema.ts';
import { parseRegexEntry } from '../catalog/patterns/regex-entry.ts';

/** Server software. Several servers may share a machine, and each starts, leads and fails on its own. */
export interface KnownServer {
  name: string;
  /** Matches the names of its programs, units, logs and log folders. */
  called: RegExp;
  /** Its default ports. */
  ports: readonly number[];
  /** A coordinator runs elections and a registry for another server. A proxy forwards requests and has no peers. */
  role: 'coordinator' | 'proxy' | undefined;
}

/** Whether a text has any of a list of terms. */
type TextTest = (text: string) => boolean;

/** `patterns/products.yaml`, compiled. The schema describes the fields. */
interface Products {
  readonly servers: readonly KnownServer[];
  readonly signatures: readonly { server: string; isIn: TextTest }[];
  /** The names of the servers whose instances are mostly clients. */
  readonly mostlyClients: ReadonlySet<string>;
  readonly isClientTool: TextTest;
  readonly isSystemProgram: TextTest;
  readonly isAgent: TextTest;
  readonly isStockUnit: TextTest;
  readonly companions: readonly (readonly [word: string, port: number])[];
  readonly protocols: readonly { name: string; isServer: TextTest; namesLibrary: TextTest }[];
  readonly namesHttpClient: TextTest;
  readonly kinds: readonly { name: string; isMentionedIn: TextTest; isProduct: TextTest }[];
  readonly ownAddresses: readonly (readonly [key: string, phrase: RegExp])[];
  readonly listeningPorts: readonly RegExp[];
  readonly requestClients: readonly RegExp[];
  readonly incidentalNames: readonly RegExp[];
  readonly captures: ReadonlyMap<string, readonly RegExp[]>;
}

let compiled: Products | undefined;

/** The products in the catalog, compiled on first use. */
export function products(): Products {
  compiled ??= compileProducts(loadCatalog().products);
  return compiled;
}

/** Builds the regular expressions for the names and phrases of the catalog. */
export function compileProducts(entry: ProductsEntry): Products {
  return {
    servers: entry.servers.map(({ name, prefixes, except, ports, role }) => ({
      name,
      called: prefixPattern(prefixes, except),
      ports,
      role,
    })),
    signatures: entry.servers
      .filter(({ signatures }) => signatures.length > 0)
      .map(({ name, signatures }) => ({ server: name, isIn: anyOf(signatures, '') })),
    mostlyClients: new Set(entry.servers.filter((server) => server.mostly_clients).map(({ name }) => name)),
    isClientTool: anyOf(entry.client_tools, 'i'),
    isSystemProgram: anyOf(entry.system_programs, 'i'),
    isAgent: anyOf(entry.agents, 'i'),
    isStockUnit: anyOf(entry.stock_units, 'i'),
    companions: Object.entries(entry.companions),
    protocols: entry.protocols.map(({ name, servers, libraries }) => ({
      name,
      isServer: anyOf(servers, 'i'),
      namesLibrary: anyOf(libraries, 'i', '[a-z]'),
    })),
    namesHttpClient: anyOf(entry.http_clients, '', '[a-z]'),
    kinds: entry.kinds.map((kind) => ({
      name: kind.name,
      isMentionedIn: anyOf(kind.words, 'i', '[a-z\\d]'),
      isProduct: anyOf(kind.products, 'i'),
    })),
    ownAddresses: Object.entries(entry.own_addresses).flatMap(([key, phrases]) =>
      phrases.flatMap(({ regex }) => regexOf(regex, 'g')).map((phrase) => [key, phrase] as const),
    ),
    listeningPorts: entry.listening_ports.flatMap(({ regex }) => regexOf(regex, 'g')),
    requestClients: entry.request_clients.flatMap(({ regex }) => regexOf(regex)),
    incidentalNames: entry.incidental_names.flatMap(({ regex }) => regexOf(regex, 'g')),
    captures: new Map(
      Object.entries(entry.captures).map(([kind, phrases]) => [
        kind,
        phrases.flatMap(({ regex }) => regexOf(regex)),
      ]),
    ),
  };
}

/** The values of one kind in a text: one for each phrase that matches, in the order of the catalog. */
export function capturedIn(text: string, kind: keyof ProductsEntry['captures']): string[] {
  const values: string[] = [];
  for (const phrase of products().captures.get(kind) ?? []) {
    const value = phrase.exec(text)?.slice(1).find(Boolean);
    if (value !== undefined) values.push(value);
  }
  return values;
}

/** The regular expression of an entry; none for a plain string. */
function regexOf(entry: string, extraFlags = ''): RegExp[] {
  const parsed = parseRegexEntry(entry);
  return parsed ? [new RegExp(parsed.source, parsed.flags + extraFlags)] : [];
}

function alternation(strings: readonly string[]): string {
  return strings.map((text) => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
}

function prefixPattern(prefixes: readonly string[], except: readonly string[]): RegExp {
  const excluded = except.length > 0 ? `(?!${alternation(except)})` : '';
  return new RegExp(`^${excluded}(?:${alternation(prefixes)})`, 'i');
}

/**
 * Compiles a list of plain strings and regular expressions.
 * @param flags for the plain strings
 * @param wordCharacter if given, a plain string must not have such a character on either side
 */
function anyOf(terms: readonly string[], flags: string, wordCharacter?: string): TextTest {
  const patterns = terms.flatMap((term) => regexOf(term));
  const plain = alternation(terms.filter((term) => parseRegexEntry(term) === undefined));
  const source =
    wordCharacter === undefined ? plain : `(?<!${wordCharacter})(?:${plain})(?!${wordCharacter})`;
  if (plain !== '') patterns.unshift(new RegExp(source, flags));
  return (text) => patterns.some((pattern) => pattern.test(text));
}

/** Whether a program only uses, monitors or backs up the server it is named after: `redis-cli`, `postgres_exporter`. */
export function isClientTool(name: string): boolean {
  return products().isClientTool(name.replace(/@.*/, ''));
}

/** The server that a program, unit or log is named after. In a path, the last segment that names one counts. */
export function serverNamed(name: string): KnownServer | undefined {
  for (const part of name.split(/[/# ]/).reverse()) {
    const known = products().servers.find(({ called }) => called.test(part));
    if (known !== undefined) return isClientTool(part) ? undefined : known;
  }
  return undefined;
}

/** The share of templates that must have a server's signature. A library or an embedded server has a smaller one. */
const MIN_SIGNATURE_SHARE = 1 / 3;
const MAX_CHARS = 600;

/** The server that wrote a log, given one record of each template. Most logs begin long after the startup banner. */
export function serverBySignature(records: readonly string[]): string | undefined {
  const heads = records.map((text) => text.slice(0, MAX_CHARS));
  const minMatches = heads.length * MIN_SIGNATURE_SHARE;
  const isFrequent = (isIn: TextTest): boolean => {
    let possible = heads.length;
    return heads.length > 0 && heads.every((head) => isIn(head) || --possible > minMatches);
  };
  return products().signatures.find(({ isIn }) => isFrequent(isIn))?.server;
}

/** A line, and the first line of its record if it is a continuation. */
interface Line {
  text: string;
  head?: string | undefined;
}

/** The protocol of the client library that a record mentions. */
export function protocolCalledIn({ text, head = '' }: Line): string | undefined {
  return products().protocols.find(({ namesLibrary }) => namesLibrary(text) || namesLibrary(head))?.name;
}

/** The protocol of a server, given its name, log formats and startup banners. */
export function protocolServedBy(signs: readonly string[]): string | undefined {
  return products().protocols.find(({ isServer }) => signs.some(isServer))?.name;
}

/** Whether records may be about calls to a node. If all mention an HTTP client, it is not a database or a cache. */
export function mayBeCalled({ kind }: { kind?: string }, records: readonly Line[]): boolean {
  const { namesHttpClient } = products();
  return (kind !== 'database' && kind !== 'cache') || !records.every(({ text }) => namesHttpClient(text));
}
