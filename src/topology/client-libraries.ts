/** A wire protocol: how its servers are called, and how its client libraries stand in errors and stack traces. */
interface Protocol {
  name: string;
  servers: RegExp;
  libraries: RegExp;
}

function protocol(name: string, servers: RegExp, libraries: string): Protocol {
  return { name, servers, libraries: new RegExp(`(?<![a-z])(?:${libraries})(?![a-z])`, 'i') };
}

const PROTOCOLS = [
  protocol(
    'postgres',
    /postgres|cockroach/i,
    'psycopg2?|npgsql|asyncpg|pq(?=: )|Connection terminated due to connection timeout|Query read timeout',
  ),
  protocol('mysql', /mysql|mariadb|tidb/i, 'pymysql|MySQLdb|Mysql2'),
  protocol('mongodb', /mongod/i, 'pymongo|mongoose'),
  protocol(
    'redis',
    /redis|valkey/i,
    'ioredis|jedis|io\\.lettuce|redis\\.exceptions|StackExchange\\.Redis|OOM command not allowed|Timeout reading from socket',
  ),
];

/** A line, and the first of its record where it is a later one. */
interface Said {
  text: string;
  head?: string | undefined;
}

/** The protocol of the client library that a record names. */
export function protocolCalledIn({ text, head = '' }: Said): string | undefined {
  return PROTOCOLS.find(({ libraries }) => libraries.test(text) || libraries.test(head))?.name;
}

/** The protocol of a server, by its name, the formats of its log and its start banners. */
export function protocolServedBy(signs: readonly string[]): string | undefined {
  return PROTOCOLS.find(({ servers }) => signs.some((sign) => servers.test(sign)))?.name;
}

const HTTP_CLIENT =
  /(?<![a-z])(?:undici|axios|AxiosError|HttpClient|okhttp3?|urllib3|httpx|aiohttp\.client)(?![a-z])/;

/** Whether records may be of calls to a node: those that all name a library for HTTP went to no database and no cache. */
export function mayBeCalled({ kind }: { kind?: string }, records: readonly Said[]): boolean {
  return (kind !== 'database' && kind !== 'cache') || !records.every(({ text }) => HTTP_CLIENT.test(text));
}
