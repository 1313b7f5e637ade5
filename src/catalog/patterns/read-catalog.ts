/**
 * Reads and validates the YAML sources of the catalog: its *signals* (events that logs report), its *failure
 * patterns* (known failures) and its word lists. Errors are collected, so that an author sees them all at once.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type * as z from 'zod';
import { counted } from '#common/plural';
import type { Catalog } from './catalog.ts';
import { CATEGORIES } from './categories.ts';
import { coordinationFile } from './coordination-schema.ts';
import type { PatternId, Signal } from './names.ts';
import { type PatternEntry, patternFile, symptomsFile } from './pattern-schema.ts';
import { productsFile } from './product-schema.ts';
import { readYaml } from './read-yaml.ts';
import { runnersFile } from './runner-schema.ts';
import { type SignalEntry, signalFile } from './signal-schema.ts';
import { ordinaryFile, wordsFile } from './word-schema.ts';

/** An invalid catalog. The message has one line per problem. */
export class CatalogError extends Error {
  override readonly name = 'CatalogError';
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(`The pattern catalog has ${counted(problems.length, 'problem')}:\n${problems.join('\n')}`);
    this.problems = problems;
  }
}

/**
 * Reads all YAML files of a catalog folder: `signals/*.yaml`, `<category>/<slug>.yaml` with its
 * `<slug>.symptoms.yaml`, `words.yaml`, `products.yaml`, `coordination.yaml`, `runners.yaml` and `ordinary.yaml`; the last
 * five may be missing.
 * References between entries are not followed here; see `checkReferences`.
 * @throws CatalogError that names file, line, entry and key of each problem
 */
export function readCatalog(folder: string): Catalog {
  const problems: string[] = [];
  for (const name of foldersIn(folder)) {
    if (name === 'signals' || CATEGORIES.some((category) => category === name)) continue;
    problems.push(`${name}/: is not a category; valid categories are ${CATEGORIES.join(', ')}`);
  }
  const signals = readSignals(folder, problems);
  const patterns = readPatterns(folder, problems);
  const words = readOne(folder, 'words.yaml', wordsFile, problems);
  const products = readOne(folder, 'products.yaml', productsFile, problems);
  const coordination = readOne(folder, 'coordination.yaml', coordinationFile, problems);
  const runners = readOne(folder, 'runners.yaml', runnersFile, problems);
  const ordinary = readOne(folder, 'ordinary.yaml', ordinaryFile, problems);
  if (problems.length > 0) throw new CatalogError(problems);
  return {
    signals,
    patterns,
    words: words ?? {
      negators: [],
      fillers: [],
      requests: [],
      guesses: [],
      dismissals: [],
      telling: [],
      failures: [],
      settings: [],
      work: [],
      outcomes: {},
      concepts: {},
    },
    products: products ?? productsFile.parse({}),
    coordination: coordination ?? { events: {}, names: {}, qualifiers: {} },
    runners: runners ?? [],
    ordinary: ordinary ?? [],
  };
}

function readOne<T extends z.ZodType>(
  folder: string,
  name: string,
  schema: T,
  problems: string[],
): z.infer<T> | undefined {
  const path = join(folder, name);
  return existsSync(path) ? readYaml(schema, name, readFileSync(path, 'utf8'), problems) : undefined;
}

function readSignals(folder: string, problems: string[]): Map<Signal, SignalEntry> {
  const signals = new Map<Signal, SignalEntry>();
  const definedIn = new Map<Signal, string>();
  for (const file of yamlFiles(join(folder, 'signals'))) {
    const name = `signals/${file}`;
    const entries = readOne(folder, name, signalFile, problems) ?? [];
    for (const entry of entries) {
      const earlier = definedIn.get(entry.signal);
      if (earlier !== undefined)
        problems.push(`${name}: signal ${entry.signal} is already defined in ${earlier}`);
      definedIn.set(entry.signal, name);
      signals.set(entry.signal, entry);
    }
  }
  return signals;
}

function readPatterns(folder: string, problems: string[]): Map<PatternId, PatternEntry> {
  const patterns = new Map<PatternId, PatternEntry>();
  for (const category of CATEGORIES) {
    const files = yamlFiles(join(folder, category));
    for (const file of files) {
      const name = `${category}/${file}`;
      const stem = file.replace(/(?:\.symptoms)?\.yaml$/, '');
      const companion = `${stem}.symptoms.yaml`;
      if (file === companion) {
        if (!files.includes(`${stem}.yaml`))
          problems.push(`${name}: has no pattern ${stem}.yaml next to it; rename or remove the file`);
        continue;
      }
      if (!files.includes(companion))
        problems.push(`${name}: needs ${companion} next to it, with the pattern's symptoms and accounts`);
      const pattern = readOne(folder, name, patternFile, problems);
      const symptoms = readOne(folder, `${category}/${companion}`, symptomsFile, problems);
      if (pattern === undefined || symptoms === undefined) continue;
      if (pattern.id !== stem)
        problems.push(`${name}: id is ${pattern.id}; the file must be called ${pattern.id}.yaml`);
      const other = patterns.get(pattern.id);
      if (other !== undefined)
        problems.push(`${name}: pattern ${pattern.id} is already defined in ${other.category}`);
      patterns.set(pattern.id, { ...pattern, ...symptoms, category });
    }
  }
  return patterns;
}

function foldersIn(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name);
}

function yamlFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .sort();
}

/** One problem for each reference from a pattern to a signal or pattern that does not exist. */
export function checkReferences(catalog: Catalog): string[] {
  const problems: string[] = [];
  for (const pattern of catalog.patterns.values()) {
    const name = `${pattern.category}/${pattern.id}.yaml`;
    const checkSignal = (key: string, signal: Signal): void => {
      if (!catalog.signals.has(signal))
        problems.push(`${name}: ${key}: no signal ${signal} in signals/*.yaml`);
    };
    const checkPattern = (key: string, slug: PatternId): void => {
      if (slug === pattern.id) problems.push(`${name}: ${key}: names the pattern itself`);
      else if (!catalog.patterns.has(slug))
        problems.push(`${name}: ${key}: no pattern ${slug} in the catalog`);
    };
    for (const key of ['signals', 'reasons'] as const)
      for (const [i, { signal }] of pattern[key].entries()) checkSignal(`${key}[${i}].signal`, signal);
    for (const [i, { signals }] of pattern.stated.entries())
      for (const signal of signals) checkSignal(`stated[${i}].signals`, signal);
    for (const [i, { expect }] of pattern.cases.confusable.entries())
      checkPattern(`cases.confusable[${i}].expect`, expect);
    for (const [i, slug] of pattern.causes.entries()) checkPattern(`causes[${i}]`, slug);
    for (const [i, other] of pattern.confusable.entries())
      checkPattern(`confusable[${i}].pattern`, other.pattern);
  }
  return problems;
}
