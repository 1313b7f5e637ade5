import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { AnalysisStore } from '../analysis/analysis-store.ts';
import { UserError } from '../logs/user-error.ts';
import { answerGet } from '../memory/answers.ts';
import { getMemories, listTitles } from '../memory/get.ts';
import { renderGet } from '../memory/render.ts';
import { loadCatalogue } from '../patterns/load-catalogue.ts';
import { renderPattern } from '../patterns/render-pattern.ts';
import { sanitize } from '../safety/safe-output.ts';

/** What the texts are made from, beside the files of the package. */
export interface ResourceContext {
  analyses: AnalysisStore;
}

/** One text as `resources/list` names it. */
interface ResourceName {
  /** What stands for the variable in the family's address; empty where there is none. */
  name: string;
  title: string;
  description: string;
}

/** What is at hand, or read from the memory's file. */
type Awaitable<Value> = Value | Promise<Value>;

/** Texts of one kind, free of any SDK. */
export interface ResourceProvider {
  /** `dsdebug://pattern/{slug}`: a template with one variable, or an address. */
  uri: string;
  title: string;
  description: string;
  /** Whether `resources/list` names each text; those of a large family are found by completion. */
  listed: boolean;
  /** The texts there are now; of a family that grows without end those that hold what was typed. */
  names(context: ResourceContext, typed?: string): Awaitable<ResourceName[]>;
  /** The Markdown of one text; undefined where there is none of that name. */
  read(name: string, context: ResourceContext): Awaitable<string | undefined>;
}

const patterns: ResourceProvider = {
  uri: 'dsdebug://pattern/{slug}',
  title: 'Failure patterns',
  description:
    'One known failure: its symptoms, what contradicts it, similar patterns, what to collect and what to do.',
  listed: false,
  names: () =>
    [...loadCatalogue().patterns.values()].map(({ id, title, summary }) => ({
      name: id,
      title,
      description: summary,
    })),
  read: (slug) => {
    const entry = loadCatalogue().patterns.get(slug);
    return entry && renderPattern(entry);
  },
};

const catalogue: ResourceProvider = {
  uri: 'dsdebug://patterns',
  title: 'Catalogue of failure patterns',
  description: 'All known failures by area, one line each.',
  listed: true,
  names: () => [
    { name: '', title: 'Catalogue of failure patterns', description: 'All known failures by area.' },
  ],
  read: () => {
    const entries = [...loadCatalogue().patterns.values()];
    const areas = [...new Set(entries.map(({ category }) => category))].sort();
    const sections = areas.map((area) =>
      [
        `## ${area}`,
        ...entries
          .filter(({ category }) => category === area)
          .map(({ id, title, summary }) => `- **${title}** (dsdebug://pattern/${id}): ${summary}`),
      ].join('\n'),
    );
    return ['# Failure patterns', ...sections].join('\n\n');
  },
};

const PAGES: ReadonlyMap<string, string> = new Map([
  ['methodology', 'reference/methodology.md'],
  ['monitoring', 'reference/monitoring.md'],
  ['memory', 'reference/memory.md'],
  ['accuracy', 'docs/accuracy.md'],
]);

/** Released URIs whose subjects are sections of the accuracy page. They can be read, but are not listed. */
const ACCURACY_ALIASES: readonly string[] = ['calibration', 'unseen-systems', 'imperfect-logs'];

const reference: ResourceProvider = {
  uri: 'dsdebug://reference/{name}',
  title: 'Methodology and monitoring',
  description: 'How to find a root cause in four steps; what to measure and when to alert.',
  listed: true,
  names: () => [...PAGES].map(([name, path]) => ({ name, ...titleAndSummary(readInPackage(path)) })),
  read: (name) => {
    const path = PAGES.get(ACCURACY_ALIASES.includes(name) ? 'accuracy' : name);
    return path === undefined ? undefined : readInPackage(path);
  },
};

const CHECKLIST_FOLDER = 'reference/checklists';

const checklists: ResourceProvider = {
  uri: 'dsdebug://checklist/{name}',
  title: 'Checklists',
  description:
    'Steps for one type of failure: what to collect, how to diagnose it, how to fix it and verify the fix.',
  listed: true,
  names: () =>
    namesInPackage(CHECKLIST_FOLDER, '.md').map((name) => ({
      name,
      ...titleAndSummary(readInPackage(`${CHECKLIST_FOLDER}/${name}.md`)),
    })),
  read: (name) =>
    namesInPackage(CHECKLIST_FOLDER, '.md').includes(name)
      ? readInPackage(`${CHECKLIST_FOLDER}/${name}.md`)
      : undefined,
};

