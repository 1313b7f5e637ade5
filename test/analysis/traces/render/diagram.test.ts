import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { drawDiagram } from '#analysis/traces/render/diagram';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';
import { reconstruct } from '../fixtures.ts';

const EVIL = '</script><script>alert(1)</script>"\'&\u202e\u001b[31m';
const START_US = 1_700_000_000_000_000;
const SPANS = [
  {
    traceId: 'f1',
    id: '1',
    kind: 'SERVER',
    name: `GET ${EVIL}`,
    timestamp: START_US,
    duration: 10_000,
    localEndpoint: { serviceName: 'web' },
  },
  {
    traceId: 'f1',
    id: '2',
    parentId: '1',
    kind: 'SERVER',
    name: 'load; all: #1',
    timestamp: START_US + 2000,
    duration: 6000,
    localEndpoint: { serviceName: 'db' },
    tags: { error: 'password=hunter2abc' },
  },
];
const CLOCKS = 'a {"a":1}\nstart\nb {"a":1, "b":1}\ngot <b>it</b>\n';

async function draw(
  kind: string,
  name?: string,
  files: Record<string, unknown> = { 'a.json': [SPANS] },
  request = {},
): Promise<{ text: string; file: string }> {
  const found = await reconstruct(files, { visualize: 'tree', ...request });
  const baseFolder = realpathSync(temporaryFolder());
  const path = name && join(baseFolder, name);
  const shown = await drawDiagram(
    found,
    { paths: ['.'], visualize: kind, format: 'fields', ...request, max_bytes: 15_000 },
    path,
    {
      baseFolder,
    },
  );
  return { text: shown?.text ?? '', file: shown?.path ? readFileSync(shown.path, 'utf8') : '' };
}

/** A call from `web` with no server span. */
const call = (id: string, more = {}) => ({
  ...SPANS[0],
  id,
  parentId: '1',
  kind: 'CLIENT',
  name: 'charge',
  timestamp: START_US + 8500,
  duration: 1000,
  ...more,
});
const REFUSED = { tags: { error: 'refused' } };
const TO_PAY = { remoteEndpoint: { serviceName: 'pay' } };
/** Another trace, in which the call is answered. */
const answered = (traceId: string, serviceName: string) => [
  call('7', { traceId, parentId: undefined }),
  call('8', { traceId, parentId: '7', kind: 'SERVER', localEndpoint: { serviceName } }),
];

describe('calls without a server span in a sequence diagram', () => {
  const sequence = async (...spans) =>
    (await draw('sequence', undefined, { 'a.json': [SPANS[0], ...spans] }, { trace_id: 'f1' })).text;

  it.each([
    ['the peer that it names', [call('3', { ...REFUSED, ...TO_PAY })], 'pay'],
    ['the service that answers it elsewhere', [call('3', REFUSED), ...answered('f2', 'bank')], 'bank'],
    ['an unknown service', [call('3', REFUSED)], '(unknown service)'],
    [
      'an unknown service if several answer it',
      [call('3', REFUSED), ...answered('f2', 'bank'), ...answered('f3', 'shop')],
      '(unknown service)',
    ],
    [
      'its peer once if it is wrapped',
      [call('3', REFUSED), call('4', { ...REFUSED, ...TO_PAY, parentId: '3' })],
      'pay',
    ],
  ])('go to %s', async (_, spans, receiver) => {
    expect((await sequence(...spans)).split('\n').slice(2)).toEqual([
      `  participant s2 as ${receiver}`,
      '  s1-xs2: charge (failed after 1 ms, no server span, refused)',
    ]);
  });

  it.each([
    ['succeeded', [call('3', TO_PAY)]],
    ['is not a call', [call('3', { ...REFUSED, kind: undefined })]],
    ['was answered', [call('3', REFUSED), { ...SPANS[1], parentId: '3' }]],
  ])('leave out a span that %s', async (_, spans) => {
    expect(await sequence(...spans)).not.toContain('no server span');
  });
});

