// What the systems `grocer` and `insurer` share: nginx before a tree of services, each made of a row of a table.
import { renameSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { stopGently } from '../../faults.mjs';
import { writeFile } from '../../network.mjs';
import { startRedis, startService } from '../deploys.mjs';
import { SWITCH } from '../everyday/shared.mjs';
import {
  addSite,
  install,
  listening,
  preparePostgres,
  proxy,
  startNginx,
  startPostgres,
  startVisitors,
  visit,
} from '../sites/site.mjs';

const THIRD_PARTY = fileURLToPath(new URL('./third-party.mjs', import.meta.url));
const POSTGRES = 'log_min_duration_statement = 1000\nlog_lock_waits = on\n';
const tables = (seconds) => `create table records as select generate_series(1, 39) as id, 5 as amount;
create table cost as select ${seconds}::float as seconds;
create function find_record(wanted int) returns setof records language plpgsql as $$ begin
  perform pg_sleep(seconds * (0.7 + 0.6 * random())) from cost;
  return query select * from records where id = wanted;
end $$;`;

const requestOf = (text) => ({ method: text.split(' ')[0], path: text.split(' ')[1] });

/** A call that may take `timeout` seconds. Options: `retries`, `optional`, `passOn` (a 402 or 404 is the caller's answer too). */
export const call = (to, request, timeout, options) => ({
  to,
  ...requestOf(request),
  timeout,
  retries: 0,
  ...options,
});

/** The `steps` are done in turn, the calls of a list at once; then the service does its own `work`. */
export const route = (request, steps, work) => ({
  ...requestOf(request),
  steps: steps.map((step) => [step].flat()),
  work,
});

export const hostsOf = ({ services }, name) => services[name]?.hosts ?? [name];

/** Tells each service where the others are, by name or `byAddress`; hosts that are `drained` are left out. */
function publishEndpoints(lab, tree) {
  for (const [name, { byAddress }] of Object.entries(tree.services)) {
    const instancesOf = (service) =>
      hostsOf(tree, service)
        .map(lab.host)
        .filter(({ drained }) => !drained)
        .map((host) => `${byAddress ? host.ip : host.name}:8000`);
    const endpoints = Object.fromEntries(Object.keys(tree.services).map((one) => [one, instancesOf(one)]));
    const text = JSON.stringify({ ...endpoints, [tree.thirdParty]: [`${tree.thirdParty}:8000`] });
    for (const host of hostsOf(tree, name).map(lab.host)) {
      const path = writeFile(host, '/srv/endpoints.new', text);
      renameSync(path, path.replace(/new$/, 'json'));
    }
  }
}

/** Stops a host and starts it `seconds` later; one of two instances gets no calls meanwhile. */
export async function replace(lab, tree, host, seconds = 0) {
  host.drained = hostsOf(tree, host.service).length > 1;
  publishEndpoints(lab, tree);
  if (host.drained) await lab.sleep(2);
  await stopGently(host);
  await lab.sleep(seconds);
  await lab.startHost(host);
  host.drained = false;
  publishEndpoints(lab, tree);
}

/** The parts of a system for a tree: its `services` run the program `file`, started by `command(service)`. */
export function callTree(tree) {
  const { name, services, file, thirdParty } = tree;
  return {
    name,
    async prepare(lab) {
      const names = Object.keys(services).reverse();
      await lab.addHosts([thirdParty], { own: ['/srv'] });
      await addSite(lab, ['db', 'redis', ...names.flatMap((one) => hostsOf(tree, one))]);
      delete lab.nodes[thirdParty];
      preparePostgres(lab.host('db'), POSTGRES);
      for (const service of names)
        for (const host of hostsOf(tree, service).map(lab.host)) {
          Object.assign(host, { service, env: { SERVICE_TOKEN: 'of-this-year', ...tree.env } });
          install(host, `../call-trees/${file}`, file);
          writeFile(host, '/srv/app/service.json', JSON.stringify({ name: service, ...services[service] }));
        }
      publishEndpoints(lab, tree);
    },
    async startHost(lab, host) {
      if (host.name === 'db') await startPostgres(lab, host, name, tables(lab.scenario.querySeconds ?? 0.02));
      if (host.name === 'redis') startRedis(lab, host);
      if (host.name === 'www') startNginx(lab, host, 8000, proxy(30));
      if (host.name === thirdParty) lab.start(host, [process.execPath, THIRD_PARTY, SWITCH], { log: null });
      if (host.service === undefined) return;
      startService(lab, host, tree.command(services[host.service]));
      await listening(lab, host, 8000);
      const answer = ['curl', '-sm', '5', 'http://localhost:8000/health'];
      await lab.until(`${host.name} answers`, () => lab.ask(host, answer));
    },
    ready: (lab) => lab.until('the site', () => visit(lab, tree.firstPage)),
    load: (lab) => startVisitors(lab, 2, tree.pages),
  };
}
