import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { every, service } from '../../synthetic/write-log.ts';
import { runCommand } from '../run-command.ts';

const DEMO = fileURLToPath(new URL('../../../sessions/etcd-leader-cut-off/logs', import.meta.url));
const work = (toS = 1200) => every(1, 0, toS, 'info "request done"');
const NOISE = every(17, 0.5, 1200, 'error "coupon is unknown"');
const BURST = every(1, 900.5, 1200, 'error "tariff has no zone"');
const ENDED = every(1, 900.5, 1000, 'error "tariff has no zone"');
const api = (...blocks: string[]) => temporaryFolder({ 'api.log': service('api')(work(), ...blocks) });

async function analyze(...args: string[]) {
  const { status, stdout } = await runCommand(['analyze', ...args, '--json']);
  return { status, bytes: Buffer.byteLength(stdout.trim()), ...JSON.parse(stdout) };
}

describe('--fail-on high', () => {
  it('fails for a lasting burst of errors that no pattern explains', async () => {
    const { status, findings, verdict } = await analyze(api(NOISE, BURST), '--fail-on', 'high');
    expect([status, findings[0].pattern]).toEqual([1, 'program-error']);
    expect(verdict).not.toMatch(/root cause/i);
  });

  it('passes for steady noise', async () => {
    const { status, steady } = await analyze(api(NOISE), '--fail-on', 'high');
    expect([status, steady]).toEqual([0, [expect.stringContaining('coupon is unknown')]]);
  });

  it('fails for a finding that does not fit into the answer', async () => {
    const logs = api(every(1, 700.5, 704, 'error "invoice lacks a currency"'), ENDED);
    const { status, findings = [] } = await analyze(
      logs,
      '--fail-on=high',
      '--max-bytes=2000',
      '--symptom=invoice currency',
    );
    expect(findings.map(({ severity }) => severity).join()).not.toMatch(/high|critical/);
    expect(status).toBe(1);
  });
});

it('--symptom puts the episode that fits it first', async () => {
  const logs = api(every(1, 200.5, 260, 'error "invoice lacks a currency"'), ENDED);
  expect((await analyze(logs)).episodes[0].summary).toContain('tariff');
  expect((await analyze(logs, '--symptom', 'invoices, without a currency')).episodes[0].summary).toContain(
    'invoice',
  );
});

describe('the default answer', () => {
  it('has at most 16,000 bytes, and gives more or less on request', async () => {
    const usual = await analyze(DEMO);
    const [short, long] = [
      await analyze(DEMO, '--max-bytes=8000'),
      await analyze(DEMO, '--max-bytes=40000', '--detail=full'),
    ];
    expect(short.bytes).toBeLessThanOrEqual(8000);
    expect(usual.bytes).toBeLessThanOrEqual(16_000);
    expect(short.findings[0].pattern).toBe('network-partition');
    expect(short.changes.length).toBeLessThan(usual.changes.length);
    expect(long.bytes).toBeGreaterThan(16_000);
  });
});
