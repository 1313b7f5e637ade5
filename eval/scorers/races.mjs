// Scores injected faults and `dsdebug provoke` on systems with a latent bug, whose tests pass if nothing is injected.
//   node races.mjs PROJECT_DIR RACES_DIR [--replay | --search] [--seed N] [--json] [--only TEXT]
// RACES_DIR/{package.json,cases/NAME/{system.yaml,truth.json}}. truth: fault (one or a list), fails_with (a text).
// With FIXED=1 a case runs without its bug. The packages are installed into a temporary copy of RACES_DIR, and the
// servers that the cases start, such as valkey-server and postgres, must be on the PATH.
// With --replay, or by default:
//   replayed    the known fault fails at least 4 of 5 runs
//   gone        the fixed system under that fault is `gone`
//   false_gone  the unfixed system without the fault is `gone`
// With --search, or by default:
//   found       `provoke`, with the actions that the case needs, reports a failure that has the case's text
//   smallest    it needs no more faults than the known ones
//   repeats     the reported faults fail at least 4 of 5 new runs
//   quiet       `provoke` with its default actions reports nothing on the fixed system
//   runs, seconds  the medians of the searches that found it
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readArguments, readCases } from './cases.mjs';
import { means, median, report } from './measures.mjs';

const DELAYS = ['hold', 'pause', 'isolate'];
const REPEATS = 5;
const MIN_FAILED = 4;
const TIMEOUT_MS = 600_000;

const { projectDir, folders, only, json, replay, search, seed } = readArguments(
  'races.mjs PROJECT_DIR RACES_DIR [--replay | --search] [--seed N]',
  { replay: { type: 'boolean' }, search: { type: 'boolean' }, seed: { type: 'string', default: '1' } },
);
const work = mkdtempSync(join(tmpdir(), 'races-'));

function stage(racesDir) {
  const staged = join(work, 'systems');
  cpSync(racesDir, staged, { recursive: true });
  // The data may be read-only, and PostgreSQL may run as another user.
  execFileSync('chmod', ['-R', 'u+w,a+rX', work]);
  execFileSync('npm', ['install', '--ignore-scripts', '--no-audit', '--no-fund'], {
    cwd: staged,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return join(staged, 'cases');
}

function dsdebug(race, args, { fixed = false } = {}) {
  const own = { DSDEBUG_DB: join(work, 'memory.db'), DSDEBUG_CACHE: join(work, 'cache') };
  return spawnSync(process.execPath, [join(projectDir, 'dist/cli.js'), ...args], {
    cwd: race.folder,
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    env: { ...process.env, ...own, FIXED: fixed ? '1' : '' },
  });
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
  return join(work, `${race.name}-${label}`);
}

function systemOptions(race, label) {
  return ['--system', 'system.yaml', '--port', '0', '--out', outOf(race, label)];
}

/** Records the system under `faults`, and returns the number of runs that failed. */
function record(race, label, faults, options) {
  const injected = faults.flatMap((fault) => ['--fault', JSON.stringify(fault)]);
  const args = ['record', ...systemOptions(race, label), '--repeat', String(REPEATS), ...injected];
  const { stderr } = dsdebug(race, args, options);
  if (!existsSync(outOf(race, label))) process.stderr.write(stderr);
  const failed = join(outOf(race, label), 'failed');
  return existsSync(failed) ? readdirSync(failed).length : 0;
}

function provoke(race, label, args, options) {
  const command = ['provoke', ...systemOptions(race, label), '--seed', seed, '--json', ...args];
  return answerOf(dsdebug(race, command, options));
}

function isGone(race, label) {
  const args = ['analyze', outOf(race, label), '--before', outOf(race, 'broken'), '--json'];
  return answerOf(dsdebug(race, args)).verification?.outcome === 'gone';
}

function scoreReplay(race, known) {
  const replayed = record(race, 'broken', known) >= MIN_FAILED;
  record(race, 'fixed', known, { fixed: true });
  record(race, 'plain', []);
  return { replayed, gone: isGone(race, 'fixed'), false_gone: isGone(race, 'plain') };
}

function scoreSearch(race, known) {
  const text = race.truth.fails_with;
  const actions = [...new Set([...DELAYS, ...known.map(({ action }) => action)])].join(',');
  const startMs = performance.now();
  const { runs, failures: [first] = [] } = provoke(race, 'search', [
    '--actions',
    actions,
    '--fails-with',
    text,
  ]);
  const seconds = Math.round((performance.now() - startMs) / 1000);
  const found = first?.failure?.includes(text) ?? false;
  const finding = found && {
    runs,
    seconds,
    smallest: first.faults.length <= known.length,
    repeats: record(race, 'again', first.faults) >= MIN_FAILED,
  };
  const onFixed = provoke(race, 'calm', [], { fixed: true });
  return { found, ...finding, quiet: onFixed.runs > 0 && !onFixed.failures?.length };
}

function score(race) {
  const known = [race.truth.fault].flat();
  return {
    name: race.name,
    ...(!search && scoreReplay(race, known)),
    ...(!replay && scoreSearch(race, known)),
  };
}

try {
  const rows = readCases([stage(folders[0])], only).map(score);
  const summary = {
    ...means(rows, ['replayed', 'gone', 'false_gone', 'found', 'smallest', 'repeats', 'quiet']),
    runs: median(rows, 'runs'),
    seconds: median(rows, 'seconds'),
  };
  report({ summary, rows, lines: rows.map((row) => JSON.stringify(row)), json });
} finally {
  rmSync(work, { recursive: true, force: true });
}
