// Measures the reduction of spans and logs on scenarios in OTLP JSON. `sources.mjs --otel` runs it.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { measureCommand } from './measure-command.mjs';

const run = (command) => JSON.parse(measureCommand([...command, '--json']).output);
const percent = (part, all) => ((100 * part) / all).toFixed(1);

/** Yields a row for each `NAME/logs/*.jsonl[.gz]` in a folder. `NAME/truth.json` has the symptom. */
export async function* measureScenarios(folder, { cli, engine, loadOtel, meter }) {
  for (const [i, name] of readdirSync(folder).entries()) {
    const files = join(folder, name, 'logs');
    if (!existsSync(files)) continue;
    const { symptom } = JSON.parse(readFileSync(join(folder, name, 'truth.json'), 'utf8'));
    const texts = readdirSync(files)
      .map((file) => [file, readFileSync(join(files, file))])
      .map(([file, bytes]) => (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString())
      .filter((text) => !text.startsWith('{"resourceMetrics"'));
    const { window, spans, logs } = await loadOtel(engine, `scenario${i}`, texts);
    const fetch = (aboveMb, ...more) => {
      meter.counts.fill(0n);
      const source = `bench=clickhouse:${meter.url}#database=scenario${i}&reduce_above_mb=${aboveMb}`;
      const times = ['--since', window.since, '--until', window.until];
      const { path } = run([...cli, 'fetch', '--source', source, ...times, ...more]);
      return { path, wire: Number(meter.counts[0]), plain: Number(meter.counts[1]) };
    };
    const firstEpisode = (path) => {
      const [first] = run([...cli, 'analyze', path, '--symptom', symptom]).episodes ?? [];
      return first ? `${first.start.slice(11, 19)} ${first.summary.replace(/ \(.*\)?" /, '" ')}` : 'none';
    };
    const [full, reduced] = [fetch(1e6), fetch(1)];
    const [fullSpans, reducedSpans] = [1e6, 1].map((mb) => fetch(mb, '--scope', 'otel_traces'));
    const fileBytes = texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0);
    yield {
      scenario: name,
      spans,
      logs,
      'files MB': (fileBytes / 1e6).toFixed(0),
      'wire % of files': percent(reduced.wire, fileBytes),
      'uncompressed % of files': percent(reduced.plain, fileBytes),
      'wire % of a full fetch': percent(reduced.wire, full.wire),
      'the same for spans alone': percent(reducedSpans.wire, fullSpans.wire),
      'from files': firstEpisode(files),
      reduced: firstEpisode(reduced.path),
    };
    // Connections that the server closed during a synchronous command must be seen as closed.
    await sleep(200);
  }
}
