import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import * as z from 'zod';
import { coordinationFile } from '../../../src/catalog/patterns/coordination-schema.ts';
import { patternFile, symptomsFile } from '../../../src/catalog/patterns/pattern-schema.ts';
import { productsFile } from '../../../src/catalog/patterns/product-schema.ts';
import { runnersFile } from '../../../src/catalog/patterns/runner-schema.ts';
import { signalFile } from '../../../src/catalog/patterns/signal-schema.ts';
import { ordinaryFile, wordsFile } from '../../../src/catalog/patterns/word-schema.ts';

/** Editors check the YAML files against these. `npx vitest run test/catalog/patterns -u` regenerates them. */
it.each([
  ['signals.schema.json', signalFile],

  ['pattern.schema.json', patternFile],
  ['symptoms.schema.json', symptomsFile],
  ['words.schema.json', wordsFile],
  ['products.schema.json', productsFile],
  ['coordination.schema.json', coordinationFile],
  ['runners.schema.json', runnersFile],
  ['ordinary.schema.json', ordinaryFile],
])('%s matches the schema of the loader', async (file, schema) => {
  const json = z.toJSONSchema(schema, { io: 'input' });
  const path = fileURLToPath(new URL(`../../../patterns/${file}`, import.meta.url));
  await expect(`${JSON.stringify(json, null, 2)}\n`).toMatchFileSnapshot(path);
});
