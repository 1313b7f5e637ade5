// Recorded incidents without the logs of one node. Writes labelled incidents (see labelled-incidents.mjs) with the truth
// unchanged, for misses.mjs to judge. `culprit`: those of the nodes at fault are missing, as when a machine is gone.
// `member`: those of a numbered member that is not at fault; healthy runs too.
//   node test/eval/leave-a-log-out.mjs culprit|member OUT [FOLDER...]
import { copyFileSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { labelledIncidents } from './labelled-incidents.mjs';
import { variantsOf } from './variants.mjs';

/** The files that are left, or nothing where an incident has no such node. */
const WAYS = {
  culprit: (incident) => variantsOf(incident).find(({ name }) => name === 'culprit unheard')?.files,
  member: ({ files, faults: [fault] }) => {
    const nodes = [...new Set(files.map(nodeOf))];
    const gone = nodes
      .filter((node) => !fault?.culprits.some((culprit) => node.includes(culprit)))
      .findLast((node) => nodes.some((other) => other !== node && shapeOf(other) === shapeOf(node)));
    return gone && files.filter((file) => nodeOf(file) !== gone);
  },
};

const nodeOf = (file) => file.split('/')[0].replace(/\.(?:log|json).*$/, '');
const shapeOf = (node) => node.replace(/\d+/g, '#').replace(/-[a-z]$/, '-#');

const [way, out, ...folders] = process.argv.slice(2);
if (!Object.hasOwn(WAYS, way) || out === undefined) {
  process.stderr.write(`usage: leave-a-log-out.mjs ${Object.keys(WAYS).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) {
  const files = incident.long ? undefined : WAYS[way](incident);
  if (files === undefined) continue;
  for (const file of files) {
    const path = join(out, incident.name, 'logs', file);
    mkdirSync(dirname(path), { recursive: true });
    copyFileSync(join(incident.logs, file), path);
  }
  copyFileSync(join(incident.logs, '../truth.json'), join(out, incident.name, 'truth.json'));
}