const SESSION_FOLDER = 'sessions';
const REPORTED = 'reported';

const sessions: ResourceProvider = {
  uri: 'dsdebug://session/{name}',
  title: 'Debugging sessions',
  description:
    'Sessions on real recordings: symptom, evidence, hypotheses, what refuted them, root cause, fix, lessons. Some are based on reports instead.',
  listed: true,
  names: () => [...pathsByName()].map(([name, path]) => ({ name, ...titleAndSummary(readInPackage(path)) })),
  read: (name) => {
    const path = pathsByName().get(name);
    return path === undefined ? undefined : readInPackage(path);
  },
};

/** The text of each session: those on recordings have a folder each, the reported ones a file each. */
function pathsByName(): Map<string, string> {
  const paths = new Map<string, string>();
  for (const name of namesInPackage(SESSION_FOLDER, ''))
    if (name !== REPORTED && !name.endsWith('.md')) paths.set(name, `${SESSION_FOLDER}/${name}/README.md`);
  for (const name of namesInPackage(`${SESSION_FOLDER}/${REPORTED}`, '.md'))
    paths.set(name, `${SESSION_FOLDER}/${REPORTED}/${name}.md`);
  return paths;
}

const analyses: ResourceProvider = {
  uri: 'dsdebug://analysis/{id}',
  title: 'Analysis reports',
  description: 'The full report of an analyze_logs call in this session.',
  listed: true,
  names: (context) =>
    context.analyses.list().map(({ id, root, verdict }) => ({
      name: id,
      title: `Analysis of ${root}`,
      description: verdict.slice(0, 200),
    })),
  read: (id, context) =>
    context.analyses
      .list()
      .find((analysis) => analysis.id === id)
      ?.report(),
};

/** Most bytes of one memory as JSON: what `memory_get` gives at the most. */
const MAX_BYTES = 36_000;
const MAX_NAMES = 100;

const memories: ResourceProvider = {
  uri: 'dsdebug://memory/{id}',
  title: 'Memories',
  description: 'One stored memory in full: evidence, what was ruled out, links, history.',
  listed: false,
  names: (_context, typed = '') => memoryNames(typed),
  read: async (id) => {
    if ((await listTitles(id, 1))[0]?.id !== id) return undefined;
    const answer = answerGet(await getMemories([id]), { offset: 0, history: true, maxBytes: MAX_BYTES });
    return renderGet(sanitize(answer));
  },
};

/** Names are a help to find one: without a memory that can be opened there are none. Reading one says why. */
async function memoryNames(typed: string): Promise<ResourceName[]> {
  try {
    const titles = await listTitles(typed, MAX_NAMES);
    return titles.map(({ id, title }) => ({ name: id, title, description: title }));
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}

/** All families, in the order of `resources/list`. */
export const RESOURCES: readonly ResourceProvider[] = [
  catalogue,
  patterns,
  reference,
  checklists,
  sessions,
  analyses,
  memories,
];

const ROOT = new URL('../../', import.meta.url);

/** The names in a folder of the package, those with an ending without it; hidden ones left out. */
function namesInPackage(folder: string, ending: string): string[] {
  return readdirSync(fileURLToPath(new URL(folder, ROOT)))
    .filter((name) => name.endsWith(ending) && !name.startsWith('.'))
    .map((name) => (ending === '' ? name : name.slice(0, -ending.length)))
    .sort();
}

/** A text file of the package. */
function readInPackage(path: string): string {
  return readFileSync(fileURLToPath(new URL(path, ROOT)), 'utf8');
}

/** The first heading of a Markdown text, and the first sentence under it. */
function titleAndSummary(markdown: string): { title: string; description: string } {
  const title = /^# (.+)$/m.exec(markdown)?.[1] ?? '';
  const after = markdown.slice(markdown.indexOf(title) + title.length);
  const paragraph = after.split('\n').find((line) => /^[A-Za-z*[]/.test(line.trim())) ?? '';
  return { title, description: paragraph.trim().slice(0, 200) };
}
