import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { etcd, every } from './write-log.ts';

const start = (s: number): string =>
  `${s} info "starting an etcd server" "name":"etcd1"\n${s + 0.5} info "ready to serve client requests"`;
const work = (from: number, to: number): string => every(1, from, to, 'info "applied request" "index":#');
const crashAfter = (level: string) =>
  diagnoseLogs({
    'etcd1.log': etcd(
      start(0),
      work(1, 60),
      `60 ${level} "failed to commit tx" "error":"no space left on device"`,
      start(85),
      work(86, 120),
    ),
  }).find(({ pattern }) => pattern === 'node-crash');

describe('the last record before a crash', () => {
  it('is its first evidence where it is fatal', () => {
    const crash = crashAfter('fatal');
    expect(crash?.summary).toMatch(/^etcd1 died/);
    expect(crash?.evidence[0]?.text).toContain('failed to commit tx');
  });

  it('is no goodbye where it is a mere error', () => {
    expect(crashAfter('error')?.summary).toMatch(/^etcd1 stopped without a goodbye/);
  });
});

describe('a crash report', () => {
  it('is quoted by its error, not by the place of the throw', () => {
    const report =
      "/app/shop.js:3\n  throw err;\n  ^\n\nError: Cannot find module 'pg'\n    at main (/app/shop.js:3:9)\n";
    expect(diagnoseLogs({ 'shop.log': report })[0]?.evidence).toMatchObject([
      { line: 5, text: "Error: Cannot find module 'pg'" },
    ]);
  });
});
