// Two ClickHouse engines: Debian's old server as a cluster of two shards, and the current one (chdb) behind an HTTP front.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { debianEnv, fromDebian, fromNpm } from './install.ts';
import { freePort, type RunningServer, serverFolder, startServer } from './process.ts';

export interface LogRow {
  node: string;
  timeNs: bigint;
  text: string;
  level?: string;
}

/** Runs any statement with all privileges and returns the answer as text. `data` follows an INSERT. */
export type RunSql = (sql: string, data?: string) => Promise<string>;

const LOAD_ROWS = 50_000;

/** Users without a password, by their profile. `reader` is a user with the password `s3cret-reader`. */
const PROFILES = {
  default: '',
  readonly1: '<readonly>1</readonly>',
  readonly2: '<readonly>2</readonly>',
  lossy: `<skip_unavailable_shards>1</skip_unavailable_shards><max_result_rows>100</max_result_rows>
    <result_overflow_mode>break</result_overflow_mode>`,
  few_rows: '<readonly>1</readonly><max_result_rows>1500</max_result_rows>',
  short_reads: '<readonly>1</readonly><max_rows_to_read>60000</max_rows_to_read>',
  lossy_readonly1: '<skip_unavailable_shards>1</skip_unavailable_shards><readonly>1</readonly>',
};

function sqlRunner(url: string): RunSql {
  return async (sql, data) => {
    const query = data === undefined ? '' : `?query=${encodeURIComponent(sql)}`;
    const response = await fetch(`${url}/${query}`, { method: 'POST', body: data ?? sql });
    const text = await response.text();
    if (!response.ok) throw new Error(`${sql.slice(0, 200)}: ${text}`);
    return text;
  };
}

async function insert<Row>(sql: RunSql, table: string, rows: readonly Row[], encode: (row: Row) => object) {
  for (let at = 0; at < rows.length; at += LOAD_ROWS) {
    const lines = rows.slice(at, at + LOAD_ROWS).map((row) => JSON.stringify(encode(row)));
    await sql(`INSERT INTO ${table} FORMAT JSONEachRow`, lines.join('\n'));
  }
}

function usersXml(): string {
  const user = (name: string, profile: string, password = '') =>
    `<${name}><password>${password}</password><networks><ip>127.0.0.1</ip></networks>
     <profile>${profile}</profile><quota>default</quota></${name}>`;
  const profiles = Object.entries(PROFILES);
  return `<yandex>
    <profiles>${profiles.map(([name, settings]) => `<${name}>${settings}</${name}>`).join('')}</profiles>
    <users>${profiles.map(([name]) => user(name, name)).join('')}${user('reader', 'readonly1', 's3cret-reader')}</users>
    <quotas><default/></quotas>
  </yandex>`;
}

/**
 * ClickHouse 18.16. `url` is the first shard, so the second one can be killed under a running query.
 * The cluster's name is `two_shards`.
 */
