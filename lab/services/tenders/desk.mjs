// The hosts of the system `tenders`, and what its operators do to them.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { smallDisk, stopGently } from '../../faults.mjs';
import { run, writeFile } from '../../network.mjs';
import { installPackages, PACKAGES_FOLDER } from '../../packages.mjs';

const AGENTS = { filer: 1, reviewer: 1, screener: 1, summariser: 3, classifier: 2, fetcher: 2, collector: 1 };
const LIBRARIES = { nats: 2, openai: 4, axios: 1, pino: 9, winston: 3, log4js: 6, morgan: 1, zod: 3 };
const NODE = [process.execPath, '--no-opt', '--single-threaded-gc', '--max-old-space-size=128'];
const SUPERVISED = ['sh', '-c', 'trap : TERM; until "$@"; do sleep 2; done', 'sh'];
const ENV = { NODE_PATH: `${PACKAGES_FOLDER}/node_modules`, NODE_ENV: 'production' };
const FOLDER = new URL('./', import.meta.url);
export const USUAL_RATE = 6;

export const instances = (agent) =>
  AGENTS[agent] === 1 ? [agent] : Array.from({ length: AGENTS[agent] }, (_, i) => `${agent}-${i + 1}`);
const WORKERS = Object.keys(AGENTS).flatMap(instances);
const agentOf = (host) => host.name.replace(/-\d$/, '');
const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');

export const keyOf = (agent) => `sk-${Buffer.from(agent).toString('hex').slice(0, 12)}`;
export const setRate = (lab, rate) => writeFile(lab.host('portals'), '/srv/rate', String(rate));
export const provider = (lab, settings) =>
  writeFile(lab.host('models'), '/srv/provider.json', JSON.stringify(settings));
export const provision = (lab, ...words) =>
  run(lab.host('portals'), [...NODE, '/srv/app/provision.cjs', ...words], { env: ENV });
export const push = (lab, ...words) =>
  lab.start(lab.host('portals'), [...NODE, '/srv/app/portals.cjs', ...words], { log: null });

/** Replaces an agent's instances one by one with a build that has these edits, each a text and its replacement. */
export async function deploy(lab, agent, build, edits = [], apartSeconds = 2) {
  let text = source(`${agent}.cjs`);
  for (const [from, to] of edits) {
    if (!text.includes(from)) throw new Error(`${agent}.cjs does not hold ${from}`);
    text = text.replace(from, to);
  }
  for (const host of instances(agent).map(lab.host)) {
    await stopGently(host);
    writeFile(host, `/srv/app/${agent}.cjs`, text);
    host.env = { BUILD: build };
    await lab.startHost(host);
    lab.say(`${host.name} started with build ${build}`);
    await lab.sleep(apartSeconds);
  }
}

export const FIRST_BUILD = '1.31.2';

export const desk = {
  async prepare(lab) {
    const missing = Object.entries(LIBRARIES).filter(([name]) => !isInstalled(name));
    installPackages(missing.map(([name, major]) => `${name}@${major}`));
    await lab.addHosts(['nats', 'models', 'toolbox', ...WORKERS, 'portals'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of ['nats', 'toolbox', ...WORKERS]) lab.node(name, lab.host(name));
    const programs = readdirSync(FOLDER).filter((file) => file.endsWith('.cjs'));
    for (const host of lab.hosts()) {
      host.env = { BUILD: FIRST_BUILD };
      for (const file of programs) writeFile(host, `/srv/app/${file}`, source(file));
    }
    smallDisk(lab.host('filer'), '/srv/archive', '16m');
    provider(lab, {});
    setRate(lab, USUAL_RATE);
  },
  async startHost(lab, host) {
    const agent = agentOf(host);
    if (agent === 'portals') return;
    if (agent === 'nats') {
      lab.start(host, ['nats-server', '--name', 'nats', '--jetstream', '--store_dir', '/srv/js']);
      await lab.until('the broker', () => lab.ask(host, ['ss', '-Htln', 'sport = :4222']));
      lab.provisioned ??= provision(lab);
      return;
    }
    lab.start(host, [...SUPERVISED, ...NODE, `/srv/app/${agent}.cjs`], {
      cwd: '/',
      log: agent === 'models' ? null : `${host.name}.log`,
      env: { ...ENV, AGENT: agent, OPENAI_API_KEY: keyOf(agent) },
    });
  },
  async ready(lab) {
    for (const name of WORKERS)
      await lab.until(`${name} at the broker`, () =>
        lab.ask(lab.host(name), ['ss', '-Htn', 'dport = :4222']),
      );
    await lab.sleep(2);
  },
  load: (lab) => push(lab),
};

function isInstalled(name) {
  return existsSync(`${ENV.NODE_PATH}/${name}`);
}
