// Measures the push-down in ClickHouse: recorded incidents, each inside healthy logs on two shards. Linux only.

import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { createGunzip } from 'node:zlib';
import { createViteServer } from 'vitest/node';
import { measureCommand } from './measure-command.mjs';
import { measureScenarios } from './otel-scenarios.mjs';

const USAGE = `Usage: npm run bench -- sources [--mib 1024] [--incidents 10] [--hours 4] [--options TEXT] [--others]
       npm run bench -- sources --otel FOLDER

  --mib        the size of the unrelated healthy logs around each incident
  --hours      how long the incident's own nodes run before it
  --options    further options of the source, such as reduce_above_mb=1
  --others     the half of the recordings that the published figures do not use
  --otel       instead, reduce the spans and logs of FOLDER/NAME/logs/*.jsonl.gz (OTLP JSON) in the current engine

Incidents are every other recording of eval/recordings/subset.tar.gz in name order. One is taken if its own logs can be
lengthened by a record a second or more, are then quiet before the fault, and still
give the same first finding from files.`;

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const CLI = [process.execPath, join(ROOT, 'dist/cli.js')];
const MIB = 2 ** 20;
const CLOCK_TICKS = 100;

const say = (line) => void process.stdout.write(`${line}\n`);

/** Passes requests on to the server, and counts the bytes of both directions as sent and after decompression. */
async function runMeter({ url, counts }) {
  const count = (index) => (chunk) => Atomics.add(counts, index, BigInt(chunk.length));
  const server = createServer((incoming, outgoing) => {
    const { method, headers } = incoming;
    const passed = request(`${url}${incoming.url}`, { method, headers, agent: false }, (answer) => {
      answer.on('data', count(0)).pipe(outgoing.writeHead(answer.statusCode, answer.headers));
      (answer.headers['content-encoding'] ? answer.pipe(createGunzip()) : answer).on('data', count(1));
    });
    incoming.on('data', count(0)).on('data', count(1)).pipe(passed);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  parentPort.postMessage(`http://127.0.0.1:${server.address().port}`);
}

function analyze(path) {
  const cost = measureCommand([...CLI, 'analyze', path, '--json']);
  const { findings = [], summary } = JSON.parse(cost.output);
  const [first] = findings;
  return {
    ...cost,
    events: summary.events,
    first: first ? `${first.pattern} [${(first.culprits ?? []).toSorted().join(' ')}]` : 'none',
    isQuiet: findings.every(({ severity }) => severity !== 'high' && severity !== 'critical'),
  };
}

function* chooseIncidents(haystack, work, { incidents, hours, others }) {
  const recordings = mkdtempSync(join(work, 'recordings-'));
  let left = Number(incidents);
  for (const [i, name] of haystack.unpackRecordings(recordings).entries()) {
    if (left === 0) return;
    const short = i % 2 === (others ? 1 : 0) ? haystack.readRecording(join(recordings, name)) : undefined;
    const recording = short && haystack.lengthen(short, Number(hours) * 3_600_000);
    if (!recording || [...recording.logs.values()].flat().length < Number(hours) * 3600) continue;
    const expected = analyze(short.folder).first;
    const fromFiles = (part, folder) => analyze(haystack.writeRecording(part, join(work, folder, name)));
    if (expected === 'none' || fromFiles(recording, 'whole').first !== expected) continue;
    if (!fromFiles(haystack.healthyPart(recording), 'healthy').isQuiet) continue;
    left--;
    yield { name, expected, ...haystack.rowsOf(recording) };
  }
}

function cpuSeconds(pids) {
  const ticks = pids.flatMap((pid) =>
    readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11, 13),
  );
  return ticks.reduce((sum, one) => sum + Number(one), 0) / CLOCK_TICKS;
}

async function measure({ name, expected, rows, sinceMs, untilMs }, { haystack, cluster, meter, options }) {
  // Connections that the server closed during a synchronous command must be seen as closed.
  await sleep(200);
  await cluster.onShards('DROP TABLE IF EXISTS logs_local');
  await cluster.load('logs', rows);
  const count = Math.ceil((Number(options.mib) * MIB) / haystack.SHOP_ROW_BYTES);
  await Promise.all(
    cluster.shards.map(({ sql }, i) =>
      sql(`INSERT INTO logs_local ${haystack.shopRows(sinceMs, untilMs, count, i)}`),
    ),
  );
  // Merges would otherwise count as the work of the queries.
  await cluster.onShards('SYSTEM STOP MERGES');
  const [records, bytes] = (await cluster.sql('SELECT count(), sum(length(message)) FROM logs'))
    .split('\t')
    .map(Number);
  const pids = cluster.shards.map((shard) => shard.pid());
  const serverBefore = cpuSeconds(pids);
  meter.counts.fill(0n);
  const fetched = measureCommand([
    ...CLI,
    'fetch',
    ...[
      '--source',
      `bench=clickhouse:${meter.url}#table=logs${options.options ? `&${options.options}` : ''}`,
    ],
    ...['--since', new Date(sinceMs).toISOString(), '--until', new Date(untilMs).toISOString(), '--json'],
  ]);
  const serverS = cpuSeconds(pids) - serverBefore;
  const { path, complete } = JSON.parse(fetched.output);
  const analyzed = analyze(path);
  const own = new Set(rows.map(({ node }) => `${node}.log`));
  const { files } = JSON.parse(readFileSync(join(path, '_capture/manifest.json'), 'utf8'));
  const percent = (part, all) => ((100 * Number(part)) / all).toFixed(2);
  const cells = {
    incident: name,
    MiB: (bytes / MIB).toFixed(0),
    records,
    'own records': rows.length,
    'own fetched %': percent(
      files.reduce((sum, file) => sum + (own.has(file.name) ? file.records : 0), 0),
      rows.length,
    ),
    'from files': expected,
    reduced: analyzed.first === expected ? 'same' : analyzed.first,
    complete,
    'wire %': percent(meter.counts[0], bytes),
    'uncompressed %': percent(meter.counts[1], bytes),
    'fetch MiB': fetched.peakMib?.toFixed(0),
    'analysis MiB': analyzed.peakMib?.toFixed(0),
    'fetch CPU s': fetched.cpuS.toFixed(1),
    'analysis CPU s': analyzed.cpuS.toFixed(1),
    'server CPU s': serverS.toFixed(1),
    'wall s': (fetched.wallS + analyzed.wallS).toFixed(1),
  };
  const moved = { wire: Number(meter.counts[0]), uncompressed: Number(meter.counts[1]) };
  return { cells, bytes, serverS, clientS: fetched.cpuS + analyzed.cpuS, ...moved };
}

async function main() {
  const text = (value) => ({ type: 'string', default: value });
  const flag = { type: 'boolean' };
  const { values: options } = parseArgs({
    options: {
      mib: text('1024'),
      incidents: text('10'),
      hours: text('4'),
      options: text(''),
      otel: text(''),
      others: flag,
      help: flag,
    },
  });
  if (options.help) return say(USAGE);
  // The support code of the tests is TypeScript.
  const loader = await createViteServer({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null },
  });
  const haystack = await loader.ssrLoadModule('/test/servers/support/haystack.ts');
  const engines = await loader.ssrLoadModule('/test/servers/support/clickhouse.ts');
  const cluster = await (options.otel ? engines.startChdb() : engines.startClickHouse());
  const work = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
  process.env.DSDEBUG_CACHE = join(work, 'cache');
  // Commands are measured synchronously, so the meter needs its own thread.
  const counts = new BigInt64Array(new SharedArrayBuffer(16));
  const worker = new Worker(new URL(import.meta.url), { workerData: { url: cluster.url, counts } });
  try {
    const meter = { url: (await once(worker, 'message'))[0], counts };
    const results = [];
    const print = (cells) => say(`| ${cells.join(' | ')} |`);
    if (options.otel) {
      const { loadOtel } = await loader.ssrLoadModule('/test/servers/support/otel-tables.ts');
      for await (const row of measureScenarios(options.otel, { cli: CLI, engine: cluster, loadOtel, meter }))
        for (const [title, value] of Object.entries(row)) say(`${title}: ${value}`);
      return;
    }
    for (const incident of chooseIncidents(haystack, work, options)) {
      const result = await measure(incident, { haystack, cluster, meter, options });
      const titles = Object.keys(result.cells);
      if (results.length === 0) for (const cells of [titles, titles.map(() => '---')]) print(cells);
      print(Object.values(result.cells));
      results.push(result);
    }
    const sum = (key) => results.reduce((all, result) => all + result[key], 0);
    const perGib = (key, unit = 1) => (sum(key) / unit / (sum('bytes') / 2 ** 30)).toFixed(1);
    say(
      `\nSame first finding: ${results.filter(({ cells }) => cells.reduced === 'same').length} of ${results.length}.`,
    );
    say(
      `Per GiB of messages: ${perGib('serverS')} server CPU s, ${perGib('clientS')} client CPU s, ${perGib('wire', MIB)} MiB on the wire, ${perGib('uncompressed', MIB)} MiB uncompressed.`,
    );
  } finally {
    await Promise.all([worker.terminate(), cluster.stop(), loader.close()]);
    rmSync(work, { recursive: true, force: true });
  }
}

await (isMainThread ? main() : runMeter(workerData));
