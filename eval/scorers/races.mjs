// Scores injected faults and `dsdebug provoke` on systems with a latent bug, whose tests pass if nothing is injected.
//   node races.mjs PROJECT_DIR SET_DIR... [--replay | --search] [--quick] [--seed N] [--json] [--only TEXT]
// A case is SET_DIR/NAME or SET_DIR/cases/NAME, with a truth.json:
//   fails_with  a text that only the bug causes
//   fault?      the fault that is known to cause it, or a list of faults
//   actions?    further actions that the search needs, such as "cut"
//   command?    the test, as words between spaces. Without it, the case has a system.yaml.
//   build?      a shell command to run first
//   servers?    the programs that it starts. The case is skipped if one of them, or the command, is not on the PATH.
//   cluster?    true for a cluster. Even a safe one may time out, so its searches count only `fails_with`.
//   has_fix?    false if the case has no fixed version. Otherwise FIXED=1 or SAFE=1 selects that.
// The cases run in a temporary copy of SET_DIR, with the dependencies of its package.json, if it has one.
// With --replay, or by default, for a case with a known fault:
//   replayed    the known fault fails at least 4 of 5 runs
//   gone        the fixed system under that fault is `gone`
//   false_gone  the unfixed system without the fault is `gone`
// With --search, or by default:
//   found       `provoke`, with the actions that the case needs, reports a failure that has the case's text
//   smallest    it needs no more faults than the known ones, or than one (two in a cluster)
//   repeats     the reported faults fail at least 4 of 5 new runs
//   closed      the fixed system under the reported faults is `gone`; not scored for a cluster
//   quiet       `provoke` with its default actions reports nothing on the fixed system; --quick leaves it out
//   runs, seconds  the medians of the searches that found it
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, relative } from 'node:path';
import { readArguments, readCases } from './cases.mjs';
import { means, median, report } from './measures.mjs';
import { exitWithUsage, print } from './server.mjs';

const USAGE = 'races.mjs PROJECT_DIR SET_DIR... [--replay | --search] [--quick] [--seed N]';
const SHARES = ['replayed', 'gone', 'false_gone', 'found', 'smallest', 'repeats', 'closed', 'quiet'];
const DELAYS = ['hold', 'pause', 'isolate'];
/** A search tries these only on request. */
const HARMFUL = ['cut', 'kill'];
const REPEATS = 5;
const MIN_FAILED = 4;
/** A search that ends after fewer runs has tried too little to count as quiet. */
const MIN_QUIET_RUNS = 4;
const TIMEOUT_MS = 900_000;

const { projectDir, folders, only, json, replay, search, quick, seed } = readArguments(USAGE, {
  replay: { type: 'boolean' },
  search: { type: 'boolean' },
  quick: { type: 'boolean' },
  seed: { type: 'string', default: '1' },
});
const sets = folders.map((folder) => ({ folder, races: racesIn(folder) }));
if (sets.every(({ races }) => races.length === 0)) {
  process.stderr.write('No case matches: expected NAME/truth.json with fails_with.\n');
  exitWithUsage(USAGE);
}
const cli = join(projectDir, 'dist/cli.js');
const work = mkdtempSync(join(tmpdir(), 'races-'));

function racesIn(set) {
  const parent = existsSync(join(set, 'cases')) ? join(set, 'cases') : set;
  return readCases([parent], only)
    .filter(({ truth }) => truth.fails_with !== undefined)
    .map((race) => ({
      ...race,
      command: race.truth.command?.split(' '),
      known: [race.truth.fault ?? []].flat(),
      hasFix: race.truth.has_fix !== false,
    }));
}

/** Whether the programs of a case are installed. Says so if they are not. */
function canRun({ name, truth, command = [] }) {
  const isOnPath = (program) =>
    process.env.PATH.split(delimiter).some((folder) => existsSync(join(folder, program)));
  const programs = [...(truth.servers ?? []), ...command.slice(0, 1)];
  const missing = programs.filter((program) => !program.includes('/') && !isOnPath(program));
  if (missing.length > 0) process.stderr.write(`Skipped ${name}: PATH has no ${missing.join(', ')}.\n`);
  return missing.length === 0;
}

