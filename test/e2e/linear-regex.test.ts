import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { check } from 'recheck';
import { describe, expect, it } from 'vitest';
import { loadCatalogue } from '../../src/patterns/load-catalogue.ts';
import { regexLiterals } from './regex-literals.ts';

const SRC = fileURLToPath(new URL('../../src', import.meta.url));
const WORKERS = 2;
/** The checker is bounded by its counts of steps alone: by the clock, its verdict would depend on how busy the machine is. */
const UNTIMED = { timeout: null, seedingTimeout: null, incubationTimeout: null, attackTimeout: null };
/** Steps that one try of an expression without unbounded repeats may take. */
const MAX_STEPS = 100_000;

/** Not found linear, and why that does no harm. */
const EXCUSED: Record<string, string> = {
  '\\d+$': 'a name of a node',
  '([A-Za-z][\\w:.-]{0,60})=(?:"([^"]{0,1000})"|\'([^\']{0,1000})\')':
    'every repeat has an end, and none overlaps the next',
};

interface Expression {
  source: string;
  flags: string;
  place: string;
}

/** How many steps a try from one start may take: without an unbounded repeat they are bounded, and the whole is linear. */
function stepsOf(source: string): number {
  const bare = source.replace(/\\./g, 'x').replace(/\[[^\]]*\]/g, 'x');
  if (/[*+]|\{\d+,\}/.test(bare)) return Number.POSITIVE_INFINITY;
  let steps = 1;
  for (const [, most] of bare.matchAll(/\{(?:\d+,)?(\d+)\}/g))
    if (Number(most) >= 10) steps *= Number(most) + 1;
  return steps;
}

function literalsOf(name: string): Expression[] {
  const code = readFileSync(`${SRC}/${name}`, 'utf8');
  return regexLiterals(code).map(({ line, ...expression }) => ({ ...expression, place: `${name}:${line}` }));
}

/** The expressions that are constructed while a module loads, or while `run` runs. */
async function builtBy(name: string, run = (): unknown => import(`${SRC}/${name}`)): Promise<Expression[]> {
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
const literals = files.flatMap(literalsOf);
const builders = files.filter((name) => readFileSync(`${SRC}/${name}`, 'utf8').includes('new RegExp('));

async function faultsOf(expressions: readonly Expression[]): Promise<string[]> {
  const waiting = [...new Map(expressions.map((each) => [`/${each.source}/${each.flags}`, each])).values()];
  const faults: string[] = [];
  const work = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const { source, flags, place } = next;
      const steps = stepsOf(source);
      if (steps <= MAX_STEPS || EXCUSED[source] !== undefined) continue;
      // What has a lookaround cannot be proven, only tried; and by trial long bounded repeats pass for unbounded ones.
      const checker = Number.isFinite(steps) ? 'automaton' : 'auto';
      const { status } = await check(source, flags, { ...UNTIMED, checker });
      if (status !== 'safe') faults.push(`${place}: /${source}/${flags} is ${status}`);
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, work));
  return faults;
}

describe('regular expressions', () => {
  it('are found, and only they', () => {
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
    for (const name of builders) built.push(...(await builtBy(name)));
    expect(built.length).toBeGreaterThanOrEqual(builders.length);
    expect(await faultsOf([...literals, ...built])).toEqual([]);
  });

  it('are linear in the product catalog', { timeout: 600_000 }, async () => {
    const { compileProducts } = await import('../../src/topology/products.ts');
    const { products } = loadCatalogue();
    const built = await builtBy('patterns/products.yaml', () => compileProducts(products));
    expect(built.length).toBeGreaterThan(products.servers.length);
    expect(await faultsOf(built)).toEqual([]);
  });

  it('that are excused are still there', () => {
    const sources = new Set(literals.map(({ source }) => source));
    expect(Object.keys(EXCUSED).filter((source) => !sources.has(source))).toEqual([]);
  });

  it('that are not linear are told from those that are', async () => {
    const of = (source: string): Expression => ({ source, flags: '', place: 'here' });
    const faults = await faultsOf([of('(a+)+b'), of('x*x*y'), of('(?<!x)x*x*y')]);
    expect(faults.filter((fault) => fault.endsWith('is vulnerable'))).toHaveLength(3);
    expect(await faultsOf([of('^a+b'), of('a{0,30}b')])).toEqual([]);
  });
});
