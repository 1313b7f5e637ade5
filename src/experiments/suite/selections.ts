/** How each test runner is told to run one file, or one test. */

import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { SUITE_SEPARATOR } from '#catalog/tests/runners';
import { pathOperand } from '#common/safety/command-line';
import type { RunnerLaunch, RunnerName } from '../events/runner-launch.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { testArgumentsIn, wordsOf } from '../preloads/go/arguments.ts';
import type { FailedTest } from '../run.ts';

export interface Selection {
  readonly launch: RunnerLaunch;
  readonly test: FailedTest;
  /** The test's file, relative to the runner's folder. */
  readonly file: string | undefined;
  readonly isAlone: boolean;
  /** Whether the run measured coverage, whose threshold a part of the suite would miss. */
  readonly hasCoverage: boolean;
}

/** The names of options, without their dashes and with spaces between them. */
interface Options {
  /** Options to keep whose value may be a path or a pattern, and so looks like a test file. */
  readonly paths?: string;
  /** Options to leave out together with their values, and options to leave out that take no value. */
  readonly dropped?: string;
  readonly droppedFlags?: string;
}

/**
 * For each runner, builds the words of the command. Undefined if the runner's report says too little about the test.
 */
export const SELECTIONS: Readonly<Record<RunnerName, (selection: Selection) => string[] | undefined>> = {
  node({ launch: { program, folder }, test, file, isAlone }) {
    const dropped = `test-name-pattern test-shard test-rerun-failures test-coverage-include test-coverage-exclude
      test-coverage-lines test-coverage-branches test-coverage-functions`;
    const words = without(program, { dropped, droppedFlags: 'experimental-test-coverage' });
    const filter = isAlone
      ? [`--test-name-pattern=^${escaped(nodeTitle(test, resolve(folder, file ?? '')))}$`]
      : [];
    return file ? [...words, ...filter, operand(file)] : undefined;
  },
  vitest({ launch, test, file, isAlone, hasCoverage }) {
    const titles = test.name.split(' > ').slice(1);
    const args = optionsOf(launch, {
      paths: 'c config r root dir project workspace mode environment reporter outputFile exclude',
      dropped: 't testNamePattern shard',
      droppedFlags: 'run w watch coverage',
    });
    // Vitest joins titles with a space or with ` > `, depending on its version.
    const filter = isAlone ? ['-t', `^${titles.map(escaped).join(' (> )?')}$`] : [];
    if (!file || (isAlone && titles.length === 0)) return undefined;
    const coverage = hasCoverage ? ['--coverage.enabled=false'] : [];
    return [...launch.program, 'run', pathOperand(file), ...args, ...coverage, ...filter];
  },
  jest({ launch, test, file, isAlone, hasCoverage }) {
    const args = optionsOf(launch, {
      paths: `c config rootDir roots projects selectProjects env testEnvironment setupFiles setupFilesAfterEnv globalSetup
        globalTeardown reporters testMatch testRegex testPathIgnorePatterns preset resolver runner testRunner outputFile
        cacheDirectory coverageDirectory collectCoverageFrom modulePaths testSequencer`,
      dropped: 't testNamePattern shard testPathPattern testPathPatterns',
      droppedFlags: 'coverage collectCoverage runTestsByPath',
    });
    const filter = isAlone ? ['-t', fullTitle(test)] : [];
    const coverage = hasCoverage ? ['--coverage=false'] : [];
    return file
      ? [...launch.program, '--runTestsByPath', pathOperand(file), ...args, ...coverage, ...filter]
      : undefined;
  },
  mocha({ launch, test, file, isAlone }) {
    const options = {
      paths:
        'r require file config package R reporter O reporter-option reporter-options u ui ignore exclude import loader',
      dropped: `g grep f fgrep${file ? ' spec' : ''}`,
      droppedFlags: 'i invert',
    };
    const filter = isAlone ? ['--grep', fullTitle(test)] : [];
    if (file) return [...launch.program, pathOperand(file), ...optionsOf(launch, options), ...filter];
    return isAlone ? [...launch.program, ...without(launch.args, options), ...filter] : undefined;
  },
  ava({ launch, test, file, isAlone }) {
    const args = optionsOf(launch, { paths: 'config', dropped: 'm match' });
    // The parts before the title are those of the file's path.
    const title = test.name.split(SUITE_SEPARATOR).at(-1) ?? '';
    const filter = isAlone ? [`--match=${title.replace(/^!/, '*')}`] : [];
    return file ? [...launch.program, pathOperand(file), ...filter, ...args] : undefined;
  },
  tap({ launch, test, file, isAlone }) {
    const args = optionsOf(launch, { paths: 'rcfile before after R reporter tsconfig', dropped: 'g grep' });
    const filter = isAlone ? (test.parents ?? []).map((title) => `--grep=/^${escaped(title)}$/`) : [];
    const coverage = ['--disable-coverage', '--allow-empty-coverage'];
    return file ? [...launch.program, ...args, ...coverage, ...filter, pathOperand(file)] : undefined;
  },
  pytest({ launch, test: { name }, file, isAlone, hasCoverage }) {
    const args = optionsOf(launch, {
      paths: `c config-file p m o override-ini W rootdir confcutdir basetemp ignore ignore-glob deselect cov cov-config
        cov-report junitxml junit-xml log-file ds`,
      dropped: 'k n numprocesses dist',
      droppedFlags: 'lf last-failed pyargs',
    });
    if (!file || (isAlone && !name.includes('::'))) return undefined;
    const id = pathOperand(file) + (isAlone ? name.slice(name.indexOf('::')) : '');
    return [...launch.program, ...args, ...(hasCoverage ? ['--no-cov'] : []), id];
  },
  go({ launch: { program, args }, test: { name, file }, isAlone }) {
    const given = testArgumentsIn(args);
    if (given === undefined || file === undefined) return undefined;
    const dropped = /^cover|profile$|^(?:json|trace|shuffle)$/;
    const flags = given.flags.filter((flag) => !dropped.test(flag.name) && !(isAlone && flag.name === 'run'));
    // The whole parent test runs, since which subtests exist may depend on the earlier ones.
    const filter = isAlone ? ['-run', `^${escaped(name.split('/', 1)[0] ?? '')}$`] : [];
    const packages =
      given.packages.length === 0 || given.packages[0]?.endsWith('.go') ? given.packages : [file];
    return [...program, ...wordsOf({ ...given, flags, packages }, ...filter)];
  },
  unittest({ launch: { program, args }, test, isAlone }) {
    const [, method = '', place] = /^(\w{1,300}) \(([\w.]{1,600})\)$/.exec(test.name) ?? [];
    if (place === undefined || place.startsWith('unittest.')) return undefined;
    // Python 3.10 leaves the method out of the parentheses, and a fixture has only its class or its module there.
    const levels = method.endsWith('Module') ? 0 : method.endsWith('Class') ? 1 : 2;
    const id = levels < 2 || place.endsWith(`.${method}`) ? place : `${place}.${method}`;
    const module = id.split('.').slice(0, -levels || undefined);
    const words = without(args, { dropped: 'k p pattern' });
    if (words[0] !== 'discover') {
      const options = words.filter((word, at) => word.startsWith('-') || words[at - 1] === '--durations');
      if (!words.some((word) => /^(?:-[st]|--start|--top)/.test(word)))
        return [...program, ...options, isAlone ? id : module.join('.')];
      words.unshift('discover');
    }
    // Discovery adds its start folder to the module path, so an id may not be found without discovery.
    const pattern = isAlone && levels === 2 ? `*${id}` : `${isAlone ? id : module.join('.')}.*`;
    return [...program, ...words, '-p', `${module.at(-1)}.py`, '-k', pattern];
  },
};

