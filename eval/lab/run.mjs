#!/usr/bin/env node
// Records incidents: starts a system's cluster, injects a fault, heals it, saves logs and truth, stops all.
//   node eval/lab/run.mjs                       lists systems and scenarios
//   node eval/lab/run.mjs SYSTEM SCENARIO OUT   records into the folder OUT
//   node eval/lab/run.mjs SYSTEM A,B,C OUT      records one long run with these scenarios, calm between them
//   node eval/lab/run.mjs SYSTEM all OUT        records each scenario into OUT/SYSTEM-NN-SCENARIO
// Other settings: --before, --seconds, --after (how long the calm, the fault and the recovery last, in seconds),
// --hit HOST (which host the fault is done to), --load N (so many loads at once; 0 for none), --noise always|sweep (see noise.mjs),
// --stopped HOST or --dead HOST (another host that is away since before the fault), --pattern SLUG (what the fault amounts to then),
// --from-start (the fault is there before the first start and is never healed; see first-start.mjs),
// --dns (hosts that know each other by name ask a name server for it), --containers (see containers.mjs; implies --dns),
// --probed (containers with readiness probes), --moving (containers that come back with another address),
// --mesh (connections leave a host through a proxy; see mesh.mjs), --sidecars (they enter it through one, too).
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { runAsContainers } from './containers.mjs';
import { runFromStart } from './first-start.mjs';
import { createLab } from './lab.mjs';
import { startSidecars } from './mesh.mjs';
import { NAME_SERVER_FAULTS } from './names.mjs';
import { startNetwork, stopNetwork } from './network.mjs';
import { NOISES, startNoise } from './noise.mjs';
import { whileAway } from './operations.mjs';
import { truthOf } from './truth.mjs';

const LONGEST_SECONDS = 400;
const CALM_SECONDS = 40;
const SYSTEMS = new URL('./systems/', import.meta.url);

const NUMBERS = ['before', 'seconds', 'after', 'load'];
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: Object.fromEntries([
    ...[...NUMBERS, 'hit', 'noise', 'stopped', 'dead', 'pattern'].map((name) => [name, { type: 'string' }]),
    ...['from-start', 'dns', 'containers', 'probed', 'moving', 'mesh', 'sidecars'].map((name) => [
      name,
      { type: 'boolean' },
    ]),
  ]),
});
const inContainers = values.containers ?? values.probed ?? values.moving;
const [systemName, wanted, target] = positionals;
if (target === undefined) {
  await list();
  process.exit(2);
}
const system = await load(systemName);
requirePackages();
if (wanted === 'all') process.exit(recordAll());
const { load: loads = 1, ...scenarioSettings } = settingsOf(values);
const scenarios = wanted
  .split(',')
  .map((name) => ({
    ...(system.scenarios[name] ?? NAME_SERVER_FAULTS[name] ?? failUnknown(name)),
    ...scenarioSettings,
  }))
  .map((scenario) => ((values.stopped ?? values.dead) ? whileAway(scenario, values) : scenario));
await record(resolve(target));
process.exit(0);

async function list() {
  const systems = await Promise.all(readdirSync(SYSTEMS).map((file) => load(file.replace('.mjs', ''))));
  const entries = systems.map(
    ({ name, packages, scenarios }) =>
      `${name} (${packages.join(', ')})\n  ${Object.keys(scenarios).join('\n  ')}\n`,
  );
  process.stdout.write(
    `${entries.join('')}any of them, with --dns\n  ${Object.keys(NAME_SERVER_FAULTS).join('\n  ')}\n`,
  );
}

async function load(name) {
  const file = new URL(`${name}.mjs`, SYSTEMS);
  if (!existsSync(file)) fail(`there is no system ${name}: call without arguments for the list`);
  return (await import(file)).system;
}

/** A program that is missing would be recorded as a fault that nobody injected. */
function requirePackages() {
  const isInstalled = (name) =>
    spawnSync('dpkg-query', ['--status', name], { encoding: 'utf8' }).stdout?.includes('ok installed');
  const missing = system.packages.filter((name) => !name.includes('::') && !isInstalled(name));
  if (missing.length > 0)
    fail(`${systemName} needs packages that are not installed: apt-get install ${missing.join(' ')}`);
}

/** Each in a process of its own, one after the other. Returns how many failed. */
function recordAll() {
  const failed = Object.keys(system.scenarios).filter((name, i) => {
    const out = join(target, `${systemName}-${String(i + 1).padStart(2, '0')}-${name}`);
    const run = [fileURLToPath(import.meta.url), systemName, name, out, ...process.argv.slice(5)];
    return spawnSync(process.execPath, run, { stdio: 'inherit' }).status !== 0;
  });
  if (failed.length > 0) process.stderr.write(`failed: ${failed.join(', ')}\n`);
  return failed.length;
}

