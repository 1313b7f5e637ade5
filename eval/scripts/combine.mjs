// Combines each recording with others, as in the logs of a whole platform, for misses.mjs to score. Each system gets
// its own folder (unless --flat) and address range, and is shifted to end at the same time.
// Run after a build: node eval/scripts/combine.mjs MODE OUT [FOLDER...] [--flat]
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { eventsOfText } from '../../dist/formats/logs/text-events.js';
import { labelledIncidents } from './labelled-incidents.mjs';
import { signatureSets, softwareName } from './software.mjs';
import { shiftTimes } from './timestamps.mjs';

/** Which recordings each mode adds, and how many. */
const MODES = {
  /** Healthy systems, some of them under maintenance. */
  among: { count: 3, fits: (_, other) => other.faults.length === 0 },
  /** A second, healthy cluster of the same software. */
  twin: {
    count: 1,
    isTwin: true,
    fits: (own, other) => other !== own && other.faults.length === 0 && other.system === own.system,
  },
  /** A twin with the same host names, as in another region or environment. */
  'same-names': { count: 1, isTwin: true, fits: (own, other) => MODES.twin.fits(own, other) },
  /** A system with a different fault. Both faults should be reported. */
  'two-faults': {
    count: 1,
    fits: ({ faults: [own] }, { faults: [other] }) =>
      own && other && !own.accepted.some((pattern) => other.accepted.includes(pattern)),
  },
};
const NETWORK = /(?<![\d.])10\.\d+\.(?=\d+\.\d+)/g;
const ID = /\b(?=\d*[a-f])[\da-f]{12,}\b/g;
/** Candidates are tried in strides of this prime, so that recordings with similar names get different partners. */
const STRIDE = 389;
const HOUR_MS = 3_600_000;

const { values, positionals } = parseArgs({ allowPositionals: true, options: { flat: { type: 'boolean' } } });
const [mode, out, ...folders] = positionals;
if (!Object.hasOwn(MODES, mode) || out === undefined) {
  process.stderr.write(`usage: combine.mjs ${Object.keys(MODES).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
const all = labelledIncidents(folders).flatMap(describe);
for (const [i, incident] of all.entries()) {
  const group = pickPartners(incident, i, MODES[mode]);
  if (group.length > MODES[mode].count) write(group, join(out, incident.name));
}

/** Adds the end time and host names to a recording. Drops multi-fault runs and logs whose times cannot be shifted. */
function describe(incident) {
  if (incident.long || incident.faults[0]?.pattern === 'clock-skew') return [];
  const texts = incident.files.map((file) => readFileSync(join(incident.logs, file), 'utf8'));
  const times = texts.flatMap(parseTimes);
  const later = texts.flatMap((text) => parseTimes(shiftTimes(text, HOUR_MS)));
  if (times.length === 0 || times.some((timeMs, i) => later[i] !== timeMs + HOUR_MS)) return [];
  const endMs = Math.floor(times.reduce((a, b) => Math.max(a, b)) / 1_000) * 1_000;
  const names = [...Object.keys(incident.nodes), ...incident.files].map((name) => name.split(/[./]/)[0]);
  const signatures = signatureSets(softwareName(incident.system));
  return { ...incident, endMs, names, identifiers: [...names, ...signatures, softwareName(incident.system)] };
}

function parseTimes(text) {
  return eventsOfText(text).events.flatMap(({ timeMs }) => timeMs ?? []);
}

function pickPartners(incident, index, { count, fits, isTwin }) {
  const group = [incident];
  for (let attempt = 1; attempt < all.length && group.length <= count; attempt++) {
    const other = all[(index * 31 + attempt * STRIDE) % all.length];
    const isUnrelated = group.every(
      ({ identifiers }) => !identifiers.some((identifier) => other.identifiers.includes(identifier)),
    );
    if ((isTwin || isUnrelated) && fits(incident, other)) group.push(other);
  }
  return group;
}

function write(group, target) {
  const truths = group.map(({ logs, files, system, endMs, names }, i) => {
    const named = (text) => (MODES[mode].isTwin && i > 0 ? asTwin(text, mode === 'twin' ? names : []) : text);
    const placed = (text) =>
      named(shiftTimes(text, group[0].endMs - endMs)).replace(NETWORK, `10.${120 + i}.`);
    for (const file of files) {
      const path = join(target, 'logs', values.flat ? '' : `${system}-${i}`, named(file));
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, placed(readFileSync(join(logs, file), 'utf8')));
    }
    return JSON.parse(placed(readFileSync(join(logs, '../truth.json'), 'utf8')));
  });
  const incidents = truths.filter(({ pattern }) => pattern !== 'none');
  const truth = {
    ...truths[0],
    nodes: Object.assign({}, ...truths.map(({ nodes }) => nodes)),
    beside: group.slice(1).map(({ name }) => name),
    ...(incidents.length > 1 && { incidents }),
  };
  writeFileSync(join(target, 'truth.json'), `${JSON.stringify(truth, null, 1)}\n`);
}

/** Makes a text look like another cluster's: reverses long ids and prefixes the given host names with `x`. */
function asTwin(text, names) {
  const named = new RegExp(`(?<![A-Za-z\\d])(?:${names.join('|')})(?![A-Za-z\\d])`, 'g');
  return (names.length > 0 ? text.replace(named, 'x$&') : text).replace(ID, (id) =>
    [...id].reverse().join(''),
  );
}
