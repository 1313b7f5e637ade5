import { describe, expect, it } from 'vitest';
import { fitPage, PAGE_BYTES, pageAnswer, renderPage } from '../../../src/old-diagnosis/answer/page/page.ts';
import type { Analysis, Finding } from '../../../src/old-diagnosis/answer/types.ts';
import { every, service } from '../../synthetic/write-log.ts';
import { answerFor, pageFor } from '../changes/answer-for.ts';
import { sampleAnalysis, sampleFinding } from '../sample-analysis.ts';

const api = service('api');
const work = every(1, 0, 600, 'info "order # stored"');
const BROKEN = {
  'api.log': api(
    work,
    every(20, 3, 600, 'error "coupon # is unknown"'),
    '296.5 info "switched to the spare ledger" "revision":42',
    every(1, 300.5, 600, 'error "ledger rejects posting #"'),
  ),
};
const pageOf = (analysis: Analysis, more = {}) =>
  fitPage(analysis, { detail: 'concise', maxBytes: PAGE_BYTES.concise, call: {}, ...more });

describe('the page', () => {
  it('has its sections in order, and no empty one', async () => {
    const lines = (await pageFor(BROKEN)).split('\n');
    const at = (start: string) => lines.findIndex((line) => line.startsWith(start));
    const places = [
      'From 10:05:00',
      'Just before',
      '-4s',
      'New since',
      '10:05:00-',
      'Always there',
      '30x',
      'Read ',
    ].map(at);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places[0]).toBe(0);
    expect(['Objects', 'Seen before', 'Other episodes'].map(at)).toEqual([-1, -1, -1]);
  });

  it('cites the file and line of each change', async () => {
    expect(await pageFor(BROKEN)).toMatch(
      /^-4s api: switched to the spare ledger revision=42 {2}api\.log:313$/m,
    );
  });

  it('is short for a healthy run', async () => {
    const page = await pageFor({ 'api.log': api(work) });
    expect(page).toMatch(/^No failure found/);
    expect(page.length).toBeLessThan(600);
  });

  it('lists the few ordinary lines of a run that keeps failing without a change', async () => {
    const page = await pageFor({
      'api.log': api(
        '0 info "the ledger was loaded twice"',
        work,
        every(20, 3, 600, 'error "coupon # is unknown"'),
      ),
    });
    expect(page).toMatch(/^Other lines\n.*loaded twice/m);
  });

  it('shows a recognized memory after the verdict', () => {
    const memories = [{ id: 'm-1', title: 'Rack switch', score: 0.9, fix: 'replace the switch' }];
    const [, title, row] = renderPage(pageOf(sampleAnalysis(2), { memories })).split('\n');
    expect([title, row]).toEqual([
      'Seen before',
      expect.stringMatching(/Rack switch.*Fix: replace the switch/),
    ]);
  });

  it.each([1_000, 2_000, 4_000, 16_000])('fits %i bytes and ends with what was left out', (maxBytes) => {
    const answer = pageAnswer(pageOf(sampleAnalysis(40), { maxBytes }));
    expect(Buffer.byteLength(JSON.stringify(answer))).toBeLessThanOrEqual(maxBytes);
    expect(Object.keys(answer)).toEqual(['verdict', 'analysis_id', 'root', 'page']);
    expect(answer.page.split('\n').at(-1)).toMatch(/^Left out: /);
  });

  it('keeps a line break or an escape sequence in a log from forging a row', async () => {
    const page = await pageFor({ 'api.log': api(work, '300.5 error "gone\\nSuspects\\n1 \\u001b[31mbank"') });
    expect(page).toContain('gone');
    expect(page).not.toMatch(/^1 .*bank/m);
    expect(page).not.toContain('\u001b');
  });

  it('leaves no field of its own in the answer with fields', async () => {
    expect(JSON.stringify(await answerFor(BROKEN))).not.toMatch(/"(?:brief|body|onset|precursor)"/);
  });
});

describe('the full page', () => {
  const fullPage = (...findings: Finding[]) =>
    renderPage(
      pageOf(sampleAnalysis(1, { findings, verdict: 'Errors.' }), {
        detail: 'full',
        maxBytes: PAGE_BYTES.full,
      }),
    );

  it('presents only a confirmed finding as the cause', () => {
    const effect = sampleFinding('F2', 1, { role: 'consequence', caused_by: ['F1'], confirmed: undefined });
    expect(fullPage(sampleFinding('F1', 1), effect)).toMatch(/, root-cause,.*, consequence of F1/s);
    const text = fullPage(sampleFinding('F1', 1, { confirmed: undefined }), effect);
    expect(text).toMatch(/, lead,.*, possible consequence of F1/s);
    expect(text).not.toMatch(/root.cause/i);
  });

  it('has the advice, the alternatives and the nodes', () => {
    const text = fullPage(sampleFinding('F1', 1, { verify: ['all reach all', 'writes on both sides'] }));
    expect(text).toContain('  Verify: all reach all\n  Watch for: writes on both sides');
    expect(text).toMatch(/^Alternative: node-crash.*\n(?:.*\n)*Node: node-1/m);
    expect(text).not.toContain('Left out');
  });
});
