import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { fencedBlocks, prose } from './fenced-blocks.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SECTIONS = [
  'Symptom',
  'Observe',
  'Hypotheses, and what ruled them out',
  'Root cause',
  'Fix',
  'Verification',
  'What to keep',
];
/** The recipes in `clusters` are run by their own tests. */
const recorded = readdirSync(join(ROOT, 'sessions'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== 'clusters')
  .map((entry) => entry.name);

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

function sections(markdown: string): string[] {
  return prose(markdown).match(/(?<=^## ).*$/gm) ?? [];
}

/** The lines of a session's log, from its own folder or else from the golden recording of the same name. */
function readLog(session: string, file: string): string[] {
  const ownPath = `sessions/${session}/logs/${file}`;
  return read(existsSync(join(ROOT, ownPath)) ? ownPath : `test/golden/${session}/logs/${file}`).split('\n');
}

/** List items that start with `file:line` but have no quote, or a quote that is not in that line. */
function misquotes(markdown: string, log: (file: string) => string[]): string[] {
  const items = [...markdown.matchAll(/^ *- `([\w-]+\.log):(\d+)`(.*)$/gm)];
  return items.flatMap(([item, file = '', line = '', rest = '']) => {
    const quote = /^ `(.+)`$/.exec(rest)?.[1];
    const logged = log(file)[Number(line) - 1] ?? '';
    return quote !== undefined && logged.includes(quote) ? [] : [item];
  });
}

describe('quotes', () => {
  const log = () => ['leader lost', 'leader elected'];
  it('are accepted when the line contains them', () => {
    expect(misquotes('- `a.log:2` `leader elected`\n   - `a.log:1` `lost`', log)).toEqual([]);
  });
  it.each([
    '- `a.log:1` `leader elected`',
    '- `a.log:2` `Leader elected`',
    '- `a.log:3` `leader`',
    '- `a.log:2` is the election',
  ])('are rejected otherwise: %s', (item) => {
    expect(misquotes(item, log)).toEqual([item]);
  });
});

describe.each(recorded)('the recorded session %s', (name) => {
  const text = read(`sessions/${name}/README.md`);
  const isReproduction = existsSync(join(ROOT, `sessions/${name}/fixed`));

  it('has all its sections, in order', () => {
    expect(sections(text)).toEqual(isReproduction ? ['As reported', ...SECTIONS] : SECTIONS);
  });

  it('quotes log lines verbatim', () => {
    expect(misquotes(text, (file) => readLog(name, file))).toEqual([]);
    // Traces and a program that is run anew have no lines to quote, and a reproduction rests mainly on metrics or state.
    const hasNoLines = ['traces', 'agents.mjs', 'export-test.mjs', 'agent.mjs', 'go.mod'].some((part) =>
      existsSync(join(ROOT, 'sessions', name, part)),
    );
    const minQuotes = hasNoLines ? 0 : isReproduction ? 2 : 6;
    expect(text.match(/^ *- `[\w-]+\.log:\d+`/gm)?.length ?? 0).toBeGreaterThanOrEqual(minQuotes);
  });

  it('shows the output of its commands, and says how the labels were used', () => {
    const languages = fencedBlocks(text).map(({ info }) => info);
    // The commands of one that needs Go are run by `servers/go-commands.test.ts`.
    if (!existsSync(join(ROOT, 'sessions', name, 'go.mod')))
      expect(languages.filter((language) => language === 'text').length).toBeGreaterThan(1);
    const followsCall = (i: number): boolean => /^(sh|json \w+)$/.test(languages[i - 1] ?? '');
    expect(languages.filter((language, i) => language === 'text' && !followsCall(i))).toEqual([]);
    expect(text).toContain(
      isReproduction ? 'reported, not measured here' : 'the truth above served to check it',
    );
  });
});

describe('the index', () => {
  it('names each session once', () => {
    const links = [...read('sessions/README.md').matchAll(/^\| \[[^\]]+\]\(([^)]+)\)/gm)].map(
      (link) => link[1],
    );
    const files = recorded.map((name) => `${name}/README.md`);
    expect(links.sort()).toEqual(files.sort());
  });
});