export async function startClickHouse() {
  const root = fromDebian(['clickhouse-server']);
  const folder = serverFolder('clickhouse');
  const ports = [];
  for (let shard = 0; shard < 2; shard++) ports.push({ http: await freePort(), tcp: await freePort() });
  const cluster = ports
    .map(({ tcp }) => `<shard><replica><host>127.0.0.1</host><port>${tcp}</port></replica></shard>`)
    .join('');
  const shards = ports.map(({ http, tcp }, index) => {
    const home = join(folder, `shard${index}`);
    mkdirSync(home);
    writeFileSync(join(home, 'users.xml'), usersXml());
    writeFileSync(
      join(home, 'config.xml'),
      `<yandex>
        <logger><level>warning</level><console>1</console></logger>
        <listen_host>127.0.0.1</listen_host><http_port>${http}</http_port><tcp_port>${tcp}</tcp_port>
        <path>${home}/data/</path><tmp_path>${home}/tmp/</tmp_path>
        <users_config>users.xml</users_config><default_profile>default</default_profile>
        <timezone>UTC</timezone><mark_cache_size>268435456</mark_cache_size>
        <remote_servers><two_shards>${cluster}</two_shards></remote_servers>
      </yandex>`,
    );
    const url = `http://127.0.0.1:${http}`;
    let server: RunningServer | undefined;
    return {
      url,
      sql: sqlRunner(url),
      pid: () => server?.pid,
      kill: async () => server?.kill(),
      /** Also starts it again after `kill`, with its data. */
      async start() {
        await server?.kill();
        server = await startServer({
          program: join(root, 'usr/sbin/clickhouse-server'),
          args: [`--config-file=${home}/config.xml`],
          folder: home,
          env: debianEnv(root),
          ready: `${url}/ping`,
        });
      },
    };
  });
  await Promise.all(shards.map((shard) => shard.start()));
  const onShards = (sql: string) => Promise.all(shards.map((shard) => shard.sql(sql)));
  return {
    url: shards[0].url,
    sql: shards[0].sql,
    shards,
    onShards,
    /**
     * Adds rows to the Distributed table `table`, over `TABLE_local`, and creates both if need be. The rows alternate
     * between the shards. A source needs only the option `table`: the columns have default names.
     */
    async load(table: string, rows: readonly LogRow[]) {
      const columns = '(timestamp UInt64, node String, level String, message String)';
      await onShards(
        `CREATE TABLE IF NOT EXISTS ${table}_local ${columns} ENGINE = MergeTree ORDER BY timestamp`,
      );
      await onShards(
        `CREATE TABLE IF NOT EXISTS ${table} ${columns} ENGINE = Distributed(two_shards, default, ${table}_local, rand())`,
      );
      for (const [index, shard] of shards.entries())
        await insert(
          shard.sql,
          `${table}_local`,
          rows.filter((_row, at) => at % shards.length === index),
          ({ timeNs, node, level = '', text }) => ({ timestamp: `${timeNs}`, node, level, message: text }),
        );
    },
    async stop() {
      await Promise.all(shards.map((shard) => shard.kill()));
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** What differs between the tables that the OpenTelemetry exporter has created. */
const OTEL_LAYOUTS = {
  older: {
    attributes: 'Map(LowCardinality(String), String)',
    columns: 'TimestampTime DateTime DEFAULT toDateTime(Timestamp),',
    keys: 'PARTITION BY toDate(TimestampTime) PRIMARY KEY (ServiceName, TimestampTime) ORDER BY (ServiceName, TimestampTime, Timestamp)',
  },
  newer: {
    attributes: 'Map(LowCardinality(String), String)',
    columns: 'EventName String,',
    keys: 'PARTITION BY toDate(Timestamp) ORDER BY (toStartOfFiveMinutes(Timestamp), ServiceName, Timestamp)',
  },
  json: {
    attributes: 'JSON',
    columns: '',
    keys: 'PARTITION BY toDate(Timestamp) ORDER BY (ServiceName, toDateTime(Timestamp), Timestamp)',
  },
};

export interface OtelRow extends LogRow {
  /** Replaces the columns that are made from the other members. */
  columns?: Record<string, unknown>;
}

/** The current ClickHouse engine. The front is not ClickHouse's HTTP server: it has no users and does not stream. */
export async function startChdb() {
  const tools = fromNpm('chdb');
  const folder = serverFolder('chdb');
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const server = await startServer({
    program: process.execPath,
    args: [fileURLToPath(new URL('chdb-front.mjs', import.meta.url)), tools, join(folder, 'data'), `${port}`],
    folder,
    env: { TZ: 'UTC' },
    ready: `${url}/ping`,
  });
  const sql = sqlRunner(url);
  return {
    url,
    sql,
    pid: server.pid,
    /** Adds rows to a table with the exporter's schema, and creates it if need be. The node is the pod's name. */
    async load(table: string, rows: readonly OtelRow[], layout: keyof typeof OTEL_LAYOUTS = 'newer') {
      const { attributes, columns, keys } = OTEL_LAYOUTS[layout];
      await sql(`CREATE TABLE IF NOT EXISTS ${table} (
        Timestamp DateTime64(9), ${columns} TraceId String, SpanId String, TraceFlags UInt8,
        SeverityText LowCardinality(String), SeverityNumber UInt8, ServiceName LowCardinality(String), Body String,
        ResourceSchemaUrl LowCardinality(String), ResourceAttributes ${attributes},
        ScopeSchemaUrl LowCardinality(String), ScopeName String, ScopeVersion LowCardinality(String),
        ScopeAttributes ${attributes}, LogAttributes ${attributes}) ENGINE = MergeTree ${keys}`);
      await insert(sql, table, rows, ({ timeNs, node, level = '', text, columns }) => ({
        Timestamp: `${timeNs / 1_000_000_000n}.${`${timeNs % 1_000_000_000n}`.padStart(9, '0')}`,
        SeverityText: level,
        ServiceName: node.replace(/-?\d+$/, ''),
        Body: text,
        ResourceAttributes: { 'k8s.pod.name': node, 'k8s.namespace.name': 'prod' },
        ...columns,
      }));
    },
    async stop() {
      await server.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
