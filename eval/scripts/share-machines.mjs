// Puts two recorded three-node clusters on the same machines, one folder per machine, for misses.mjs to score. The lab
// gives each server its own host, but small installations run several on each.
// Usage: node eval/scripts/share-machines.mjs MODE OUT [FOLDER...]
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { labelledIncidents } from './labelled-incidents.mjs';
import { joinLines, readTimedLines, shiftTimes } from './timestamps.mjs';

/** The name of each system's log file on a machine. */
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
const HEALTHY_RUN =
  /-healthy-(?:maintenance|rolling-restart|backup|snapshot|bulk-load|new-index|leader-moved)$/;
const MACHINE_FAULT =
  /-(?:isolate(?:-(?:leader|follower|node|primary))?|(?:node|leader|primary)-crash|(?:process|leader|follower|primary)-pause)$/;
const MAX_DURATION_GAP_MS = 15_000;

/** Which recording each mode adds, and the time at which the two are aligned. */
const MODES = {
  /** The other cluster stays healthy. */
  'one-fails': { fits: (_, other) => HEALTHY_RUN.test(other.name), at: ({ endMs }) => endMs },
  /** Both clusters have the same fault on the same machine. */
  'both-fail': {
    fits: (own, other) =>
      [own, other].every(({ name }) => MACHINE_FAULT.test(name)) &&
      own.faults[0].pattern === other.faults[0].pattern &&
      Math.abs(durationMs(own) - durationMs(other)) <= MAX_DURATION_GAP_MS,
    at: ({ faults: [{ startMs }] }) => startMs,
  },
};

const [mode, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(MODES, mode) || out === undefined) {
  process.stderr.write(`usage: share-machines.mjs ${Object.keys(MODES).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
const all = labelledIncidents(folders).flatMap(describe);
for (const [i, own] of all.entries()) {
  const others = all.filter((other) => other.system !== own.system && MODES[mode].fits(own, other));
  if (others.length > 0) write(own, others[i % others.length], join(out, own.name));
}

function durationMs({ faults: [{ startMs, endMs }] }) {
  return endMs - startMs;
}

/** Adds the three members to a recording, culprit first. Drops other cluster sizes and special configurations. */
function describe(incident) {
  const { name, nodes, files, logs, long, faults } = incident;
  const [system] = name.split('-');
  const truth = JSON.parse(readFileSync(join(logs, '../truth.json'), 'utf8'));
  const isPlain =
    !/^\w+-(?:b|4|18|wide|text|dns|mesh|noisy|lasting|containers|sidecars|runbook|systemd|from-start)-/.test(
      name,
    );
  if (!Object.hasOwn(LOGS, system) || !isPlain || long || faults[0]?.pattern === 'clock-skew') return [];
  const namePrefix = (node) => node.replace(/-?\d$|-[a-e]$/, '');
  const names = Object.keys(nodes);
  const isCulprit = (node) => Number(faults[0]?.culprits.includes(node) ?? false);
  const members = names
    .filter((node) => namePrefix(node) === namePrefix(names[0]) && files.includes(`${node}.log`))
    .sort((a, b) => isCulprit(b) - isCulprit(a));
  const endMs = Date.parse(truth.timeline.at(-1).t);
  return members.length === MACHINES.length ? [{ ...incident, system, truth, members, endMs }] : [];
}

function write(own, other, target) {
  const put = (path, text) => {
    mkdirSync(dirname(join(target, path)), { recursive: true });
    writeFileSync(join(target, path), text);
  };
  const byMs = Math.round((MODES[mode].at(own) - MODES[mode].at(other)) / 1_000) * 1_000;
  const endMs = Math.min(own.endMs, other.endMs + byMs);
  const copy = (incident, file, shiftMs) => {
    const name = file.replace(/\.log$/, '');
    const machine = MACHINES[incident.members.indexOf(name)];
    const lines = readTimedLines(join(incident.logs, file)).filter(({ timeMs }) => timeMs + shiftMs <= endMs);
    const path = machine ? `${machine}/${LOGS[incident.system]}.log` : `${name}/${file}`;
    put(`logs/${path}`, shiftTimes(renameToMachines(joinLines(lines), incident), shiftMs));
  };
  for (const file of own.files) copy(own, file, 0);
  for (const member of other.members) copy(other, `${member}.log`, byMs);
  const truth = JSON.parse(renameToMachines(JSON.stringify(own.truth), own));
  put('truth.json', `${JSON.stringify({ ...truth, beside: [other.name] }, null, 1)}\n`);
}

/** Replaces the names and addresses of the members with those of the machines. */
function renameToMachines(text, { members, nodes }) {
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
