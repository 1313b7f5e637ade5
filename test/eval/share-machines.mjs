// The lab gives each server a host of its own; small installations run several on each. Writes recordings of clusters of three
// together with one of other software on the same machines, a folder a machine, for misses.mjs to judge:
// node test/eval/share-machines.mjs WAY OUT [FOLDER...]
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { labelledIncidents } from './labelled-incidents.mjs';
import { linesOf, moved, textOf } from './written-times.mjs';

/** What the log of each system is called on a machine. */
const LOGS = {
  consul: 'consul',
  etcd: 'etcd',
  galera: 'mariadb',
  mongodb: 'mongod',
  nats: 'nats',
  opensearch: 'opensearch',
  postgres: 'postgresql',
  rabbitmq: 'rabbitmq',
  tarantool: 'tarantool',
  vault: 'vault',
  zookeeper: 'zookeeper',
};
const MACHINES = ['srv1', 'srv2', 'srv3'];
const CALM = /-healthy-(?:maintenance|rolling-restart|backup|snapshot|bulk-load|new-index|leader-moved)$/;
const OF_MACHINE =
  /-(?:isolate(?:-(?:leader|follower|node|primary))?|(?:node|leader|primary)-crash|(?:process|leader|follower|primary)-pause)$/;
const ALIKE_MS = 15_000;

/** Which recording comes beside one, and at which of their times the two meet. */
const WAYS = {
  /** The other server is well all the while. */
  'one-fails': { fits: (_, other) => CALM.test(other.name), at: ({ endMs }) => endMs },
  /** The same befalls both on one machine. */
  'both-fail': {
    fits: (own, other) =>
      [own, other].every(({ name }) => OF_MACHINE.test(name)) &&
      own.faults[0].pattern === other.faults[0].pattern &&
      Math.abs(lengthOf(own) - lengthOf(other)) <= ALIKE_MS,
    at: ({ faults: [{ startMs }] }) => startMs,
  },
};

const [way, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(WAYS, way) || out === undefined) {
  process.stderr.write(`expected: share-machines.mjs ${Object.keys(WAYS).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
const all = labelledIncidents(folders).flatMap(withMembers);
for (const [i, own] of all.entries()) {
  const others = all.filter((other) => other.system !== own.system && WAYS[way].fits(own, other));
  if (others.length > 0) write(own, others[i % others.length], join(out, own.name));
}

function lengthOf({ faults: [{ startMs, endMs }] }) {
  return endMs - startMs;
}

/** A recording with its three members, the culprit first; none where it is of another shape, or set up in a special way. */
function withMembers(incident) {
  const { name, nodes, files, logs, long, faults } = incident;
  const [system] = name.split('-');
  const truth = JSON.parse(readFileSync(join(logs, '../truth.json'), 'utf8'));
  const isPlain =
    !/^\w+-(?:b|4|18|wide|text|dns|mesh|noisy|lasting|containers|sidecars|runbook|systemd|from-start)-/.test(
      name,
    );
  if (!Object.hasOwn(LOGS, system) || !isPlain || long || faults[0]?.pattern === 'clock-skew') return [];
  const kindOf = (node) => node.replace(/-?\d$|-[a-e]$/, '');
  const names = Object.keys(nodes);
  const isCulprit = (node) => Number(faults[0]?.culprits.includes(node) ?? false);
  const members = names
    .filter((node) => kindOf(node) === kindOf(names[0]) && files.includes(`${node}.log`))
    .sort((a, b) => isCulprit(b) - isCulprit(a));
  const endMs = Date.parse(truth.timeline.at(-1).t);
  return members.length === MACHINES.length ? [{ ...incident, system, truth, members, endMs }] : [];
}

function write(own, other, target) {
  const put = (path, text) => {
    mkdirSync(dirname(join(target, path)), { recursive: true });
    writeFileSync(join(target, path), text);
  };
  const byMs = Math.round((WAYS[way].at(own) - WAYS[way].at(other)) / 1_000) * 1_000;
  const endMs = Math.min(own.endMs, other.endMs + byMs);
  const copy = (incident, file, movedMs) => {
    const name = file.replace(/\.log$/, '');
    const machine = MACHINES[incident.members.indexOf(name)];
    const lines = linesOf(join(incident.logs, file)).filter(({ timeMs }) => timeMs + movedMs <= endMs);
    const path = machine ? `${machine}/${LOGS[incident.system]}.log` : `${name}/${file}`;
    put(`logs/${path}`, moved(onMachines(textOf(lines), incident), movedMs));
  };
  for (const file of own.files) copy(own, file, 0);
  for (const member of other.members) copy(other, `${member}.log`, byMs);
  const truth = JSON.parse(onMachines(JSON.stringify(own.truth), own));
  put('truth.json', `${JSON.stringify({ ...truth, beside: [other.name] }, null, 1)}\n`);
}

/** A text in which the members bear the names and addresses of the machines. */
function onMachines(text, { members, nodes }) {
  return members.reduce(
    (rest, member, i) =>
      rest
        .replace(new RegExp(`(?<![A-Za-z\\d])${member}(?![A-Za-z\\d])`, 'g'), MACHINES[i])
        .replace(
          new RegExp(`(?<![\\d.])${nodes[member].ip.replaceAll('.', '\\.')}(?!\\d)`, 'g'),
          `10.200.0.${i + 1}`,
        ),
    text,
  );
}
