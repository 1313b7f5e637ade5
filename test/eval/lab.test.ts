import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { CATEGORIES } from '#catalog/patterns/categories';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const LAB = join(ROOT, 'eval/lab');
const README = readFileSync(join(LAB, 'README.md'), 'utf8');
const SLUGS = CATEGORIES.flatMap((category) =>
  readdirSync(join(ROOT, 'patterns', category)).map((name) => name.split('.')[0]),
);
const Pattern = z.string().refine((slug) => SLUGS.includes(slug), 'is not a pattern of the catalog');
const Command = z.custom<(...arguments_: unknown[]) => unknown>((value) => typeof value === 'function');

const Fault = z.object({
  fault: z.string().min(1),
  pattern: Pattern.or(z.literal('none')),
  also: z.array(Pattern).optional(),
  culpritsAccepted: z.array(z.string()).optional(),
  pick: z.union([z.string(), z.array(z.string()), Command]),
});
/** A fault that is present from the start is never healed, and may need no injection. */
const Scenario = z.union([
  Fault.extend({ inject: Command, heal: Command }),
  Fault.extend({ fromStart: z.literal(true), inject: Command.optional() }),
]);
const System = z.object({
  name: z.string(),
  packages: z.array(z.string()).min(1),
  version: z.array(z.string()).min(1),
  logFormat: z.string().min(1),
  prepare: Command,
  startHost: Command,
  scenarios: z.record(z.string(), Scenario),
});
/** The label format that the evaluation scripts read. */
const Truth = z.strictObject({
  system: z.string(),
  version: z.string(),
  nodes: z.record(z.string(), z.object({ ip: z.ipv4(), log: z.string().startsWith('logs/') })),
  fault: z.string(),
  pattern: Pattern.or(z.literal('none')),
  also: z.array(Pattern),
  culprits: z.array(z.string()),
  culprits_accepted: z.array(z.string()).optional(),
  start: z.iso.datetime().nullable(),
  end: z.iso.datetime().nullable(),
  timezone_of_logs: z.literal('UTC'),
  timeline: z.array(z.object({ t: z.iso.datetime(), what: z.string() })),
  log_format: z.string(),
  healthy_before_s: z.number(),
  observed_after_heal_s: z.number(),
});

const systems = await Promise.all(
  scriptsIn('systems').map(async (script) => {
    const { system } = z
      .object({ system: System })
      .parse(await import(join(LAB, 'systems', `${script}.mjs`)));
    return { script, system };
  }),
);
const { truthOf } = z.object({ truthOf: Command }).parse(await import(join(LAB, 'truth.mjs')));

function scriptsIn(folder: string): string[] {
  const names = readdirSync(join(LAB, folder)).filter((name) => name.endsWith('.mjs'));
  return names.map((name) => name.replace('.mjs', '')).sort();
}

/** The names in the first cells of the README's tables. */
function firstCells(): string[] {
  const cells = README.match(/^\| `[^|]+/gm) ?? [];
  return cells.flatMap((cell) => [...cell.matchAll(/`([^`]+)`/g)].map((match) => match[1] ?? ''));
}

const truth = (scenario: z.infer<typeof Scenario>) => Truth.parse(truthOfRun(scenario));

function truthOfRun(...scenarios: z.infer<typeof Scenario>[]): unknown {
  const [first] = systems;
  const run = {
    nodes: { n1: { ip: '10.90.1.1', log: 'logs/n1.log' } },
    timeline: [{ t: '2026-01-02T03:04:05.000Z', what: 'cluster up' }],
  };
  const start = new Date('2026-01-02T03:04:25.000Z');
  const end = new Date('2026-01-02T03:04:45.000Z');
  const observed = {
    version: '1',
    faults: scenarios.map((scenario) => ({ scenario, fault: 'f', culprits: ['n1'], start, end })),
    upMs: start.getTime() - 20_400,
    endMs: end.getTime() + 15_800,
  };
  return truthOf(first?.system, run, observed);
}

describe('the README of the lab', () => {
  it('lists the scripts that exist, and no others', () => {
    const scripts = scriptsIn('.').map((name) => `${name}.mjs`);
    const expected = [...scripts, 'services/', 'systems/', ...systems.map(({ script }) => script)];
    expect(firstCells().sort()).toEqual(expected.sort());
  });

  it('calls scenarios that exist', () => {
    const calls = [...README.matchAll(/^node eval\/lab\/run\.mjs (\S+) (\S+) \//gm)];
    expect(calls.length).toBeGreaterThan(0);
    for (const [, script, scenario = ''] of calls) {
      const named = systems.find((candidate) => candidate.script === script);
      const known = ['all', ...Object.keys(named?.system.scenarios ?? {})];
      for (const each of scenario.split(',')) expect(known).toContain(each);
    }
  });
});

describe.each(systems)('the script of $script', ({ script, system }) => {
  it('has the name of its file', () => {
    expect(system.name).toBe(script);
  });

  it('starts with a planned restart and also has faults', () => {
    const [first] = Object.values(system.scenarios);
    const others = Object.values(system.scenarios).map((scenario) => scenario.pattern);
    expect(first?.pattern).toBe('none');
    expect(others.filter((pattern) => pattern !== 'none').length).toBeGreaterThan(0);
  });

  it('prefixes exactly the fault-free scenarios with healthy-', () => {
    for (const [name, { pattern }] of Object.entries(system.scenarios))
      expect(name.startsWith('healthy-'), name).toBe(pattern === 'none');
  });
});

describe('the labels of a recording', () => {
  const scenarios = systems.flatMap(({ system }) => Object.values(system.scenarios));

  it('give the pattern, the culprit, the start and the end', () => {
    const crash = scenarios.find((scenario) => scenario.pattern === 'node-crash');
    expect(crash && truth(crash)).toMatchObject({
      pattern: 'node-crash',
      culprits: ['n1'],
      start: '2026-01-02T03:04:25.000Z',
      end: '2026-01-02T03:04:45.000Z',
      healthy_before_s: 20,
      observed_after_heal_s: 16,
    });
  });

  it('give no culprit or time for a planned restart', () => {
    const restart = scenarios.find((scenario) => scenario.pattern === 'none');
    expect(restart && truth(restart)).toMatchObject({
      pattern: 'none',
      culprits: [],
      start: null,
      end: null,
    });
  });

  it('separate the faults of a multi-fault run from planned operations', () => {
    const [restart, fault] = [true, false].map((planned) =>
      scenarios.find((scenario) => (scenario.pattern === 'none') === planned),
    );
    if (!restart || !fault) throw new Error('the lab needs a healthy and a faulty scenario');
    expect(truthOfRun(fault, restart, fault)).toMatchObject({
      end: '2026-01-02T03:05:00.800Z',
      incidents: [{ pattern: fault.pattern, culprits: ['n1'] }, { pattern: fault.pattern }],
      benign: [{ what: 'f' }],
    });
  });

  it('keep the other accepted culprits', () => {
    const wide = scenarios.find((scenario) => scenario.culpritsAccepted !== undefined);
    expect(wide && truth(wide).culprits_accepted).toEqual(wide?.culpritsAccepted);
  });
});
