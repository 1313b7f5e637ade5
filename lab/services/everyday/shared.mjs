// The everyday incidents of web teams: releases to all instances, changes around unchanged code, rushes.
// A release is a list of edits, [old text, new text], to the installed program: the programs themselves know of none.
import { createHash } from 'node:crypto';
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { planned, stopGently } from '../../faults.mjs';
import { run, signal, writeFile } from '../../network.mjs';
import { once } from '../../once.mjs';
import { APPS, psql, signalMain, sql, startVisitors } from '../sites/site.mjs';

/** Programs that were edited to look for this file behave otherwise while it is there. */
export const SWITCH = '/srv/switched';
const TIMES = { before: 61, seconds: 61, after: 8 };
// Longer than nginx leaves alone an instance that has refused it.
const SECONDS_BETWEEN_HOSTS = 11;

function withEdits(text, edits) {
  const replace = (sofar, [from, to]) => {
    if (!sofar.includes(from)) throw new Error(`the program does not hold ${from}`);
    return sofar.replace(from, () => to);
  };
  return edits.reduce(replace, text);
}

/** Edits a file of `/srv/app`; returns what undoes it. */
export function edit(host, file, edits) {
  const path = `/srv/app/${file}`;
  const old = readFileSync(join(host.dir, path), 'utf8');
  writeFile(host, path, withEdits(old, edits));
  return () => writeFile(host, path, old);
}

/** A `setUp` that edits a file on these hosts before their first start. */
export const edited = (names, file, edits) => (lab) => {
  for (const name of names) edit(lab.host(name), file, edits);
};

/** Replaces a text in the configuration of nginx, as `sed` does, and has it loaded. */
export function reloadNginx(lab, from, to) {
  run(lab.host('www'), ['sed', '-i', `s/${from}/${to}/g`, '/srv/nginx.conf']);
  signalMain(lab.host('www'), 'HUP', '/srv/nginx.pid');
}

/** For scenarios with MongoDB, whose members then keep their data in memory: on a shared disk their writes are slow in the calm, too. */
export const inMemory = (scenarios) =>
  Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...one, disk: '1300m' }]));

/** Starts a job that gives PostgreSQL these statements, one after the other. */
export function startJob(lab, database, statements) {
  const argv = [...psql(database), ...statements.flatMap((statement) => ['-c', statement])];
  lab.start(lab.host('db'), argv, { user: 'postgres', log: null });
}

/** A `restart` for programs that end at SIGTERM. */
export async function stopAndStart(lab, host) {
  await stopGently(host);
  await lab.startHost(host);
}

/** The `oddities` of a stack without visitors: every 6 to 18 s curl is called on a host with one of these arguments. */
export const strayRequests = (name, requests) => (lab) => {
  const loop = 'for i in $(seq 60); do sleep $(shuf -i 6-18 -n 1); curl -sm 9 $(shuf -n 1 -e -- "$@"); done';
  lab.start(lab.host(name), ['sh', '-c', loop, 'sh', ...requests], { log: null });
};

/** Parts of a rush: `count` more of a command run on a host while it lasts. */
export const crowd = (name, count, argv) => ({
  inject: (lab) => {
    for (let i = 0; i < count; i += 1) lab.start(lab.host(name), [...argv, 'of-the-crowd'], { log: null });
  },
  heal: (lab) => signal(lab.host(name), 'SIGTERM', 'of-the-crowd'),
});

const interpreted = (_lab, file, edits) => (host) => edit(host, file, edits);

/** The `pack` of a program whose sources in `folder` are compiled by `build(sources, target)`. */
export const compiled = (folder, build) => async (lab, file, edits) => {
  const name = `release-${createHash('sha1')
    .update(JSON.stringify([folder, edits]))
    .digest('hex')}`;
  const built = join(lab.dir, name);
  await once(name, folder, built, (target) => {
    const sources = `${built}-sources`;
    cpSync(folder, sources, { recursive: true });
    writeFileSync(join(sources, file), withEdits(readFileSync(join(folder, file), 'utf8'), edits));
    build(sources, target);
  });
  return (host) => {
    const [app, old] = ['srv/app', `srv/before-${name}`].map((path) => join(host.dir, path));
    renameSync(app, old);
    cpSync(built, app, { recursive: true });
    return () => {
      renameSync(app, `${old}-undone`);
      renameSync(old, app);
    };
  };
};

