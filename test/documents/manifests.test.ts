import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const readJson = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'));

describe('the manifests', () => {
  it('agree with the package on version and names', () => {
    const { name, version, mcpName } = readJson('package.json');
    const server = readJson('server.json');
    expect(server).toMatchObject({ name: mcpName, version, packages: [{ identifier: name, version }] });
    expect(server.description.length).toBeLessThanOrEqual(100);
    expect(readJson('.claude-plugin/plugin.json').version).toBe(version);
  });
});
