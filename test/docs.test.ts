import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { toolsOf } from '#app/tools/index';
import { parseInput } from '#app/tools/parse-input';
import { CATEGORIES } from '#catalog/patterns/categories';
import { fencedBlocks, prose } from './fenced-blocks.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const DOCUMENTS = [
  '.',
  'docs',
  'reference',
  'reference/checklists',
  'patterns',
  'sessions',
  'eval',
  'eval/lab',
  'eval/recordings',
  ...foldersOf('sessions'),
].flatMap((folder) => namesIn(folder, '.md').map((name) => join(folder, name)));
const CHECKLISTS = DOCUMENTS.filter((path) => path.startsWith('reference/checklists'));
const PATTERNS = CATEGORIES.flatMap((category) =>
  namesIn(`patterns/${category}`, '.symptoms.yaml').map((name) => ({ category, slug: name.split('.')[0] })),
);
const README = read('README.md');
const TOOLS = toolsOf(true);
const TOOLS_PAGE = read('docs/tools.md');
const CATALOG_PAGE = read('patterns/README.md');
const PACKAGE = z
  .object({ version: z.string(), scripts: z.record(z.string(), z.string()) })
  .parse(JSON.parse(read('package.json')));

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

function namesIn(folder: string, end: string): string[] {
  return readdirSync(join(ROOT, folder)).filter((name) => name.endsWith(end));
}

function foldersOf(folder: string): string[] {
  const entries = readdirSync(join(ROOT, folder), { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map((entry) => join(folder, entry.name));
}

function sourcesOf(folder: string): string[] {
  const names = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith('.ts')).map((name) => read(join(folder, name)));
}

/** The anchor that GitHub gives a heading. */
function anchorOf(heading: string): string {
  const kept = heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '');
  return kept.replaceAll(' ', '-');
}

