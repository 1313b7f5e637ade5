import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import * as z from 'zod';
import { coordinationFile } from '#catalog/patterns/coordination-schema';
import { patternFile, symptomsFile } from '#catalog/patterns/pattern-schema';
import { productsFile } from '#catalog/patterns/product-schema';
import { runnersFile } from '#catalog/patterns/runner-schema';
import { signalFile } from '#catalog/patterns/signal-schema';
import { ordinaryFile, wordsFile } from '#catalog/patterns/word-schema';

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
