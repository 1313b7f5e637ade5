import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readCatalog } from '#catalog/patterns/read-catalog';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const { patterns, signals } = readCatalog(join(ROOT, 'patterns'));

/** The string literals that could be ids, for each source file. */
const literalsByFile = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !file.endsWith('generated-names.ts'))
  .map((file) => readFileSync(join(ROOT, 'src', file), 'utf8'))
  .map((source) => new Set([...source.matchAll(/'([a-z\d-]+)'/g)].map(([, literal]) => literal)));

function isNamedInSource(...ids: string[]): boolean {
  return literalsByFile.some((literals) => ids.every((id) => literals.has(id)));
}

it('has only signals that state a fault, or that a source file or a pattern names', () => {
  const references = [...patterns.values()].flatMap((pattern) => [...pattern.signals, ...pattern.reasons]);
  const stated = [...patterns.values()].flatMap((pattern) => pattern.stated.flatMap((row) => row.signals));
  const referenced = new Set([...references.map(({ signal }) => signal), ...stated]);
  // Any known signal excuses an error during a planned restart, so no code names this one.
  referenced.add('planned-maintenance');
  const harmless = [...signals.values()].filter(({ tone }) => tone !== 'bad').map(({ signal }) => signal);
  expect(harmless.filter((id) => !referenced.has(id) && !isNamedInSource(id))).toEqual([]);
});
