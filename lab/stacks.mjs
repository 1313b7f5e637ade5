// What the scripts systems/NAME-stack.mjs share: machines that each run several parts of a stack, and one application.
import { readFileSync, writeFileSync } from 'node:fs';
import { addMachines, append, operate, override, signalled, unhurried } from './machines.mjs';

/** Adds the machines `names`, each with all `units`, and `app1`. Each has a folder of logs; for `collect` see `addMachines`. */
export async function addStack(lab, names, units, collect) {
  await addMachines(
    lab,
    { ...Object.fromEntries(names.map((name) => [name, units])), app1: [] },
    { collect },
  );
  for (const host of lab.hosts()) lab.node(host.name, host, host.name);
}

/** Writes a unit, which is not enabled yet. */
export const addUnit = (host, name, description, settings) =>
  append(
    host,
    `/etc/systemd/system/${name}.service`,
    `[Unit]\nDescription=${description}\nAfter=network.target\n[Service]\n${settings}\n[Install]\nWantedBy=multi-user.target\n`,
  );

/** The unit of a program of the application. */
export const addApplication = (lab, name, description, command) =>
  addUnit(
    lab.host('app1'),
    name,
    description,
    `User=deploy\nSyslogIdentifier=${name}\nExecStart=${command}\nRestart=on-failure`,
  );

export const startApplication = (lab, units) =>
  operate(lab, lab.host('app1'), `systemctl enable --now ${units}`);

/** Scenarios whose faults outlast timeouts of half a minute. */
export const patient = (scenarios) =>
  unhurried(
    Object.fromEntries(
      Object.entries(scenarios).map(([name, one]) => [name, { before: 28, seconds: 45, ...one }]),
    ),
  );

/** `role` says what the picked machine is, here and below. */
export const killed = (pick, unit, role) =>
  signalled(pick, unit, 'KILL', {
    fault: `kill -9 ${unit} alone on {culprits}, ${role}; its unit has Restart=no; later started by the operator`,
    setUp: (lab) => {
      for (const host of lab.hosts()) override(host, unit, 'Restart=no');
    },
  });

export const killedAndRestarted = (pick, unit, role) =>
  signalled(pick, unit, 'KILL', {
    fault: `kill -9 ${unit} alone on {culprits}, ${role}; systemd starts it again at once`,
    seconds: 5,
    after: 30,
    heal: () => {},
  });

export const paused = (pick, unit, role, truth) =>
  signalled(pick, unit, 'STOP', {
    fault: `SIGSTOP ${unit} alone on {culprits}, ${role}; later SIGCONT`,
    ...truth,
  });

/** Every process of a machine stands still, systemd and journald too. */
export const frozen = (pick, role) => ({
  fault: `all processes of {culprits}, ${role}, frozen while its kernel answers; later thawed`,
  pattern: 'process-pause',
  pick,
  inject: (_lab, [host]) => freeze(host, '1'),
  heal: (_lab, [host]) => freeze(host, '0'),
});

function freeze(host, state) {
  const [, group] = readFileSync(`/proc/${host.init}/cgroup`, 'utf8').match(/^0::(.*\/lab-[\d-]+)/m);
  writeFileSync(`/sys/fs/cgroup/unified${group}/cgroup.freeze`, state);
}