function headings(markdown: string): string[] {
  return [...prose(markdown).matchAll(/^#+ (.*)$/gm)].map((match) => match[1] ?? '');
}

/** The first cells of the rows of the table under a heading. */
function firstCells(markdown: string, heading: string): string[] {
  const [, rest = ''] = markdown.split(`\n## ${heading}\n`);
  const [section = ''] = rest.split('\n## ');
  return [...section.matchAll(/^\| `([^`]+)`/gm)].map((match) => match[1] ?? '');
}

describe.each(DOCUMENTS)('%s', (path) => {
  const text = read(path);

  it('links to files and headings that exist', () => {
    const links = [...prose(text).matchAll(/\]\(([^)\s]+)\)/g)].map((match) => match[1] ?? '');
    for (const link of links.filter((target) => !target.startsWith('https://'))) {
      const [file = '', anchor] = link.split('#');
      const target = file === '' ? path : join(dirname(path), file);
      expect(existsSync(join(ROOT, target)), `${link} leads nowhere`).toBe(true);
      if (anchor !== undefined) expect(headings(read(target)).map(anchorOf)).toContain(anchor);
    }
  });

  // The changelog is history, so it may name scripts that are gone.
  it.skipIf(path === 'CHANGELOG.md')('names only npm scripts that exist', () => {
    const named = text.match(/(?<=npm run )\w[\w:-]*\w/g) ?? [];
    expect(named.filter((name) => !(name in PACKAGE.scripts))).toEqual([]);
  });

  // These speak of the user's code or of earlier commits.
  it.skipIf(['docs/memory.md', 'reference/memory.md', 'eval/recordings/README.md'].includes(path))(
    'names only paths of the repository that exist',
    () => {
      const named = text.match(/(?<![\w/.-])(?:src|test|eval|packaging)\/[\w./-]*[\w/]/g) ?? [];
      const concrete = named.map((name) => name.replace(/[A-Z]{4,}.*/, ''));
      expect(concrete.filter((name) => !existsSync(join(ROOT, name)))).toEqual([]);
    },
  );

  it('shows only calls that the tools take', () => {
    const known = TOOLS.map((tool) => tool.name);
    for (const { info, lines } of fencedBlocks(text)) {
      const [language, name] = info.split(' ');
      if (language !== 'json' || name === undefined) continue;
      const tool = TOOLS.find((candidate) => candidate.name === name);
      expect(known).toContain(name);
      if (tool) expect(() => parseInput(tool, JSON.parse(lines.join('\n')))).not.toThrow();
    }
  });
});

describe('the manual', () => {
  it('has a README that links to every page', () => {
    expect(namesIn('docs', '.md').filter((name) => !README.includes(`](docs/${name})`))).toEqual([]);
  });

  it('says which patterns no finding names', () => {
    const code = ['src/analysis/diagnosis/problems', 'src/analysis/objects'].flatMap(sourcesOf).join('\n');
    const unnamed = PATTERNS.filter(
      ({ category, slug }) =>
        !code.includes(`'${slug}'`) && !/^stated:/m.test(read(`patterns/${category}/${slug}.yaml`)),
    ).map(({ slug }) => slug);
    expect(CATALOG_PAGE).toContain(`only their effects: ${unnamed.sort().join(', ')}.`);
  });

  it('has the recipes that patterns name', () => {
    const named = PATTERNS.flatMap(
      ({ category, slug }) => read(`patterns/${category}/${slug}.yaml`).match(/(?<=^ {2}recipe: ).*/m) ?? [],
    );
    expect(foldersOf('sessions/clusters')).toEqual(
      expect.arrayContaining(named.map((name) => join('sessions/clusters', name))),
    );
    expect(named).toContain('divergence');
  });

  it('lists the tools, in their order', () => {
    expect(firstCells(README, 'Tools')).toEqual(TOOLS.map((tool) => tool.name));
  });

  it('lists the commands', () => {
    const commands = namesIn('src/app/commands', '.ts').flatMap((name) => {
      const match = /^export const command\b.*\s+name: '([\w-]+)'/m.exec(read(`src/app/commands/${name}`));
      return match === null ? [] : [`dsdebug ${match[1]}`];
    });
    expect(firstCells(TOOLS_PAGE, 'Command line').sort()).toEqual(commands.sort());
  });

  it('lists the environment variables that are read', () => {
    const used =
      sourcesOf('src')
        .join('\n')
        .match(/(?<=env\.)DSDEBUG_\w+/g) ?? [];
    expect(firstCells(TOOLS_PAGE, 'Environment').sort()).toEqual([...new Set(used)].sort());
  });

  it('lists the failure patterns by area', () => {
    for (const category of CATEGORIES) {
      const slugs = PATTERNS.filter((pattern) => pattern.category === category).map(({ slug }) => slug);
      expect(CATALOG_PAGE).toContain(`| \`${category}\` | ${slugs.sort().join(', ')} |`);
    }
  });

  it('shows the configuration that mcp.json holds, with absolute paths', () => {
    const block = fencedBlocks(read('docs/install.md')).find(({ info }) => info === 'json');
    const config = z.object({
      mcpServers: z.object({ dsdebug: z.strictObject({ command: z.string(), args: z.array(z.string()) }) }),
    });
    const shown = config.parse(JSON.parse(block?.lines.join('\n') ?? '')).mcpServers.dsdebug;
    const shipped = config.parse(JSON.parse(read('mcp.json'))).mcpServers.dsdebug;
    expect(shown.command).toBe(`/path/to/${shipped.command}`);
    expect(shown.args[0]).toMatch(/^\/.*\/dist\/cli\.js$/);
    expect(shipped.args).toEqual(['dist/cli.js', ...shown.args.slice(1, 2)]);
  });
});

describe('SKILL.md', () => {
  const [, head = '', body = ''] = read('SKILL.md').split(/^---$/m);

  it('has the front matter that hosts read, within their limits', () => {
    const { name, description } = z
      .strictObject({ name: z.string(), description: z.string() })
      .parse(load(head));
    expect(name).toBe('distributed-systems-debugging');
    expect(description.length).toBeLessThanOrEqual(1024);
  });

  it('is short enough to be read whole', () => {
    expect(body.length).toBeLessThan(12_000);
  });
});

describe('checklists', () => {
  it.each(CHECKLISTS)('%s has all five parts', (path) => {
    const parts = read(path).match(/(?<=^## ).*$/gm);
    expect(parts).toEqual([
      'Evidence to collect',
      'Common causes',
      'Decide by observation',
      'Resolution steps',
      'Verification',
    ]);
  });

  it('name every failure pattern at least once', () => {
    const all = CHECKLISTS.map(read).join('\n');
    const missing = PATTERNS.filter(
      ({ category, slug }) => !all.includes(`patterns/${category}/${slug}.yaml`),
    );
    expect(missing).toEqual([]);
  });
});

describe('CHANGELOG', () => {
  it('has an entry for the version of the package', () => {
    expect(headings(read('CHANGELOG.md'))).toContain(PACKAGE.version);
  });
});
