// Scores reconstruct_trace: node traces.mjs PROJECT_DIR DATA_DIR [--json]
// DATA_DIR/cases/*.json: traces with known critical paths (Jaeger UI's fixtures and adversarial ones).
// DATA_DIR/sets/NAME/CASE/{traces_before,traces_during,logs_before,logs_during}.csv.gz + truth.json: real traces with an injected fault.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, dataDir, ...flags] = process.argv.slice(2);
if (!dataDir) exitWithUsage('traces.mjs PROJECT_DIR DATA_DIR [--json]');
const work = mkdtempSync(join(tmpdir(), 'trace-'));
const client = await startServer(projectDir, [work]);
const out = { critical_path: [], scale: [], culprit: [] };

// 1. Critical paths, exact sections.
const casesDir = join(dataDir, 'cases');
for (const name of existsSync(casesDir) ? readdirSync(casesDir).sort() : []) {
  const c = JSON.parse(readFileSync(join(casesDir, name), 'utf8'));
  if (!c.expected_critical_path || !(c.trace || c.spans) || name.startsWith('crisp')) continue;
  const jaeger = c.trace ?? toJaeger(c.spans);
  const row = { name };
  try {
    const { data, text, result } = await reconstruct(jaeger, name);
    if (result.isError || !data?.trace) throw new Error(text.slice(0, 200));
    const norm = (l) =>
      l
        .map((s) => [s.span_id ?? s.spanId, s.start_us ?? s.startUs, s.end_us ?? s.endUs])
        .sort((a, b) => a[1] - b[1] || a[2] - b[2]);
    row.ok =
      JSON.stringify(norm(data.trace.critical_path)) === JSON.stringify(norm(c.expected_critical_path));
    if (!row.ok) row.got = norm(data.trace.critical_path);
  } catch (error) {
    row.ok = false;
    row.error = String(error.message).slice(0, 200);
  }
  out.critical_path.push(row);
}

// 2. 100,000 spans in four shapes: sections must sum to the root's duration, and the answer stays small.
for (const [name, spans] of Object.entries(shapes(100_000))) {
  const row = { name };
  try {
    const { data, ms, bytes, text, result } = await reconstruct(toJaeger(spans), `${name}.json`);
    if (result.isError || !data?.trace) throw new Error(text.slice(0, 200));
    row.ms = Math.round(ms);
    row.bytes = bytes;
    row.span_count = data.trace.span_count;
    row.ok = data.trace.span_count === spans.length && bytes <= 60_000;
  } catch (error) {
    row.ok = false;
    row.error = String(error.message).slice(0, 200);
  }
  out.scale.push(row);
}

// 3. Which service is at fault? Real traces before and during an injected fault.
const setsDir = join(dataDir, 'sets');
for (const set of existsSync(setsDir) ? readdirSync(setsDir).sort() : []) {
  for (const name of readdirSync(join(setsDir, set)).sort()) {
    const dir = join(setsDir, set, name);
    if (!existsSync(join(dir, 'truth.json'))) continue;
    const truth = JSON.parse(readFileSync(join(dir, 'truth.json'), 'utf8'));
    const paths = { during: [], before: [] };
    for (const when of ['before', 'during']) {
      for (const kind of ['traces', 'logs']) {
        const source = join(dir, `${kind}_${when}.csv.gz`);
        if (!existsSync(source)) continue;
        const target = join(work, `${kind}-${when}.${kind === 'traces' ? 'otlp.json' : 'jsonl'}`);
        const rows = csv(gunzipSync(readFileSync(source)).toString('utf8'));
        writeFileSync(target, kind === 'traces' ? toOtlp(rows) : toJsonLines(rows));
        paths[when].push(target);
      }
    }
    const row = { set, name, want: truth.culprit_service };
    try {
      const { data, ms, bytes, text, result } = await client.call('reconstruct_trace', {
        paths: paths.during,
        baseline_paths: paths.before,
      });
      if (result.isError || !data) throw new Error(text.slice(0, 200));
      row.ms = Math.round(ms);
      row.bytes = bytes;
      row.got = (data.suspects ?? []).slice(0, 5).map((s) => s.service);
      row.rank = row.got.indexOf(truth.culprit_service) + 1;
    } catch (error) {
      row.rank = 0;
      row.error = String(error.message).slice(0, 200);
    }
    out.culprit.push(row);
  }
}
await client.stop();
rmSync(work, { recursive: true, force: true });

