import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const readJson = (path) => JSON.parse(read(path));

describe('the manifests', () => {
  it('agree with the package on version and names', () => {
    const { name, version, mcpName } = readJson('package.json');
    const server = readJson('server.json');
    expect(server).toMatchObject({ version, packages: [{ identifier: name, version }] });
    expect(server.name).toBe(mcpName);
    expect(readJson('package-lock.json')).toMatchObject({ version, packages: { '': { version } } });
    expect(server.description.length).toBeLessThanOrEqual(100);
    expect(readJson('.claude-plugin/plugin.json').version).toBe(version);
  });

  it("give the plugin the budget that the manual states, unless the user's variable is set", () => {
    const { env } = readJson('.claude-plugin/plugin.json').mcpServers.dsdebug;
    const [, budgetMs] = /^\$\{DSDEBUG_BUDGET_MS:-(\d+)\}$/.exec(env.DSDEBUG_BUDGET_MS);
    expect(read('docs/install.md')).toContain(`to ${budgetMs / 60_000} minutes`);
  });

  it('ask for the Node versions that the manual states', () => {
    expect(read('docs/install.md')).toContain(readJson('package.json').engines.node);
  });
});