/** Copies a set and installs its dependencies. Returns the cases that can run, each with a folder `out` for its runs. */
function stage({ folder, races }, index) {
  const runnable = races.filter(canRun);
  if (runnable.length === 0) return [];
  const copy = join(work, `set-${index}`);
  cpSync(folder, copy, { recursive: true });
  // The data may be read-only, and PostgreSQL may run as another user.
  execFileSync('chmod', ['-R', 'u+w,a+rX', work]);
  const manifest = join(copy, 'package.json');
  if (existsSync(manifest) && JSON.parse(readFileSync(manifest, 'utf8')).dependencies) {
    execFileSync('npm', ['install', '--ignore-scripts', '--no-audit', '--no-fund'], {
      cwd: copy,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  }
  return runnable.map((race) => ({
    ...race,
    folder: join(copy, relative(folder, race.folder)),
    out: join(work, `runs-${index}-${race.name}`),
  }));
}

/** The `check` of a system may call `dsdebug`, which must then be the build that is scored. */
function writeCommand() {
  mkdirSync(join(work, 'bin'));
  const script = `#!/bin/sh\nexec "${process.execPath}" "${cli}" "$@"\n`;
  writeFileSync(join(work, 'bin/dsdebug'), script, { mode: 0o755 });
}

function dsdebug(race, args, { fixed = false } = {}) {
  const env = {
    ...process.env,
    PATH: join(work, 'bin') + delimiter + process.env.PATH,
    DSDEBUG_DB: join(work, 'memory.db'),
    DSDEBUG_CACHE: join(work, 'cache'),
    FIXED: fixed ? '1' : '',
    SAFE: fixed ? '1' : '',
  };
  const options = { cwd: race.folder, encoding: 'utf8', timeout: TIMEOUT_MS, env };
  return spawnSync(process.execPath, [cli, ...args], options);
}

/** A command that gave no answer scores as a miss, and its message is passed on. */
function answerOf({ stdout, stderr }) {
  try {
    return JSON.parse(stdout);
  } catch {
    process.stderr.write(stderr);
    return {};
  }
}

function outOf(race, label) {
  return `${race.out}-${label}`;
}

/** The last arguments of `record` and `provoke`: where to write, and what to run. */
function subjectOf(race, label) {
  const subject = race.command ? ['--', ...race.command] : ['--system', 'system.yaml'];
  return ['--port', '0', '--out', outOf(race, label), ...subject];
}

/** Records the case under `faults`, and returns the number of runs that failed. */
function record(race, label, faults, options) {
  const injected = faults.flatMap((fault) => ['--fault', JSON.stringify(fault)]);
  const args = ['--repeat', String(REPEATS), ...injected, ...(race.command ? ['--instrument'] : [])];
  const { stderr } = dsdebug(race, ['record', ...args, ...subjectOf(race, label)], options);
  if (!existsSync(outOf(race, label))) process.stderr.write(stderr);
  const failed = join(outOf(race, label), 'failed');
  return existsSync(failed) ? readdirSync(failed).length : 0;
}

function provoke(race, label, args, options) {
  const command = ['provoke', '--seed', seed, '--json', ...args, ...subjectOf(race, label)];
  return answerOf(dsdebug(race, command, options));
}

/** Records the case under `faults`, and tells whether the failure of the recording `before` is `gone`. */
function isGone(race, before, faults, options) {
  const label = `${before}-${options?.fixed ? 'fixed' : 'unfixed'}`;
  record(race, label, faults, options);
  const args = ['analyze', outOf(race, label), '--before', outOf(race, before), '--json'];
  return answerOf(dsdebug(race, args)).verification?.outcome === 'gone';
}

function scoreReplay(race) {
  return {
    replayed: record(race, 'known', race.known) >= MIN_FAILED,
    ...(race.hasFix && { gone: isGone(race, 'known', race.known, { fixed: true }) }),
    false_gone: isGone(race, 'known', []),
  };
}

function scoreSearch(race) {
  const { fails_with: text, actions = [], cluster } = race.truth;
  const needed = [...actions, ...race.known.map(({ action }) => action)];
  const harmful = HARMFUL.filter((action) => needed.includes(action));
  const chosen = harmful.length > 0 ? ['--actions', [...DELAYS, ...harmful].join(',')] : [];
  const startMs = performance.now();
  const { runs, failures: [first] = [] } = provoke(race, 'search', [...chosen, '--fails-with', text]);
  const seconds = Math.round((performance.now() - startMs) / 1000);
  if (!first?.failure?.includes(text)) return { found: false };
  return {
    found: true,
    runs,
    seconds,
    smallest: first.faults.length <= Math.max(race.known.length, cluster ? 2 : 1),
    repeats: record(race, 'found', first.faults) >= MIN_FAILED,
    ...(race.hasFix && !cluster && { closed: isGone(race, 'found', first.faults, { fixed: true }) }),
  };
}

function isQuiet(race) {
  const args = race.truth.cluster ? ['--fails-with', race.truth.fails_with] : [];
  const { runs, failures } = provoke(race, 'quiet', args, { fixed: true });
  return runs >= MIN_QUIET_RUNS && !failures?.length;
}

function score(race) {
  if (race.truth.build) execSync(race.truth.build, { cwd: race.folder });
  const row = {
    name: race.name,
    ...(!search && race.known.length > 0 && scoreReplay(race)),
    ...(!replay && scoreSearch(race)),
    ...(!replay && !quick && race.hasFix && { quiet: isQuiet(race) }),
  };
  // A case takes minutes, so its row is printed at once.
  if (!json) print(JSON.stringify(row));
  return row;
}

try {
  writeCommand();
  const rows = sets.flatMap(stage).map(score);
  const summary = { ...means(rows, SHARES), runs: median(rows, 'runs'), seconds: median(rows, 'seconds') };
  report({ summary, rows, lines: [], json });
} finally {
  rmSync(work, { recursive: true, force: true });
}