async function record(out) {
  mkdirSync(join(out, 'logs'), { recursive: true });
  const network = await startCleanNetwork();
  const lab = createLab(system, together(scenarios), network, out);
  if (inContainers) runAsContainers(lab, network, values);
  await system.prepare(lab);
  if (values.mesh ?? values.sidecars) await startSidecars(network, { inbound: values.sidecars });
  await lab.scenario.setUp?.(lab);
  const { faults, upMs } = lab.scenario.fromStart
    ? await runFromStart(system, lab, loads)
    : await runFromHealth(lab, network);
  lab.say('teardown (SIGKILL to all)');
  const version = lab.ask(lab.hosts()[0], system.version)?.split('\n')[0] ?? 'unknown';
  lab.copyLogs();
  stopNetwork(network);
  const truth = truthOf(system, lab, { version, faults, upMs, endMs: Date.now() });
  writeFileSync(join(out, 'truth.json'), `${JSON.stringify(truth, null, 1)}\n`);
}

/** The cluster comes up and is well; then each fault comes and is healed. */
async function runFromHealth(lab, network) {
  for (const host of lab.hosts()) {
    const delay = lab.scenario.startDelays?.[host.name];
    if (delay) await lab.sleep(delay);
    await lab.startHost(host);
  }
  await system.ready?.(lab);
  lab.say('cluster up');
  const upMs = Date.now();
  if (values.noise) await startNoise(lab, network, values.noise);
  for (let i = 0; i < loads; i += 1) await lab.startLoad();
  const faults = [];
  for (const scenario of scenarios) {
    await lab.sleep(scenario.before ?? (faults.length === 0 ? 18 : CALM_SECONDS));
    faults.push({ scenario, ...(await injectAndHeal(lab, scenario)) });
  }
  return { faults, upMs };
}

/** What the options say of a scenario's settings, as parts of a scenario. */
function settingsOf({
  hit,
  noise = 'always',
  stopped,
  dead,
  pattern,
  'from-start': fromStart,
  dns,
  containers,
  probed,
  moving,
  mesh,
  sidecars,
  ...numbers
}) {
  if (!(noise in NOISES)) fail(`--noise takes ${Object.keys(NOISES).join(' or ')}`);
  const parts = Object.entries(numbers).map(([name, text]) => [name, Number(text)]);
  const wrong = parts.find(([, number]) => !(number >= 0));
  if (wrong !== undefined) fail(`--${wrong[0]} takes a number`);
  if (fromStart) parts.push(['fromStart', true]);
  return { ...Object.fromEntries(parts), ...(hit === undefined ? {} : { pick: hit.split(',') }) };
}

/** Several scenarios as one: their settings (texts or objects) joined, the rest as the last one has it. */
function together(all) {
  const settings = all.map((scenario) => scenario.settings ?? '');
  const texts = settings.every((value) => typeof value === 'string');
  return {
    ...Object.assign({}, ...all),
    settings: texts ? settings.join('') : Object.assign({}, ...settings),
  };
}

async function injectAndHeal(lab, scenario) {
  const picked = typeof scenario.pick === 'function' ? await scenario.pick(lab) : scenario.pick;
  const hosts = [picked].flat().map((host) => lab.host(host));
  const names = hosts.map((host) => host.name);
  const fault = scenario.fault.replaceAll('{culprits}', names.join(', '));
  await scenario.leadUp?.(lab, hosts);
  const start = new Date();
  lab.say(`fault: ${fault}`);
  await scenario.inject(lab, hosts);
  await lab.sleep(scenario.seconds ?? 22);
  const end = new Date();
  lab.say('healed');
  await scenario.heal(lab, hosts);
  await lab.sleep(scenario.after ?? 16);
  return { fault, culprits: scenario.culprits ?? names, start, end };
}

/** A network that goes, with all that runs in it and its files, when this process ends for whatever reason. */
async function startCleanNetwork() {
  const dir = mkdtempSync(join(tmpdir(), 'lab-'));
  execFileSync('chmod', ['755', dir]);
  const network = await startNetwork(dir, values.dns ?? inContainers);
  process.on('exit', () => {
    stopNetwork(network);
    rmSync(dir, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  });
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => process.exit(1));
  const asked = ['before', 'seconds', 'after'].reduce((sum, name) => sum + (scenarioSettings[name] ?? 0), 0);
  const seconds = (LONGEST_SECONDS + asked) * scenarios.length;
  setTimeout(() => fail(`gave up after ${seconds} s`), seconds * 1000).unref();
  return network;
}

function failUnknown(name) {
  fail(`${systemName} has no ${name}, but ${Object.keys(system.scenarios).join(', ')}`);
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}
