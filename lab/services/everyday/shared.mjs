// The everyday incidents of web teams: releases to all instances, changes around unchanged code, rushes.
// A release is a list of edits, [old text, new text], to the installed program: the programs themselves know of none.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { planned } from '../../faults.mjs';
import { signal, writeFile } from '../../network.mjs';
import { APPS, startVisitors } from '../sites/site.mjs';

/** Programs that were edited to look for this file behave otherwise while it is there. */
export const SWITCH = '/srv/switched';
const TIMES = { before: 61, seconds: 61, after: 8 };
// Longer than nginx leaves alone an instance that has refused it.
const SECONDS_BETWEEN_HOSTS = 11;

/** Edits a file of `/srv/app`; returns what undoes it. */
export function edit(host, file, edits) {
  const path = `/srv/app/${file}`;
  const old = readFileSync(join(host.dir, path), 'utf8');
  const replace = (text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`${path} of ${host.name} does not hold ${from}`);
    return text.replace(from, () => to);
  };
  writeFile(host, path, edits.reduce(replace, old));
  return () => writeFile(host, path, old);
}

/** A `setUp` that edits a file on these hosts before their first start. */
export const edited = (names, file, edits) => (lab) => {
  for (const name of names) edit(lab.host(name), file, edits);
};

/**
 * Makers of scenarios for a stack. Its program is `file` on `hosts`; `restart(lab, host, isNew)` loads it anew;
 * `oddities` are pages that meet old bugs or are the client's mistake: some are asked for throughout each scenario.
 */
export function everyday({ file, restart, oddities, hosts: all = APPS }) {
  const scenario = (parts) => ({
    ...TIMES,
    ...parts,
    setUp: (lab) => {
      const { startLoad } = lab;
      lab.startLoad = () => {
        startVisitors(lab, 0.15, oddities);
        return startLoad();
      };
      return parts.setUp?.(lab);
    },
  });
  const rollOut = async (lab, change, isNew) => {
    for (const [i, host] of all.map(lab.host).entries()) {
      if (i > 0 && APPS.includes(all[i - 1])) await lab.sleep(SECONDS_BETWEEN_HOSTS);
      change(host);
      await restart(lab, host, isNew);
      lab.say(`${host.name} runs the ${isNew ? 'new' : 'old'} release`);
    }
  };
  const release = (edits, name = file) => ({
    seconds: TIMES.seconds - SECONDS_BETWEEN_HOSTS,
    inject: (lab) => rollOut(lab, (host) => Object.assign(host, { undo: edit(host, name, edits) }), true),
    heal: (lab) => rollOut(lab, (host) => host.undo(), false),
  });
  return {
    scenario,
    badRelease: (what, edits, { file: name, ...truth } = {}) =>
      scenario({
        fault: `a release to ${all.join(', ')}, one after the other, ${what}; later taken back`,
        pattern: 'version-skew',
        notes: 'The catalogue has no pattern for a plain bad release.',
        pick: APPS,
        ...release(edits, name),
        ...truth,
      }),
    goodRelease: (edits) => {
      const { inject, seconds } = release(edits);
      const what = `a good release to ${all.join(', ')}, amid everyday exceptions and client errors`;
      return scenario(planned(what, inject, { seconds, after: 2 }));
    },
    /** While the fault lasts the picked hosts have the file `SWITCH`; nothing is restarted. */
    switched: (truth) =>
      scenario({
        inject: (_lab, hosts) => hosts.map((host) => writeFile(host, SWITCH, '')),
        heal: (_lab, hosts) => hosts.map((host) => rmSync(join(host.dir, SWITCH))),
        ...truth,
      }),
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
