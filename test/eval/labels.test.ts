import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { loadCatalog } from '#catalog/patterns/load-catalog';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const TRUTH = z.strictObject({
  system: z.string().min(1),
  pattern: z.string(),
  also: z.array(z.string()),
  culprits: z.array(z.string()),
  culprits_accepted: z.array(z.string()).optional(),
  start: z.iso.datetime().nullable(),
  end: z.iso.datetime().nullable(),
});

describe('labels of the project’s recordings', () => {
  const labeled = ['sessions', 'test/golden'].flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .filter((name) => existsSync(join(ROOT, folder, name, 'logs')))
      .map((name) => `${folder}/${name}/truth.json`)
      .filter((path) => existsSync(join(ROOT, path))),
  );

  it('cover five systems and a healthy run', () => {
    const truths = labeled.map((path) => TRUTH.parse(JSON.parse(readFileSync(join(ROOT, path), 'utf8'))));
    expect(new Set(truths.map(({ system }) => system)).size).toBeGreaterThanOrEqual(5);
    expect(truths.some(({ pattern }) => pattern === 'none')).toBe(true);
  });

  it.each(labeled)('%s names a pattern, nodes and a time', (path) => {
    const truth = TRUTH.parse(JSON.parse(readFileSync(join(ROOT, path), 'utf8')));
    if (truth.pattern === 'none') {
      expect([truth.culprits, truth.start]).toEqual([[], null]);
      return;
    }
    const { patterns } = loadCatalog();
    expect([truth.pattern, ...truth.also].filter((slug) => !patterns.has(slug))).toEqual([]);
    expect(truth.culprits.length).toBeGreaterThan(0);
    expect(Date.parse(truth.end ?? '')).toBeGreaterThan(Date.parse(truth.start ?? ''));
  });
});
