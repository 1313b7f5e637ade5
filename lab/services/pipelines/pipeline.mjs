// What the systems `pharmacy` and `classifieds` share: stages behind a broker, PostgreSQL, outside APIs, customers.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { planned, stopGently } from '../../faults.mjs';
import { signal, writeFile } from '../../network.mjs';
import { edit } from '../everyday/shared.mjs';
import { install, listening, PASSWORD, preparePostgres, startPostgres } from '../sites/site.mjs';

const TIMES = { before: 35, seconds: 35, after: 20 };
const PER_SECOND = 10;
const RESTARTING = ['sh', '-c', 'while :; do "$@"; sleep 2; done', 'sh'];
const here = (file) => fileURLToPath(new URL(file, import.meta.url));

export const timed = (scenarios) =>
  Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }]));

/** The truth of a release that fails by itself, and shows as `also`. */
export const faulty = (...also) => ({ pattern: 'faulty-release', also });

/**
 * A system's parts and makers of its scenarios. `stages` holds the number of instances of each service, the first
 * being the one that customers call; a service's program is `fileOf(service)` in the folder `services/NAME`.
 * `outside` holds the usual milliseconds of each outside API; these leave no logs and are no nodes.
 */
export function pipeline({ name, stages, outside, broker, tables, fileOf, interpreter, env, customers }) {
  const hostsOf = (stage) =>
    stages[stage] === 1 ? [stage] : Array.from({ length: stages[stage] }, (_, i) => `${stage}-${i + 1}`);
  const instances = Object.keys(stages).toReversed().flatMap(hostsOf);
  const doors = hostsOf(Object.keys(stages)[0]);
  const stageOf = (host) => host.name.replace(/-\d$/, '');

  const startCustomers = (lab, perSecond, kind = 'usual') => {
    const argv = [here('customers.mjs'), here(`../${name}/${customers}`), perSecond, doors, kind];
    lab.start(lab.host('customers'), [process.execPath, ...argv.map(String)], { log: null });
  };
  const startInstance = (lab, host) => {
    const stage = stageOf(host);
    lab.start(host, [...RESTARTING, ...interpreter, `/srv/app/${fileOf(stage)}`], {
      user: 'www-data',
      cwd: '/',
      log: `${host.name}/${stage}.log`,
      env: { ...env, SERVICE: stage, PASSWORD, HOME: '/srv', VERSION: '2.14.0', ...host.deployed },
    });
  };
  const rollOut = async (lab, hosts, change, apartSeconds = 2) => {
    for (const host of hosts) {
      await stopGently(host);
      host.deployed = change(host);
      startInstance(lab, host);
      lab.say(`${host.name} started again`);
      await lab.sleep(apartSeconds);
    }
  };
  const upgrade = (edits) => (host) => {
    host.undo = edit(host, fileOf(stageOf(host)), edits);
    return { VERSION: '2.15.0' };
  };
  const downgrade = (host) => {
    host.undo();
    return {};
  };
  const behave = (lab, api, how) =>
    writeFile(lab.host(api), '/srv/behaviour.json', JSON.stringify({ ms: outside[api], ...how }));
  const crowd = (perSecond, kind) => ({
    inject: (lab) => startCustomers(lab, perSecond, kind),
    heal: (lab) => signal(lab.host('customers'), 'SIGTERM', ` ${kind} `),
  });

  const parts = {
    name,
    async prepare(lab) {
      const nodes = [broker.host, 'db', ...instances];
      await lab.addHosts([...nodes, ...Object.keys(outside), 'customers'], { own: ['/srv'], reaps: true });
      lab.shareNames();
      for (const node of nodes) lab.node(node, lab.host(node), node);
      for (const host of instances.map(lab.host))
        for (const file of readdirSync(here(`../${name}`))) install(host, `../${name}/${file}`, file);
      for (const api of Object.keys(outside)) behave(lab, api, {});
      preparePostgres(lab.host('db'), 'log_lock_waits = on\nlog_min_duration_statement = 1000\n');
      broker.prepare?.(lab, lab.host(broker.host));
    },
    async startHost(lab, host) {
      if (host.name === broker.host) {
        broker.start(lab, host);
        if (!lab.isUp) await listening(lab, host, broker.port);
      } else if (host.name === 'db') await startPostgres(lab, host, name, tables);
      else if (host.name in outside) lab.start(host, [process.execPath, here('outside.mjs')], { log: null });
      else if (instances.includes(host.name)) startInstance(lab, host);
    },
    async ready(lab) {
      for (const door of doors) await listening(lab, lab.host(door), 8000);
      const isIdle = (node) => !lab.ask(lab.host(node), ['ss', '-Htn', `dport = :${broker.port}`]);
      for (const node of instances.filter((one) => !doors.includes(one)))
        await lab.until(`${node} has reached the broker`, () => !isIdle(node));
      await lab.sleep(4);
      lab.isUp = true;
    },
    load: (lab) => startCustomers(lab, PER_SECOND),
  };

  const incident = {
    hostsOf,
    behave,
    /** The instances of a stage are started again, one by one, with these variables. */
    redeploy: (lab, stage, deployed) => rollOut(lab, hostsOf(stage).map(lab.host), () => deployed),
    /** One request that no customer has sent before. */
    sendOnce: (lab, kind) => startCustomers(lab, 0, kind),
    release: (stage, what, edits, truth) => ({
      fault: `a release to {culprits} ${what}; later taken back`,
      pick: hostsOf(stage),
      seconds: TIMES.seconds - 2 * stages[stage],
      inject: (lab, hosts) => rollOut(lab, hosts, upgrade(edits)),
      heal: (lab, hosts) => rollOut(lab, hosts, downgrade, 1),
      ...truth,
    }),
    /** The instances of a stage get a release that mends them. */
    hotfix: (lab, stage, edits) => rollOut(lab, hostsOf(stage).map(lab.host), upgrade(edits), 1),
    /** An outside API behaves as `how` says (see outside.mjs). The stage that calls it stands for it. */
    outside: (api, caller, how, truth) => ({
      pick: api,
      culprits: hostsOf(caller),
      culpritsAccepted: [api, ...hostsOf(caller)],
      notes: `${api} is outside and leaves no log. It is no node: ${caller} stands for it.`,
      inject: (lab) => behave(lab, api, how),
      heal: (lab) => behave(lab, api, {}),
      ...truth,
    }),
    flood: (perSecond, truth) => ({ pick: doors, ...crowd(perSecond, 'bulk'), ...truth }),
    goodRelease: (...released) =>
      planned(
        `a good release to ${released.join(' and ')}, one instance after the other`,
        (lab) => rollOut(lab, released.flatMap(hostsOf).map(lab.host), upgrade([]), 5),
        { seconds: 10 },
      ),
    scaledDownAndUp: (...names) =>
      planned(`${names.join(' and ')} stopped in order, and started again 30 s later`, async (lab) => {
        for (const host of names.map(lab.host)) await stopGently(host);
        await lab.sleep(30);
        for (const host of names.map(lab.host)) startInstance(lab, host);
      }),
    copedBurst: (more = PER_SECOND) => ({
      ...planned(`${more} more customers a second for a while`, () => {}, { seconds: 30 }),
      ...crowd(more, 'rush'),
    }),
  };
  return { parts, incident };
}
