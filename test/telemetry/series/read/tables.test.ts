import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { lines, read, second, T0 } from './read.ts';

const PLAIN =
  'time,latency,load\n2026-11-02T10:00:00Z,12.5,1\n2026-11-02T10:00:10Z,1400.25,2\n2026-11-02T10:00:20Z,13,3\n';
const [HEADER, ...ROWS] = PLAIN.trimEnd().split('\n');
const TIMES = [T0, T0 + 10_000, T0 + 20_000];
const SEMICOLONS = PLAIN.replaceAll(',', ';');
const column = (cells, name = 'x') =>
  `time\t${name}\n${lines(cells.length, (i) => `${second(i)}\t${cells[i]}`)}`;
const timed = (times, name = 'time') => `${name}\tx\n${lines(times.length, (i) => `${times[i]}\t${i}`)}`;

describe('the layout of a table', () => {
  it.each([
    ['as it is', PLAIN],
    ['compressed', gzipSync(PLAIN)],
    ['with a byte order mark and CRLF', `\ufeff${PLAIN.replaceAll('\n', '\r\n')}`],
    ['in UTF-16 with tabs', Buffer.from(`\ufeff${PLAIN.replaceAll(',', '\t')}`, 'utf16le')],
    ['with a declared separator', `sep=;\n${SEMICOLONS}`],
    ['with decimal commas', SEMICOLONS.replaceAll('.', ',')],
    ['with thousands points', SEMICOLONS.replaceAll('.', ',').replace('1400', '1.400')],
    ['with thousands spaces', SEMICOLONS.replaceAll('.', ',').replace('1400', '1\u00a0400')],
    ['with thousands commas', PLAIN.replace('1400.25', '"1,400.25"')],
    ['with quotes and padding', PLAIN.replace(/[^,\n]+/g, '"$&"').replaceAll(',', ', ')],
    ['with title rows', `Load test,,\nExported,2026-11-03 08:00,\nInterval,10,\n,,\n${PLAIN}`],
    ['with a header in a comment', `# ${PLAIN}`],
    ['with a trailing separator', PLAIN.replaceAll('\n', ',\n')],
    ['with a row index', `,${HEADER}\n${lines(3, (i) => `${i},${ROWS[i]}`)}`],
    ['newest first', [HEADER, ...ROWS.toReversed()].join('\n')],
    ['unsorted', [HEADER, ROWS[1], ROWS[2], ROWS[0]].join('\n')],
    ['twice in one file', PLAIN + PLAIN],
    ['in Markdown', `|${HEADER}|\n|---|---|---|\n${lines(3, (i) => `|${ROWS[i]}|`)}`.replaceAll(',', ' | ')],
  ])('is read without a warning %s', async (_, text) => {
    const { values, byId, warnings } = await read(text);
    expect(values).toEqual({ latency: [12.5, 1400.25, 13], load: [1, 2, 3] });
    expect(byId.load.times).toEqual(TIMES);
    expect(warnings).toEqual([]);
  });

  it.each([
    ['a total', 'Total,1425.75,6\n', /1 row skipped as a summary \(line 5/],
    ['a footer', 'Exported by ops\n', /1 row skipped for lack of a valid time/],
    ['a cut row', '2026-11-02T10:00:30Z,1', /the file ends in it/],
    ['a row with too many cells', '2026-11-02T10:00:30Z,1,5,4\n', /more cells than the header/],
    ['a stray quote', '"oops\n', /1 row skipped/],
  ])('skips %s and says so', async (_, last, warning) => {
    const { values, warnings } = await read(PLAIN + last);
    expect(values.load).toEqual([1, 2, 3]);
    expect(warnings).toEqual([expect.stringMatching(warning)]);
  });

  it('reads a row of units and a row of groups', async () => {
    expect((await read('time,heap\n,MiB\n1793613600,5\n1793613610,6\n')).byId.heap.unit).toBe('MiB');
    const { ids } = await read(',cart,,db,\ntime,cpu,mem,cpu,mem\n1793613600,1,2,3,4\n1793613610,1,2,3,4\n');
    expect(ids).toEqual(['cart:cpu', 'cart:mem', 'db:cpu', 'db:mem']);
  });

  it('reads a table without a header, and one with a single column', async () => {
    const { values, warnings } = await read(lines(3, (i) => `${second(i)},${i}`));
    expect(values).toEqual({ column_2: [0, 1, 2] });
    expect(warnings).toEqual([expect.stringContaining('no header row')]);
    expect((await read('latency_ms\n5\n7\n')).values).toEqual({ latency_ms: [5, 7] });
  });

  it('names a column without values, and ignores notes', async () => {
    const { ids, warnings } = await read(
      'time,x,y,note\n1793613600,1,,"ok, so far\nso good"\n1793613610,2,,ok\n',
    );
    expect(ids).toEqual(['x']);
    expect(warnings).toEqual(["m.csv: no numbers under 'y'"]);
  });

  it('keeps columns apart that have the same name', async () => {
    const { values } = await read('time,x,x,mem (MB),mem (%)\n1793613600,1,2,3,4\n');
    expect(values).toEqual({ x: [1], 'x #2': [2], 'mem (MB)': [3], 'mem (%)': [4] });
  });

  it.each([
    ['an empty file', '', /Nothing to read.*Pass CSV/],
    ['a header alone', 'time,latency\n', /has a header .* but no rows/],
    ['a text log', lines(5, (i) => `2026-11-02 10:00:0${i},123 INFO request ${i} done`), /analyze_logs/],
    [
      'a log with numbers between commas',
      lines(5, (i) => `2026-11-02 10:00:0${i},12${i},INFO,worker,done`),
      /analyze_logs/,
    ],
    [
      'a CSV log',
      `time,pid,message\n${lines(5, (i) => `${second(i)},7,lost the leader`)}`,
      /is a log.*analyze_logs/,
    ],
    ['a JSON log', lines(3, (i) => `{"ts":${second(i)},"msg":"ok"}`), /analyze_logs/],
    ['traces', '{"resourceSpans":[]}', /reconstruct_trace/],
    [
      'unquoted decimal commas',
      `time,x\n${lines(4, (i) => `${second(i)},12,5`)}`,
      /line 2 .* more cells.*decimal commas/,
    ],
  ])('rejects %s', async (_, text, message) => {
    await expect(read(text)).rejects.toThrow(message);
  });
});

describe('the cells of a table', () => {
  it.each([
    [['12 ms', '1.2 s', '500 µs', '1m30s'], 'x', [12, 1200, 0.5, 90_000], 'ms'],
    [['1.2 s', '300', '2 min'], 'x_ms', [1200, 300, 120_000], 'ms'],
    [['250 ms', '2'], 'x (s)', [0.25, 2], 's'],
    [['45%', '3.5 %'], 'x', [45, 3.5], '%'],
    [['1.5 GiB', '512 MiB'], 'x', [1.5 * 2 ** 30, 2 ** 29], 'bytes'],
    [['5 MB', '7 MB'], 'x', [5, 7], 'MB'],
    [['950', '1.2 K', '3 Mil'], 'x', [950, 1200, 3e6], undefined],
    [['1.2K req/s', '950 req/s'], 'x', [1200, 950], 'req/s'],
    [['1e3', '−4', "1'200", '1,234,567'], 'x', [1000, -4, 1200, 1_234_567], undefined],
    [['1,234', '5,5'], 'x', [1.234, 5.5], undefined],
    [['1', '', 'N/A', '#DIV/0!', 'null', '-', '2'], 'x', [1, NaN, NaN, NaN, NaN, NaN, 2], undefined],
  ])('%j under %s', async (cells, name, values, unit) => {
    const { series, warnings } = await read(column(cells, name));
    expect(series).toMatchObject([{ values, unit }]);
    expect(warnings).toEqual([]);
  });

  it('names an ambiguous number and its reading', async () => {
    const commas = await read('time,x\n1793613600,"1,234"\n1793613610,999\n');
    expect(commas.values.x).toEqual([1234, 999]);
    expect(commas.warnings).toEqual([
      expect.stringMatching(/'1,234' in column 'x' is ambiguous.*as a thousands/),
    ]);
    const semicolons = await read('time;x\n1793613600;1,234\n1793613610;999\n');
    expect(semicolons.values.x).toEqual([1.234, 999]);
    expect(semicolons.warnings).toEqual([expect.stringContaining('read as a decimal mark')]);
  });

  it('counts cells that are not numbers or have another dimension', async () => {
    const { values, warnings } = await read(column(['1 ms', 'about 2', '3 ms', '4 MB', '5 ms']));
    expect(values.x).toEqual([1, NaN, 3, NaN, 5]);
    expect(warnings).toEqual([
      expect.stringContaining("line 3: 'about 2'"),
      expect.stringContaining("line 5: '4 MB'"),
    ]);
  });
});

describe('the times of a table', () => {
  it.each([
    ['epoch milliseconds', TIMES],
    ['epoch microseconds', TIMES.map((ms) => `${ms}000`)],
    ['epoch nanoseconds', TIMES.map((ms) => `${ms}000000`)],
    ['an offset', ['00', '10', '20'].map((s) => `2026-11-02T11:00:${s}+01:00`)],
    [
      'the layout of Go',
      ['00', '10', '20'].map((s) => `2026-11-02 10:00:${s}.000000000 +0000 UTC m=+60.095282755`),
    ],
    ['dots', ['00', '10', '20'].map((s) => `02.11.2026 10:00:${s}`)],
    ['month names', ['00', '10', '20'].map((s) => `Nov 2, 2026 10:00:${s} AM`)],
  ])('are read with %s', async (_, times) => {
    const { byId, warnings } = await read(timed(times));
    expect(byId.x).toMatchObject({ clock: 'epoch', times: TIMES });
    expect(warnings).toEqual([]);
  });

  it('are read from serial dates, from two columns and in a zone', async () => {
    const serial = await read(timed(['46328.416667', '46328.416782', '46328.416898']));
    expect(serial.byId.x.times).toEqual(TIMES);
    expect(serial.warnings).toEqual([expect.stringContaining('spreadsheet dates')]);
    const split = await read('Date,Time,x\n2026-11-02,11:00,1\n2026-11-02,11:01,2\n', {
      timezone: 'Europe/Berlin',
    });
    expect(split.series).toMatchObject([{ id: 'x', times: [T0, T0 + 60_000] }]);
  });

  it.each([
    ['elapsed_s', [0, 1.5, 3]],
    ['time (ms)', [0, 1500, 3000]],
    ['time', ['00:00:00', '00:00:01.5', '00:00:03']],
  ])('are elapsed under %s', async (name, times) => {
    expect((await read(timed(times, name))).series).toMatchObject([
      { clock: 'elapsed', times: [0, 1500, 3000] },
    ]);
  });

  it('say which order was assumed for an ambiguous date', async () => {
    const { warnings } = await read(timed(['02/03/2020 10:00', '02/03/2020 10:01']));
    expect(warnings).toEqual([expect.stringMatching(/'02\/03\/2020' is ambiguous and was read month first/)]);
  });

  it('take the order from a late row or from another file', async () => {
    const early = Array.from({ length: 2100 }, (_, i) => `02/03/2020 10:00:00.${String(i).padStart(4, '0')}`);
    const late = await read(timed([...early, '25/03/2020 10:00:00']));
    const other = await read({ 'a.csv': timed(['02/03/2020 10:00']), 'b.csv': timed(['25/03/2020 10:00']) });
    for (const { byId, warnings } of [late, other]) {
      expect(byId.x.times[0]).toBe(Date.UTC(2020, 2, 2, 10));
      expect(warnings).toEqual([]);
    }
  });

  it('keep the last value of a time that repeats once', async () => {
    const { values, warnings } = await read(timed([0, 1, 2, 2, 3, 4, 5].map(second)));
    expect(values.x).toEqual([0, 1, 3, 4, 5, 6]);
    expect(warnings).toEqual([expect.stringContaining('the last value was kept')]);
  });

  it('are spread if they are coarser than the rows', async () => {
    const { byId, warnings } = await read(timed([0, 0, 2, 2].map(second)));
    expect(byId.x).toMatchObject({ values: [0, 1, 2, 3], times: [...TIMES, T0 + 30_000] });
    expect(warnings).toEqual([expect.stringContaining('spaced evenly')]);
  });

  it.each(['latency_ms', 'time', 'time_ms', 'elapsed'])('are absent from a benchmark of %s', async (name) => {
    const { series } = await read(`agents,${name}\n2,5\n2,6\n4,\n8,40\nAverage,17\n`);
    expect(series).toMatchObject([
      { id: 'agents', clock: 'rows', times: [1, 2, 3, 4], values: [2, 2, 4, 8] },
      { id: name, clock: 'rows', times: [1, 2, 3, 4], values: [5, 6, NaN, 40] },
    ]);
  });

  it('are not taken from a size that looks like an epoch', async () => {
    const { ids } = await read('heap_bytes,agents\n1700000000,1\n1800000000,2\n1900000000,3\n');
    expect(ids).toEqual(['heap_bytes', 'agents']);
  });
});

describe('the owner of a column', () => {
  it.each([
    ['cart:latency_ms', { id: 'cart:latency_ms', metric: 'latency_ms', node: 'cart', group: 'cart' }],
    ['10.0.0.1:9100:cpu', { metric: 'cpu', node: '10.0.0.1:9100' }],
    ['job:requests:rate5m', { metric: 'job:requests:rate5m', node: undefined }],
    ['instance:cpu', { metric: 'instance:cpu', node: undefined }],
    [
      'up{job="api",instance="a:1"}',
      { id: 'up{instance="a:1",job="api"}', metric: 'up', node: 'a:1', group: 'api' },
    ],
    ['"up{job=""api"", __proto__=""x""}"', { id: 'up{__proto__="x",job="api"}', node: 'api' }],
    ['up{pod="cart-5f6585d649-fnmft"}', { node: 'cart-5f6585d649-fnmft', group: 'cart' }],
    ['up{pod="cart-frontend-proxy"}', { group: undefined }],
    ['avg(load)', { id: 'avg(load)', unit: undefined }],
  ])('%s', async (name, expected) => {
    expect((await read(`Time,${name}\n1793613600,1\n1793613610,2\n`)).series).toMatchObject([expected]);
  });

  it('is the column itself in the export of a panel', async () => {
    const { ids } = await read({ 'CPU-data-2026-11-02 10_05_00.csv': 'Time,web-1,web-2\n1793613600,1,2\n' });
    expect(ids).toEqual(['web-1:CPU', 'web-2:CPU']);
  });
});

describe('a long table', () => {
  it('has a series for each metric and set of labels', async () => {
    const rows = (i) =>
      `${second(i)},cart,cart-1,eu,latency,${i},ms\n${second(i)},cart,cart-2,eu,latency,${i + 5},ms\n${second(i)},db,db-1,us,heap,7,MiB`;
    const { byId, values } = await read(`timestamp,service,pod,region,metric,value,unit\n${lines(2, rows)}`);
    expect(values).toEqual({
      'cart-1:latency{region="eu"}': [0, 1],
      'cart-2:latency{region="eu"}': [5, 6],
      'db-1:heap{region="us"}': [7, 7],
    });
    expect(byId['db-1:heap{region="us"}']).toMatchObject({ node: 'db-1', group: 'db', unit: 'MiB' });
  });

  it('takes a numbered node for a label, but not a count of nodes', async () => {
    const rows = lines(4, (i) => `${second(i >> 1)},${(i % 2) + 1},3`);
    expect((await read(`time,node,nodes\n${rows}`)).ids).toEqual(['1:nodes', '2:nodes']);
  });

  it('is not split by a request id or a changing phase', async () => {
    const rows = lines(8, (i) => `${second(i)},r${i}x,${i < 4 ? 'warmup' : 'steady'},${i}`);
    const { ids, warnings } = await read(`time,request,phase,x\n${rows}`);
    expect(ids).toEqual(['x']);
    expect(warnings).toEqual([expect.stringContaining("label: 'request'")]);
  });

  it('is split by a state that tells its rows apart', async () => {
    const rows = lines(6, (i) => `${second(i >> 1)},${i % 2 ? 'user' : 'idle'},${i}`);
    expect((await read(`time,state,cpu\n${rows}`)).ids).toEqual(['cpu{state="idle"}', 'cpu{state="user"}']);
  });

  it('keeps the series of each variant of a benchmark aligned', async () => {
    const { byId } = await read('design,n,ms\nmesh,2,4\nstar,2,2\nmesh,4,16\nstar,4,4\n');
    expect(byId['n{design="star"}'].times).toEqual([2, 4]);
    expect(byId['ms{design="star"}']).toMatchObject({ times: [2, 4], values: [2, 4] });
  });
});