/**
 * Makers of scenarios for a stack. Its program is `file` on `hosts`; `restart(lab, host, isNew)` loads it anew;
 * `oddities` are pages that meet old bugs or are the client's mistake: some are asked for throughout each scenario
 * (a stack without visitors gives a function that starts them). `pack(lab, file, edits)` makes a release before any
 * host starts, and returns what puts it on a host; that returns what takes it back.
 */
export function everyday({ file, restart, oddities, hosts: all = APPS, pack = interpreted }) {
  const scenario = (parts) => ({
    ...TIMES,
    ...parts,
    setUp: (lab) => {
      const { startLoad } = lab;
      lab.startLoad = () => {
        if (typeof oddities === 'function') oddities(lab);
        else startVisitors(lab, 0.15, oddities);
        return startLoad();
      };
      return parts.setUp?.(lab);
    },
  });
  const rollOut = async (lab, names, change, isNew) => {
    for (const [i, host] of names.map(lab.host).entries()) {
      if (i > 0 && APPS.includes(names[i - 1])) await lab.sleep(SECONDS_BETWEEN_HOSTS);
      change(host);
      await restart(lab, host, isNew);
      lab.say(`${host.name} runs the ${isNew ? 'new' : 'old'} release`);
    }
  };
  const release = (edits, { name = file, to = all, setUp } = {}) => {
    let put;
    return {
      seconds: TIMES.seconds - (to.length > 1 ? SECONDS_BETWEEN_HOSTS : 0),
      setUp: async (lab) => {
        put = await pack(lab, name, edits);
        await setUp?.(lab);
      },
      inject: (lab) => rollOut(lab, to, (host) => Object.assign(host, { undo: put(host) }), true),
      heal: (lab) => rollOut(lab, to, (host) => host.undo(), false),
    };
  };
  return {
    scenario,
    /** A `setUp`: these hosts have the edits from their first start. */
    having: (names, edits) => async (lab) => {
      const put = await pack(lab, file, edits);
      for (const name of names) put(lab.host(name));
    },
    /** With `only`, that host alone gets the release. */
    badRelease: (what, edits, { file: name, only, setUp, ...truth } = {}) =>
      scenario({
        fault: `a release to ${only ? `${only} alone` : `${all.join(', ')}, one after the other,`} ${what}; later taken back`,
        pattern: 'faulty-release',
        pick: only ?? APPS,
        ...release(edits, { name, to: only && [only], setUp }),
        ...truth,
      }),
    goodRelease: (edits) => {
      const { inject, seconds, setUp } = release(edits);
      const what = `a good release to ${all.join(', ')}, amid everyday exceptions and client errors`;
      return scenario(planned(what, inject, { seconds, setUp, after: 2 }));
    },
    /** While the fault lasts the picked hosts have the file `SWITCH`; nothing is restarted. */
    switched: (truth) =>
      scenario({
        inject: (_lab, hosts) => hosts.map((host) => writeFile(host, SWITCH, '')),
        heal: (_lab, hosts) => hosts.map((host) => rmSync(join(host.dir, SWITCH))),
        ...truth,
      }),
    /** Somebody gives PostgreSQL the statements `change`, and later `undo`. */
    changedInDatabase: (database, change, undo, truth) =>
      scenario({
        pick: 'db',
        inject: (lab) => sql(lab, database, change),
        heal: (lab) => sql(lab, database, undo),
        ...truth,
      }),
    /** For applications that listen at port 8000. */
    scaledDownAndUp: (stop) => {
      const scale = async (lab) => {
        reloadNginx(lab, 'app2:8000;', 'app2:8000 down;');
        await lab.sleep(3);
        await stop(lab, lab.host('app2'));
        await lab.sleep(35);
        await lab.startHost(lab.host('app2'));
        await lab.sleep(5);
        reloadNginx(lab, ' down;', ';');
      };
      const what = 'app2 is drained and stopped, and later added again, amid everyday errors';
      return scenario(planned(what, scale, { seconds: 20 }));
    },
    rush: (perSecond, pages, truth) =>
      scenario({
        inject: (lab) => startVisitors(lab, perSecond, { ...pages, 'GET /apple-touch-icon.png': 1 }),
        heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'apple-touch-icon'),
        ...truth,
      }),
  };
}

/** The truth of a rush that is no incident. */
export const COPED = {
  fault: 'none: several times as many visitors for a minute, amid everyday exceptions and client errors',
  pattern: 'none',
  pick: [],
};

/** The truth of a bad release whose effect has a pattern of its own. */
export const causing = (pattern, ...also) => ({ pattern, also: [...also, 'faulty-release'] });