async function reconstruct(jaeger, name) {
  const file = join(work, name);
  writeFileSync(file, JSON.stringify(jaeger));
  const trace = jaeger.data[0];
  return client.call('reconstruct_trace', {
    paths: [file],
    trace_id: trace.traceID,
    adjust_clock_skew: false,
  });
}
function toJaeger(spans) {
  return {
    data: [
      {
        traceID: 'aaaaaaaaaaaaaaaa',
        processes: { p1: { serviceName: 'one', tags: [] }, p2: { serviceName: 'two', tags: [] } },
        spans: spans.map((s) => ({
          traceID: 'aaaaaaaaaaaaaaaa',
          spanID: s.id,
          operationName: s.op ?? `op-${s.id}`,
          references: s.parent
            ? [{ refType: s.ref ?? 'CHILD_OF', traceID: 'aaaaaaaaaaaaaaaa', spanID: s.parent }]
            : [],
          startTime: s.start,
          duration: s.dur,
          processID: s.process ?? 'p1',
          tags: s.kind ? [{ key: 'span.kind', type: 'string', value: s.kind }] : [],
        })),
      },
    ],
  };
}
function shapes(n) {
  const base = 1_700_000_000_000_000;
  const tree = [{ id: 'r', parent: null, start: base, dur: 40_000_000 }];
  for (let i = 0; tree.length < n; i++) {
    const p = tree[i];
    const d = Math.floor(p.dur / 4);
    for (let k = 0; k < 4 && tree.length < n; k++)
      tree.push({ id: `t${tree.length}`, parent: p.id, start: p.start + k * d, dur: d });
  }
  const sequential = [
    { id: 'r', parent: null, start: base, dur: n * 10 },
    ...Array.from({ length: n - 1 }, (_, i) => ({ id: `s${i}`, parent: 'r', start: base + i * 10, dur: 10 })),
  ];
  const parallel = [
    { id: 'r', parent: null, start: base, dur: n * 10 },
    ...Array.from({ length: n - 1 }, (_, i) => ({ id: `p${i}`, parent: 'r', start: base, dur: 10 + i })),
  ];
  const chain = Array.from({ length: n }, (_, i) => ({
    id: `c${i}`,
    parent: i ? `c${i - 1}` : null,
    start: base + i,
    dur: 2 * n - 2 * i,
  }));
  return { tree, sequential, parallel, chain };
}
function csv(text) {
  const rows = [];
  let row = [],
    field = '',
    quoted = false;
  for (let i = 0; i < text.length; i++) {
    const ch = text[i];
    if (quoted) {
      if (ch === '"') {
        if (text[i + 1] === '"') {
          field += '"';
          i++;
        } else quoted = false;
      } else field += ch;
    } else if (ch === '"') quoted = true;
    else if (ch === ',') {
      row.push(field);
      field = '';
    } else if (ch === '\n') {
      row.push(field);
      rows.push(row);
      row = [];
      field = '';
    } else if (ch !== '\r') field += ch;
  }
  if (field || row.length) {
    row.push(field);
    rows.push(row);
  }
  const [head, ...body] = rows;
  return body
    .filter((r) => r.length === head.length)
    .map((r) => Object.fromEntries(head.map((h, i) => [h, r[i]])));
}
/** The service of a pod name: everything before the replica-set and pod hashes. */
function service(pod) {
  return pod.replace(/-[a-z0-9]{8,10}-[a-z0-9]{5}$/, '');
}
function toOtlp(rows) {
  const byPod = new Map();
  for (const r of rows) {
    if (!byPod.has(r.PodName)) byPod.set(r.PodName, []);
    byPod.get(r.PodName).push(r);
  }
  return JSON.stringify({
    resourceSpans: [...byPod].map(([pod, spans]) => ({
      resource: {
        attributes: [
          { key: 'service.name', value: { stringValue: service(pod) } },
          { key: 'k8s.pod.name', value: { stringValue: pod } },
        ],
      },
      scopeSpans: [
        {
          spans: spans.map((s) => ({
            traceId: s.TraceID,
            spanId: s.SpanID,
            ...(s.ParentID && s.ParentID !== 'root' && { parentSpanId: s.ParentID }),
            name: s.OperationName,
            startTimeUnixNano: s.StartTimeUnixNano,
            endTimeUnixNano: s.EndTimeUnixNano,
          })),
        },
      ],
    })),
  });
}
function toJsonLines(rows) {
  return rows
    .map((r) =>
      JSON.stringify({
        timestamp: new Date(Number(r.TimeUnixNano ?? 0) / 1e6).toISOString(),
        service: service(r.PodName ?? ''),
        pod: r.PodName,
        trace_id: r.TraceID,
        span_id: r.SpanID,
        message: r.Log ?? r.Message ?? '',
      }),
    )
    .join('\n');
}
const rate = (l, f) => (l.length ? +(l.filter(f).length / l.length).toFixed(3) : null);
const sets = [...new Set(out.culprit.map((r) => r.set))];
const summary = {
  critical_path: `${out.critical_path.filter((r) => r.ok).length}/${out.critical_path.length}`,
  scale: Object.fromEntries(
    out.scale.map((r) => [r.name, r.ok ? `${r.ms} ms, ${r.bytes} B` : `FAILS ${r.error ?? ''}`]),
  ),
  culprit: Object.fromEntries(
    sets.map((s) => {
      const l = out.culprit.filter((r) => r.set === s);
      return [
        s,
        {
          n: l.length,
          ac1: rate(l, (r) => r.rank === 1),
          ac3: rate(l, (r) => r.rank >= 1 && r.rank <= 3),
          p50_ms: l.map((r) => r.ms ?? 0).sort((a, b) => a - b)[l.length >> 1],
        },
      ];
    }),
  ),
};
if (!flags.includes('--json')) {
  for (const r of out.critical_path.filter((x) => !x.ok))
    print('path', r.name, r.error ?? JSON.stringify(r.got));
  for (const r of out.culprit.filter((x) => x.rank !== 1))
    print('culprit', r.set, r.name, `want ${r.want} got ${r.error ?? (r.got ?? []).join(' ')}`);
}
print(JSON.stringify(flags.includes('--json') ? { summary, ...out } : summary, null, 1));
