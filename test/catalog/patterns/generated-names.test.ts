import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readCatalog } from '#catalog/patterns/read-catalog';

const WIDTH = 110;
const pathOf = (name: string) => fileURLToPath(new URL(`../../../${name}`, import.meta.url));

/** `head` and the union of some names, wrapped. */
function union(head: string, names: string[], indent: string): string[] {
  const lines = [head];
  for (const [index, name] of names.toSorted().entries()) {
    const member = `${index > 0 ? ' |' : ''} '${name}'`;
    lines.push(`${lines.at(-1).length + member.length < WIDTH ? lines.pop() : indent}${member}`);
  }
  return [...lines.slice(0, -1), `${lines.at(-1)}${names.length > 0 ? '' : ' never'};`];
}

it('generated-names.ts has the names of the catalog; `npm run generate` rewrites it', async () => {
  const { signals, patterns } = readCatalog(pathOf('patterns'));
  const lines = [
    '// Written from patterns/ by `npm run generate`. Do not edit.',
    '// biome-ignore-all format: one name per line would be several times as long',
    '',
    ...union('export type CatalogSignal =', [...signals.keys()], ' '),
    '',
    ...union('export type PatternSlug =', [...patterns.keys()], ' '),
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(
    pathOf('src/catalog/patterns/generated-names.ts'),
  );
});