describe('flow diagrams', () => {
  const files = { 'a.json': [...SPANS, call('3', { ...REFUSED, ...TO_PAY }), ...answered('f2', 'pay')] };

  it('show each service with its callees, above the top trace', async () => {
    const { text } = await draw('tree', undefined, files, { analyze_flow: true });
    expect(text.split('\n').slice(0, 6)).toEqual([
      'Flows',
      '  web',
      '! -> pay (2 calls, 1 failed, 1 without a server span, p95 1 ms)',
      '! -> db (1 call, 1 failed, p95 6 ms)',
      '',
      'Trace f1',
    ]);
  });

  it('are a Mermaid sequence unless a trace is requested', async () => {
    const sequence = async (request) =>
      (await draw('sequence', undefined, files, { analyze_flow: true, ...request })).text;
    expect(await sequence({})).toContain('  s1-xs2: 2 calls, 1 failed');
    expect(await sequence({ trace_id: 'f1' })).not.toContain('2 calls');
  });

  it('mark a loop and report hidden edges', async () => {
    const ring = (length: number) => ({
      'a.json': Array.from({ length: length + 1 }, (_, i) => ({
        ...SPANS[0],
        id: `${i + 1}`,
        parentId: i > 0 ? `${i}` : undefined,
        localEndpoint: { serviceName: `s${i % length}` },
      })),
    });
    expect((await draw('tree', undefined, ring(3), { analyze_flow: true })).text).toMatch(
      /-> s0 \(.*, loop\)/,
    );
    const { text } = await draw('tree', undefined, ring(200), { analyze_flow: true });
    expect(text).toMatch(/^\.\.\. \d+ more edges$/m);
    expect(Buffer.byteLength(text)).toBeLessThan(5000);
  });

  it('are left out unless flows were requested', async () => {
    expect((await draw('tree', undefined, files)).text).not.toContain('Flows');
    expect((await reconstruct(files, { visualize: 'tree' })).answer.flows).toBeUndefined();
  });
});

describe('text diagrams', () => {
  it('show the tree with its critical path and failures', async () => {
    const { text } = await draw('tree');
    const [, first = '', second = ''] = text.split('\n');
    expect(first).toMatch(/^\* +0 +10 +4 {2}web GET /);
    expect(second).toBe('*      2      6      6    db load; all: #1  error: password=[REDACTED]');
  });

  it('show bars on a time axis', async () => {
    const { text } = await draw('timeline');
    const bars = text
      .split('\n')
      .slice(1)
      .map((line) => line.slice(1, 49));
    expect(bars[0]).toMatch(/^#{9,10}=+#{9,10}$/);
    expect(bars[1]).toMatch(/^ {9}#{28,30} +$/);
  });

  it('show calls as a Mermaid sequence with sanitized names', async () => {
    const { text } = await draw('sequence');
    expect(text).toBe(
      [
        'sequenceDiagram',
        '  participant s1 as web',
        '  participant s2 as db',
        '  s1->>s2: load all 1',
        '  s2--xs1: failed after 6 ms',
      ].join('\n'),
    );
  });

  it('show vector clocks as a space-time diagram', async () => {
    const { text } = await draw('space-time', undefined, { 'a.log': CLOCKS });
    expect(text.split('\n').map((line) => line.replace(/ +/g, ' '))).toEqual([
      'a b ',
      '1 | start',
      '| 1 got <b>it</b> <- a:1',
    ]);
  });

  it('explain why there is nothing to draw', async () => {
    expect((await draw('tree', undefined, { 'a.log': CLOCKS })).text).toContain('no spans were read');
    expect((await draw('space-time')).text).toContain('no log with vector clocks');
  });

  it('stay within the byte limit and report hidden spans', async () => {
    const many = Array.from({ length: 500 }, (_, i) => ({
      ...SPANS[1],
      id: `c${i}`,
      name: `load ${i}`,
      parentId: '1',
      timestamp: START_US + i,
    }));
    const { text } = await draw('tree', undefined, { 'a.json': [[SPANS[0], ...many]] });
    expect(Buffer.byteLength(text)).toBeLessThan(5000);
    expect(text).toMatch(/… \d+ spans/);
  });
});

describe('SVG files', () => {
  it('hold the waterfall, with escaped and masked text', async () => {
    const { file } = await draw('none', 'trace.svg');
    expect(file).toMatch(/^<svg [\s\S]*<\/svg>$/m);
    expect(file).not.toMatch(/<script|\u202e|\u001b|hunter2|NaN/);
    expect(file).toContain('&lt;/script&gt;');
    expect(file.match(/class="span[^"]*"/g)).toEqual(['class="span"', 'class="span error"']);
  });

  it('draw vector clocks where there are no spans', async () => {
    const { file } = await draw('html', 't.svg', { 'a.log': CLOCKS });
    expect(file).toContain('class="message"');
    expect(file).toContain('got &lt;b&gt;it&lt;/b&gt;');
  });
});
