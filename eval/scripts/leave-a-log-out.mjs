// Writes copies of recordings without the logs of one node, for misses.mjs to score. Labels are unchanged.
// `culprit` removes the logs of the faulty nodes, as when a machine is lost. `member` removes those of a numbered
// cluster member that is not at fault, in healthy runs too.
// Usage: node eval/scripts/leave-a-log-out.mjs culprit|member OUT [FOLDER...]
import { copyFileSync, mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { labelledIncidents } from './labelled-incidents.mjs';

/** Each mode returns the files to keep, or undefined if the incident has no such node. */
const MODES = {
  culprit: (incident) => {
    const {
      files,
      faults: [fault],
    } = incident;
    const others = files.filter((file) => !isCulpritLog(incident, file, fault?.culprits ?? []));
    return others.length > 0 && others.length < files.length ? others : undefined;
  },
  member: ({ files, faults: [fault] }) => {
    const nodes = [...new Set(files.map(nodeName))];
    const removed = nodes
      .filter((node) => !fault?.culprits.some((culprit) => node.includes(culprit)))
      .findLast((node) => nodes.some((other) => other !== node && namePattern(other) === namePattern(node)));
    return removed && files.filter((file) => nodeName(file) !== removed);
  },
};

const nodeName = (file) => file.split('/')[0].replace(/\.(?:log|json).*$/, '');
const namePattern = (node) => node.replace(/\d+/g, '#').replace(/-[a-z]$/, '-#');

/** A culprit's logs are found by its name (`pg3.log`, `pg3/agent.log`) or through `nodes` in the labels. */
function isCulpritLog(incident, file, culprits) {
  return culprits.some((culprit) => {
    const log = incident.nodes[culprit]?.log;
    const isNamed = basename(file).split(/[^\w]/)[0] === culprit || file.split('/').includes(culprit);
    return isNamed || (log !== undefined && `/${log}`.endsWith(`/${file}`));
  });
}

const [mode, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(MODES, mode) || out === undefined) {
  process.stderr.write(`usage: leave-a-log-out.mjs ${Object.keys(MODES).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) {
  const files = incident.long ? undefined : MODES[mode](incident);
  if (files === undefined) continue;
  for (const file of files) {
    const path = join(out, incident.name, 'logs', file);
    mkdirSync(dirname(path), { recursive: true });
    copyFileSync(join(incident.logs, file), path);
  }
  copyFileSync(join(incident.logs, '../truth.json'), join(out, incident.name, 'truth.json'));
}
