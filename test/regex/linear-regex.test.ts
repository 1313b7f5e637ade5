import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, inject, it } from 'vitest';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { type Expression, findNonlinear, hashOf } from './find-nonlinear.ts';
import { regexLiterals } from './regex-literals.ts';

const SRC = fileURLToPath(new URL('../../src', import.meta.url));
/** The hashes of the expressions that were found linear. `npm run prove:regex` rewrites it. */
const PROVEN = new URL('proven.txt', import.meta.url);
const MODE = inject('mode');
/** `npm run test:full` takes no verdict on trust. */
const known = new Set(MODE === 'full' ? [] : readFileSync(PROVEN, 'utf8').split('\n'));

/** Expressions that the checker does not find linear, and why each is harmless. */
const EXEMPT: Record<string, string> = {
  '([A-Za-z][\\w:.-]{0,60})=(?:"([^"]{0,1000})"|\'([^\']{0,1000})\')':
    'every repeat is bounded, and none overlaps the next',
};

function readLiterals(name: string): Expression[] {
  const code = readFileSync(`${SRC}/${name}`, 'utf8');
  return regexLiterals(code).map(({ line, ...expression }) => ({ ...expression, place: `${name}:${line}` }));
}

/** The expressions that are constructed while a module loads, or while `run` runs. */
async function captureConstructed(
  name: string,
  run = (): unknown => import(`${SRC}/${name}`),
): Promise<Expression[]> {
  const built: Expression[] = [];
  const Original = globalThis.RegExp;
  globalThis.RegExp = new Proxy(Original, {
    construct(target, args: [string, string?]) {
      built.push({ source: args[0], flags: args[1] ?? '', place: `${name} (built)` });
      return new target(...args);
    },
  });
  try {
    await run();
  } finally {
    globalThis.RegExp = Original;
  }
  return built.filter(({ source }) => typeof source === 'string');
}

const files = readdirSync(SRC, { recursive: true })
  .map(String)
  .filter((name) => name.endsWith('.ts'));
const literals = files.flatMap(readLiterals);
const builders = files.filter((name) => readFileSync(`${SRC}/${name}`, 'utf8').includes('new RegExp('));

describe('regular expressions', () => {
  it('are extracted from source code, ignoring comments and strings', () => {
    expect(literals.length).toBeGreaterThan(100);
    for (const { source, flags, place } of literals)
      expect(() => new RegExp(source, flags), place).not.toThrow();
    const code = [
      'const a = b / c; // not /this/',
      'const d = `$' + '{e.map((f) => `<i>/g/</i>`)}/h/`;',
      "x(/[/]\\/y/gi, '/z/');",
    ].join('\n');
    expect(regexLiterals(code)).toEqual([{ source: '[/]\\/y', flags: 'gi', line: 3 }]);
  });

  it('are linear in the length of the text, in the code and in the product catalog', async () => {
    const built: Expression[] = [];
    for (const name of builders) built.push(...(await captureConstructed(name)));
    expect(built.length).toBeGreaterThanOrEqual(builders.length);

    const { parseRegexEntry } = await import('#catalog/patterns/regex-entry');
    const compileAll = (value: unknown): RegExp[] => {
      if (typeof value === 'object' && value !== null) return Object.values(value).flatMap(compileAll);
      const parsed = typeof value === 'string' ? parseRegexEntry(value) : undefined;
      return parsed ? [new RegExp(parsed.source, parsed.flags)] : [];
    };
    const { products, runners } = loadCatalog();
    const ofCatalog = await captureConstructed('patterns/', () => compileAll([products, runners]));
    expect(ofCatalog.length).toBeGreaterThan(products.listening_ports.length);

    const expressions = [...literals, ...built, ...ofCatalog].filter(
      ({ source }) => !Object.hasOwn(EXEMPT, source),
    );
    const { problems, linear } = await findNonlinear(expressions, known);
    if (MODE === 'prove') writeFileSync(PROVEN, `${linear.sort().join('\n')}\n`);
    expect(problems).toEqual([]);
  });

  it('that are exempt still exist', () => {
    const sources = new Set(literals.map(({ source }) => source));
    expect(Object.keys(EXEMPT).filter((source) => !sources.has(source))).toEqual([]);
  });
});

describe('the check', () => {
  const of = (source: string, flags = ''): Expression => ({ source, flags, place: 'here' });

  it('detects expressions that are not linear, and lists no hash for them', async () => {
    const { problems, linear } = await findNonlinear([of('(a+)+b'), of('x*x*y'), of('(?<!x)x*x*y')], known);
    expect(problems.filter((problem) => problem.endsWith('is vulnerable'))).toHaveLength(3);
    expect(linear).toEqual([]);
    expect(await findNonlinear([of('^a+b'), of('a{0,30}b')])).toEqual({
      problems: [],
      linear: [hashOf(of('^a+b'))],
    });
  });

  it('reuses a verdict only for the same source, flags and checker, and drops unused ones', async () => {
    const listed = new Set([
      hashOf(of('x*x*y')),
      hashOf(of('x*x*z'), 'another version'),
      hashOf(of('^gone+')),
    ]);
    const { problems, linear } = await findNonlinear([of('x*x*y'), of('x*x*y', 'i'), of('x*x*z')], listed);
    expect(problems.sort()).toEqual(['here: /x*x*y/i is vulnerable', 'here: /x*x*z/ is vulnerable']);
    expect(linear).toEqual([hashOf(of('x*x*y'))]);
  });
});
