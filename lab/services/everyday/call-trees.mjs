// Everyday incidents of the systems `grocer` and `insurer`: each says which of them befall which of its services.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { crash, cutOff, pause, planned } from '../../faults.mjs';
import { writeFile } from '../../network.mjs';
import { hostsOf, replace } from '../call-trees/tree.mjs';
import { killMain, POSTGRES_PID, sql } from '../sites/site.mjs';
import { COPED, causing, edited, everyday, SWITCH, startJob } from './shared.mjs';

const TIMES = { before: 61, seconds: 60, after: 30 };
const CASCADE = 'cascading-failure';
const OVERLOAD = ['latency-spike', 'connection-exhaustion', CASCADE];

/** Makers of scenarios. A `name` is that of a service (all its instances) or of one instance. */
export function incidents(tree) {
  const { file, oddities, pages, thirdParty } = tree;
  const at = (name) => hostsOf(tree, name);
  const restart = (lab, host) => replace(lab, tree, host);
  const on = (name) => everyday({ file, restart, oddities, hosts: at(name) });
  const { scenario, switched, rush, changedInDatabase } = on();
  const cost = (seconds) => `update cost set seconds = ${seconds}`;
  const deployAll = (deployed) => async (lab, hosts) => {
    for (const host of hosts) await restart(lab, Object.assign(host, { deployed }));
  };
  const deploy = (name, deployed, truth) =>
    scenario({ pick: at(name), inject: deployAll(deployed), heal: deployAll({}), ...truth });
  const switchedTo = (name, edits, truth) =>
    switched({ pick: at(name), setUp: edited(at(name), file, edits), ...truth });
  const release = (name, what, edits, truth) =>
    on(name).badRelease(what, edits, { pick: at(name), ...truth });
  return {
    goodRelease: (name, edits) => on(name).goodRelease(edits),
    scaledDownAndUp: (name) =>
      scenario(
        planned(`${name} is drained and stopped, and later added again, amid everyday errors`, (lab) =>
          replace(lab, tree, lab.host(name), 40),
        ),
      ),
    copedRush: () => rush(2.5, pages, { ...COPED, fault: 'none: more than twice the visitors for a minute' }),
    answersErrors: (name, edits) =>
      switchedTo(name, edits, { fault: '{culprits} answers 503 to three calls of four', pattern: CASCADE }),
    slow: (name, edits) =>
      switchedTo(name, edits, {
        fault: '{culprits} takes seconds for each call',
        pattern: 'latency-spike',
        also: [CASCADE],
      }),
    hangs: (name) => scenario(pause(at(name), { also: [CASCADE] })),
    killed: (name) => scenario(crash(at(name), { also: [CASCADE] })),
    cutOff: (name) => scenario(cutOff(at(name), { also: [CASCADE] })),
    releaseThrows: (name, edits) => release(name, 'throws for most requests, before it calls anyone', edits),
    releaseIsSlow: (name, edits) =>
      release(name, 'takes seconds for each call', edits, { also: ['latency-spike', CASCADE] }),
    releaseDropsRoute: (name, path, callers) =>
      release(name, `moves ${path}, which its callers still ask for`, [[`"${path}`, `"/v2${path}`]], {
        file: 'service.json',
        culpritsAccepted: [name, ...callers].flatMap(at),
        ...causing('version-skew'),
      }),
    tokenRotated: (name, caller) =>
      deploy(
        name,
        { SERVICE_TOKEN: 'of-next-year' },
        {
          fault: `{culprits} is restarted with a new token that ${caller} does not have, later with the old one`,
          pattern: 'tls-auth-failure',
          culpritsAccepted: [name, caller].flatMap(at),
        },
      ),
    rateLimited: (name, caller) =>
      deploy(
        name,
        { RATE_LIMIT: '3' },
        {
          fault: `{culprits} is restarted with a rate limit far below what ${caller} needs, later with the old one`,
          ...causing('limit-reached'),
        },
      ),
    databaseKilled: () => scenario({ ...killMain('db', 'postgres', POSTGRES_PID), also: [CASCADE] }),
    databaseSlow: () =>
      changedInDatabase(tree.name, cost(2.2), cost(0.02), {
        fault: 'each query at {culprits} takes about two seconds',
        pattern: 'latency-spike',
        also: [CASCADE, 'connection-exhaustion', 'retry-storm'],
      }),
    databaseLocked: () =>
      scenario({
        fault: 'a migration at {culprits} keeps the lock of the table that the leaf reads for a minute',
        pattern: 'latency-spike',
        also: [CASCADE, 'connection-exhaustion'],
        pick: 'db',
        inject: (lab) =>
          startJob(lab, tree.name, [
            'begin',
            'alter table records add note text',
            '\\! sleep 60',
            'rollback',
          ]),
        heal: () => {},
      }),
    /** It `fails` or `hangs`. */
    thirdParty: (how, caller) =>
      scenario({
        fault: `${thirdParty}, a third party without a log that ${caller} calls, ${how}`,
        pattern: CASCADE,
        also: how === 'hangs' ? ['latency-spike'] : [],
        notes: `The catalogue has no pattern for a third party that fails. It is no node: ${caller} stands for it.`,
        pick: thirdParty,
        culprits: at(caller),
        culpritsAccepted: [thirdParty, ...at(caller)],
        inject: (_lab, [host]) => writeFile(host, SWITCH, how),
        heal: (_lab, [host]) => rmSync(join(host.dir, SWITCH)),
      }),
    rush: (leaf, querySeconds) => {
      const { heal, ...parts } = rush(2.2, pages, {
        fault:
          'twice the visitors, more than {culprits} can serve; when they leave its queries are made cheaper',
        pattern: 'throughput-collapse',
        also: [...OVERLOAD, 'thundering-herd', 'retry-storm'],
        pick: at(leaf),
        culpritsAccepted: [...at(leaf), 'db'],
        querySeconds,
      });
      // Else the retries would keep it overloaded beyond the end.
      return { ...parts, heal: (lab) => [heal(lab), sql(lab, tree.name, cost(0.02))] };
    },
    retryStorm: (leaf, querySeconds, callers) =>
      scenario({
        fault: `queries are slow for 12 s; then retries of ${callers.join(', ')} keep {culprits} overloaded, until its queries are made cheaper`,
        pattern: 'retry-storm',
        also: ['metastable-failure', ...OVERLOAD],
        pick: at(leaf),
        culpritsAccepted: [leaf, 'db', ...callers].flatMap(at),
        querySeconds,
        inject: (lab) => startJob(lab, tree.name, [cost(2.5), '\\! sleep 12', cost(querySeconds)]),
        heal: (lab) => sql(lab, tree.name, cost(0.02)),
      }),
  };
}

/** The scenarios with a minute of calm, a minute of fault and half a minute after it. */
export const timed = (scenarios) =>
  Object.fromEntries(
    Object.entries(scenarios).map(([name, one]) => [
      name,
      { ...one, ...TIMES, ...(name === 'healthy-scaled-down-and-up' ? { seconds: 15 } : {}) },
    ]),
  );
