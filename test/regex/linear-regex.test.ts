import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { check } from 'recheck';
import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import { regexLiterals } from './regex-literals.ts';

const SRC = fileURLToPath(new URL('../../src', import.meta.url));
const WORKERS = 2;
/** The checker is limited by step counts only. With timeouts, its verdict would depend on machine load. */
const UNTIMED = { timeout: null, seedingTimeout: null, incubationTimeout: null, attackTimeout: null };
/** The most steps per start position that a bounded expression may take without being checked. */
const MAX_STEPS = 100_000;

/** Expressions that the checker does not find linear, and why each is harmless. */
const EXEMPT: Record<string, string> = {
  '\\d+$': 'applied only to node names',
  '([A-Za-z][\\w:.-]{0,60})=(?:"([^"]{0,1000})"|\'([^\']{0,1000})\')':
    'every repeat is bounded, and none overlaps the next',
};

interface Expression {
  source: string;
  flags: string;
  place: string;
}

/** Estimates the steps per start position. If they are bounded, the expression is linear. */
function estimateSteps(source: string): number {
  const bare = source.replace(/\\./g, 'x').replace(/\[[^\]]*\]/g, 'x');
  if (/[*+]|\{\d+,\}/.test(bare)) return Number.POSITIVE_INFINITY;
  let steps = 1;
  for (const [, max] of bare.matchAll(/\{(?:\d+,)?(\d+)\}/g)) if (Number(max) >= 10) steps *= Number(max) + 1;
  return steps;
}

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

async function findNonlinear(expressions: readonly Expression[]): Promise<string[]> {
  const waiting = [...new Map(expressions.map((each) => [`/${each.source}/${each.flags}`, each])).values()];
  const problems: string[] = [];
  const work = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const { source, flags, place } = next;
      const steps = estimateSteps(source);
      if (steps <= MAX_STEPS || EXEMPT[source] !== undefined) continue;
      // Lookarounds can only be fuzzed, and fuzzing mistakes long bounded repeats for unbounded ones.
      const checker = Number.isFinite(steps) ? 'automaton' : 'auto';
      const { status } = await check(source, flags, { ...UNTIMED, checker });
      if (status !== 'safe') problems.push(`${place}: /${source}/${flags} is ${status}`);
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, work));
  return problems;
}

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

  it('are linear in the length of the text', { timeout: 600_000 }, async () => {
    const built: Expression[] = [];
    for (const name of builders) built.push(...(await captureConstructed(name)));
    expect(built.length).toBeGreaterThanOrEqual(builders.length);
    expect(await findNonlinear([...literals, ...built])).toEqual([]);
  });

  it('are linear in the product catalog', { timeout: 600_000 }, async () => {
    const { compileProducts } = await import('../../src/diagnosis/topology/products.ts');
    const { products } = loadCatalog();
    const built = await captureConstructed('patterns/products.yaml', () => compileProducts(products));
    expect(built.length).toBeGreaterThan(products.servers.length);
    expect(await findNonlinear(built)).toEqual([]);
  });

  it('that are exempt still exist', () => {
    const sources = new Set(literals.map(({ source }) => source));
    expect(Object.keys(EXEMPT).filter((source) => !sources.has(source))).toEqual([]);
  });

  it('that are not linear are detected', async () => {
    const of = (source: string): Expression => ({ source, flags: '', place: 'here' });
    const problems = await findNonlinear([of('(a+)+b'), of('x*x*y'), of('(?<!x)x*x*y')]);
    expect(problems.filter((problem) => problem.endsWith('is vulnerable'))).toHaveLength(3);
    expect(await findNonlinear([of('^a+b'), of('a{0,30}b')])).toEqual([]);
  });
});
