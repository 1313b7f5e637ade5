// One OpenSearch node from conda-forge. That build has no plugins, so it has no users or TLS either.
import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromConda } from './install.ts';
import { freePort, serverFolder, startServer } from './process.ts';

const HTTP_MODULE = 'modules/transport-netty4';
const LOAD_DOCUMENTS = 5000;

export async function startOpenSearch() {
  const tools = fromConda('opensearch');
  const installed = join(tools, 'libexec/opensearch');
  // A home of its own, which the unprivileged user may write to, with only the module that serves HTTP.
  const home = serverFolder('opensearch');
  for (const folder of ['config', 'modules', 'plugins', 'tmp']) mkdirSync(join(home, folder));
  for (const name of ['bin', 'lib']) symlinkSync(join(installed, name), join(home, name));
  cpSync(join(installed, HTTP_MODULE), join(home, HTTP_MODULE), { recursive: true });
  const port = await freePort();
  const settings = {
    'network.host': '127.0.0.1',
    'http.port': port,
    'transport.port': await freePort(),
    'discovery.type': 'single-node',
    'cluster.routing.allocation.disk.threshold_enabled': false,
    'node.store.allow_mmap': false,
  };
  const yaml = Object.entries(settings).map(([name, value]) => `${name}: ${value}\n`);
  writeFileSync(join(home, 'config/opensearch.yml'), yaml.join(''));
  writeFileSync(
    join(home, 'config/log4j2.properties'),
    'appender.out.type = Console\nappender.out.name = out\nrootLogger.level = warn\nrootLogger.appenderRef.out.ref = out\n',
  );
  const url = `http://127.0.0.1:${port}`;
  const server = await startServer({
    program: join(tools, 'lib/jvm/bin/java'),
    args: [
      '-Xmx768m',
      '-XX:+UseSerialGC',
      '-XX:TieredStopAtLevel=1',
      `-javaagent:${installed}/agent/opensearch-agent.jar`,
      `-Djava.io.tmpdir=${home}/tmp`,
      '-Dlog4j2.disable.jmx=true',
      `-Dopensearch.path.home=${home}`,
      `-Dopensearch.path.conf=${home}/config`,
      '-Dopensearch.distribution.type=tar',
      '-cp',
      `${installed}/lib/*`,
      'org.opensearch.bootstrap.OpenSearch',
    ],
    folder: home,
    unprivileged: true,
    ready: `${url}/_cluster/health?wait_for_status=green&timeout=1s`,
  });

  /** Any request, with all privileges. Text is sent as it is. */
  async function call(method: string, path: string, body?: object | string) {
    const response = await fetch(`${url}${path}`, {
      method,
      headers: { 'content-type': 'application/json' },
      body: typeof body === 'object' ? JSON.stringify(body) : body,
    });
    const answer = await response.json();
    if (!response.ok || answer.errors) throw new Error(`${path}: ${JSON.stringify(answer).slice(0, 1000)}`);
    return answer;
  }

  async function add(index: string, documents: readonly object[]) {
    for (let at = 0; at < documents.length; at += LOAD_DOCUMENTS) {
      const lines = documents
        .slice(at, at + LOAD_DOCUMENTS)
        .map((one) => `{"index":{}}\n${JSON.stringify(one)}\n`);
      await call('POST', `/${index}/_bulk?refresh=true`, lines.join(''));
    }
  }

  return {
    url,
    pid: server.pid,
    call,
    add,
    /** Creates an index with three shards and fills it. Fields that `mappings` does not name are mapped dynamically. */
    async load(
      index: string,
      documents: readonly object[],
      mappings: object = {},
      indexSettings: object = {},
    ) {
      await call('PUT', `/${index}`, {
        settings: { number_of_shards: 3, number_of_replicas: 0, ...indexSettings },
        mappings,
      });
      await add(index, documents);
    },
    kill: server.kill,
    async stop() {
      await server.kill();
      rmSync(home, { recursive: true, force: true });
    },
  };
}
