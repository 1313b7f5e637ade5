#!/usr/bin/env node
// Makes a recording for each proxy out of runs of `frontdoor`: its access log alone, and the truth in its terms.
//   node lab/split.mjs OUT RUN...   each RUN is a folder named frontdoor-SCENARIO; writes OUT/frontdoor-PROXY-SCENARIO
// A fault that left no trace in a log gets no recording. What was found is printed: look at it.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { PROXIES } from './services/frontdoor/proxies.mjs';
import { SERVICES } from './systems/frontdoor.mjs';

const SLOW_SECONDS = 0.5;
/** So many 500s may come by chance; any other sign counts from the first. */
const CHANCE_500S = 15;
/** What each log calls a service; those not listed show only the paths of its requests. */
const SERVICE_NAMES = {
  ingress: (name) => `shop-${name}-8080`,
  nginxjson: (name) => name,
  nginxkv: (name) => name,
  haproxy: (name) => name,
  traefik: (name) => `${name}@file`,
  traefikjson: (name) => `${name}@file`,
};
const TIMEOUTS = ['process-pause', 'network-partition', 'latency-spike'];
/** What else a scenario may be taken for: by any log, and by one that has no more than statuses. */
const ALIKE = {
  'instance-pause': { any: TIMEOUTS },
  'only-instance-pause': { any: TIMEOUTS },
  'instance-cut': { any: [...TIMEOUTS, 'node-crash'] },
  flapping: { any: [...TIMEOUTS, 'node-crash', 'crash-loop'] },
  'crash-loop': { any: ['membership-flapping'], bare: ['network-partition'] },
  'instance-crash': { bare: ['network-partition'] },
  'service-crash': { bare: ['network-partition'] },
  'service-errors': { any: ['cascading-failure'] },
  'instance-errors': { any: ['cascading-failure'] },
};
const BARE = ['nginx', 'apache'];
/** Where a line has how long its request took, and how many of its units make a second. */
const DURATIONS = [
  [/"duration":([\d.e-]+)/, 1],
  [/"Duration":(\d+)/, 1e9],
  [/(?:"request_time":| rt=)([\d.]+)/, 1],
  [/ ([\d.]+) \[shop-/, 1],
  [/ (\d+)ms$/, 1e3],
  [/\/\+?(\d+) -?\d+ \d+ - - /, 1e3],
];

const [out, ...runs] = process.argv.slice(2);
for (const run of runs) for (const proxy of Object.keys(PROXIES)) split(run, proxy);

function split(run, proxy) {
  const scenario = basename(run).replace(/^frontdoor-(\d+-)?/, '');
  const whole = JSON.parse(readFileSync(join(run, 'truth.json'), 'utf8'));
  const node = whole.nodes[proxy];
  const text = readFileSync(join(run, node.log), 'utf8');
  const traces = whole.pattern === 'none' ? ['healthy'] : tracesIn(text, whole);
  const folder = join(out, `frontdoor-${proxy}-${scenario}`);
  process.stdout.write(`${basename(folder)}: ${traces.join(', ') || 'DROPPED, no trace'}\n`);
  rmSync(folder, { recursive: true, force: true });
  if (traces.length === 0) return;
  const { any = [], bare = [] } = ALIKE[scenario] ?? {};
  const also = new Set([...whole.also, ...any, ...(BARE.includes(proxy) ? bare : [])]);
  also.delete(whole.pattern);
  const truth = {
    ...whole,
    nodes: {
      [proxy]: node,
      ...Object.fromEntries(whole.culprits.map((name) => [name, { ip: whole.nodes[name].ip }])),
    },
    log_format: `access log alone: ${PROXIES[proxy].format}`,
    also: [...also],
    ...(whole.pattern === 'none' ? {} : { ...namesIn(text, proxy, whole), traces }),
  };
  mkdirSync(join(folder, 'logs'), { recursive: true });
  cpSync(join(run, node.log), join(folder, node.log));
  writeFileSync(join(folder, 'truth.json'), `${JSON.stringify(truth, null, 1)}\n`);
}

/** The names of the culprits, and whether the log has any of them. */
function namesIn(text, proxy, { culprits, nodes }) {
  const services = SERVICES.filter(({ instances }) => instances.every((name) => culprits.includes(name)));
  const accepted = [
    ...culprits,
    ...culprits.map((name) => nodes[name].ip),
    ...services.flatMap(({ name, prefix }) => [name, SERVICE_NAMES[proxy]?.(name) ?? prefix]),
  ];
  return {
    culprits: [...culprits, ...services.map(({ name }) => name)],
    culprits_accepted: [...new Set(accepted)],
    culprits_named_in_log: culprits.some((name) => mentions(text, name, nodes)),
  };
}

function mentions(text, name, nodes) {
  return text.includes(`${nodes[name].ip}:8080`) || text.includes(`/${name} `);
}

/** What is clearly more frequent during the fault than before it, and whether the culprits got no more requests. */
function tracesIn(text, { start, end, culprits, nodes }) {
  const [from, to] = [start, end].map(Date.parse);
  const lines = text.trimEnd().split('\n');
  const before = lines.filter((line) => timeOf(line) < from - 1000);
  const during = lines.filter((line) => timeOf(line) >= from - 1000 && timeOf(line) <= to);
  const status = (line) => Number(/(?:"status":|"DownstreamStatus":|" |\/\+?\d+ )(\d{3})\b/.exec(line)?.[1]);
  const signs = {
    '500s': (line) => status(line) === 500,
    '502s to 504s': (line) => status(line) > 500,
    'tried again': (line) => /:8080, |\/\+?[1-9] \d+\/\d+ "/.test(line),
    slow: (line) => !line.includes('/checkout') && secondsOf(line) > SLOW_SECONDS,
    'to the culprits': (line) => culprits.some((name) => mentions(line, name, nodes)),
  };
  return Object.entries(signs).flatMap(([what, holds]) => {
    const usual = (before.filter(holds).length * during.length) / before.length;
    const found = during.filter(holds).length;
    const clear =
      what === 'to the culprits'
        ? found < usual * 0.6
        : found >= (what === '500s' ? CHANCE_500S : 1) + 3 * usual;
    return clear ? [`${found} ${what} (usually ${Math.round(usual)})`] : [];
  });
}

function timeOf(line) {
  const clock = /\[(\d+)\/(\w+)\/(\d+):([\d:.]+)/.exec(line);
  if (clock) return Date.parse(`${clock.slice(1).join(' ')} UTC`);
  const { time, ts } = JSON.parse(line);
  return time === undefined ? ts * 1000 : Date.parse(time);
}

function secondsOf(line) {
  const [pattern, units] = DURATIONS.find(([one]) => one.test(line)) ?? [];
  return pattern === undefined ? 0 : Number(pattern.exec(line)[1]) / units;
}