function namesIn(list = ''): Set<string> {
  const names = list.split(/\s/).filter(Boolean);
  return new Set(names.map((name) => (name.length === 1 ? `-${name}` : `--${name}`)));
}

function without(words: readonly string[], options: Options): string[] {
  const [dropped, flags] = [namesIn(options.dropped), namesIn(options.droppedFlags)];
  return words.filter((word, at) => {
    const [name = ''] = word.split('=', 1);
    return !dropped.has(name) && !flags.has(name) && !dropped.has(words[at - 1] ?? '');
  });
}

/** A runner's arguments without those that choose tests. A word after an unknown option is its value, unless it names files. */
function optionsOf({ args, folder }: RunnerLaunch, options: Options): string[] {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const [valued, flags] = [namesIn(`${options.paths} ${options.dropped}`), namesIn(options.droppedFlags)];
  const namesFiles = (word: string): boolean => /[*{]|::/.test(word) || existsSync(resolve(folder, word));
  const kept = args.slice(0, end).filter((word, at) => {
    const before = args[at - 1] ?? '';
    if (word.startsWith('-') || valued.has(before)) return true;
    return before.startsWith('-') && !before.includes('=') && !flags.has(before) && !namesFiles(word);
  });
  return without(kept, options);
}

/**
 * The title by which `node --test` selects a test. A subtest is declared only while its parent runs, so the filter must
 * name the parent. The output does not tell a parent test from a suite, so the file is searched for `t.test(`.
 */
function nodeTitle({ name, parents = [] }: FailedTest, file: string): string {
  const source = orUndefined(() => readFileSync(file, 'utf8')) ?? '';
  const hasSubtests = /\b(?:t\d?|ctx|context)\.test\(/.test(source);
  return (hasSubtests && parents[0]) || [...parents, name].join(' ');
}

function fullTitle({ name }: FailedTest): string {
  return `^${escaped(name.replaceAll(SUITE_SEPARATOR, ' '))}$`;
}

/** `RegExp.escape` would also escape spaces and the first letter, which nobody could read. */
function escaped(title: string): string {
  return title.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
}

/** `node --test` reads its operands as patterns. */
function operand(file: string): string {
  return pathOperand(file).replace(/[[*?]/g, '[$&]');
}
