import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { packageFile } from '#common/package-files';

const CLI = fileURLToPath(packageFile('dist/cli.js'));
const LOGS = fileURLToPath(packageFile('sessions/etcd-leader-cut-off/logs'));

const analyze = (...flags) =>
  execFileSync(process.execPath, [...flags, CLI, 'analyze', LOGS], { encoding: 'utf8' });

describe('the built program', () => {
  it('gives the same page if V8 refuses its compiled code, as under other flags', () => {
    const page = analyze();
    expect(page).toMatch(/^Root cause: /);
    expect(analyze('--no-lazy-feedback-allocation')).toBe(page);
  });
});
