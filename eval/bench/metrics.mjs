// Measures `dsdebug metrics FILE --json` on generated input in each format: wall time, CPU time and peak memory.
// Usage: npm run bench -- metrics [FORMAT...] [--points 10000000] [--series 200]
// Formats: wide, long, text, range, otlp. On a busy machine, compare CPU time.

import { spawnSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, statSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { seededRandom } from '#common/random';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { points: { type: 'string', default: '10000000' }, series: { type: 'string', default: '200' } },
});

const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));
const REPORT_USAGE = `data:text/javascript,process.on('exit',()=>process.stderr.write('\\n'+JSON.stringify(process.resourceUsage())))`;
const METRICS = ['latency_ms', 'cpu_percent', 'queue_depth', 'memory_mib'];
const START_S = Date.UTC(2026, 10, 2) / 1000;
const rows = Math.ceil(Number(options.points) / Number(options.series));
const series = Array.from({ length: Number(options.series) }, (_, i) => ({
  service: `svc${Math.floor(i / METRICS.length)}`,
  metric: METRICS[i % METRICS.length],
}));

const random = seededRandom(0);
/** Noise around 50. The first series triples in the last fifth. */
function valueAt(index, row) {
  return (4500 + Math.floor(random() * 1000) + (index === 0 && row > rows * 0.8 ? 10_000 : 0)) / 100;
}

const seconds = (row) => START_S + row * 5;

function* byRow(textOf) {
  for (let row = 0; row < rows; row++) yield textOf(row);
}

const FORMATS = {
  *wide() {
    yield `time,${series.map(({ service, metric }) => `${service}:${metric}`).join(',')}\n`;
    yield* byRow((row) => `${seconds(row)},${series.map((_, i) => valueAt(i, row)).join(',')}\n`);
  },
  *long() {
    yield 'timestamp,service,metric,value\n';
    yield* byRow((row) => {
      const time = new Date(seconds(row) * 1000).toISOString();
      return series
        .map(({ service, metric }, i) => `${time},${service},${metric},${valueAt(i, row)}\n`)
        .join('');
    });
  },
  *text() {
    yield METRICS.map((metric) => `# TYPE ${metric} gauge\n`).join('');
    yield* byRow((row) =>
      series
        .map(
          ({ service, metric }, i) =>
            `${metric}{job="${service}",env="prod"} ${valueAt(i, row)} ${seconds(row)}000\n`,
        )
        .join(''),
    );
  },
  *range() {
    yield '{"status":"success","data":{"resultType":"matrix","result":[';
    for (const [i, { service, metric }] of series.entries()) {
      yield `${i > 0 ? ',' : ''}{"metric":{"__name__":"${metric}","job":"${service}"},"values":[`;
      yield* byRow((row) => `${row > 0 ? ',' : ''}[${seconds(row)},"${valueAt(i, row)}"]`);
      yield ']}';
    }
    yield ']}}';
  },
  *otlp() {
    yield* byRow((row) => {
      const resources = [];
      for (let first = 0; first < series.length; first += METRICS.length) {
        const metrics = series
          .slice(first, first + METRICS.length)
          .map(
            ({ metric }, i) =>
              `{"name":"${metric}","gauge":{"dataPoints":[{"timeUnixNano":"${seconds(row)}000000000","asDouble":${valueAt(first + i, row)}}]}}`,
          );
        const resource = `{"attributes":[{"key":"service.name","value":{"stringValue":"${series[first].service}"}}]}`;
        resources.push(`{"resource":${resource},"scopeMetrics":[{"metrics":[${metrics}]}]}`);
      }
      return `{"resourceMetrics":[${resources}]}\n`;
    });
  },
};

function write(path, pieces) {
  const fd = openSync(path, 'w');
  let text = '';
  for (const piece of pieces) {
    text += piece;
    if (text.length < 2 ** 20) continue;
    writeSync(fd, text);
    text = '';
  }
  writeSync(fd, text);
  closeSync(fd);
}

function measure(format, path) {
  write(path, FORMATS[format]());
  const startMs = performance.now();
  const run = spawnSync(process.execPath, ['--import', REPORT_USAGE, CLI, 'metrics', path, '--json'], {
    encoding: 'utf8',
  });
  if (run.status !== 0) throw new Error(`${format}: ${run.stderr}`);
  const usage = JSON.parse(run.stderr.slice(run.stderr.lastIndexOf('\n')));
  const { verdict, anomalies } = JSON.parse(run.stdout);
  return {
    format,
    file_mb: Math.round(statSync(path).size / 1e6),
    wall_s: Number(((performance.now() - startMs) / 1000).toFixed(1)),
    cpu_s: Number(((usage.userCPUTime + usage.systemCPUTime) / 1e6).toFixed(1)),
    peak_mb: Math.round(usage.maxRSS / 1024),
    first_anomaly: anomalies?.[0]?.series,
    is_partial: verdict.startsWith('Partial'),
  };
}

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
try {
  for (const format of positionals.length > 0 ? positionals : ['wide', 'long', 'text', 'range'])
    process.stdout.write(`${JSON.stringify(measure(format, join(folder, 'metrics')))}\n`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
