// A recording is of one system; a platform has many, and whoever is on call hands over the logs of all. Writes recordings
// together with those of other software, a folder each (all in one with --flat), moved to end at the same time and given
// addresses of their own, for misses.mjs to judge. Run after a build: node test/eval/combine.mjs WAY OUT [FOLDER...] [--flat]
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { eventsOfText } from '../../dist/logs/read-events.js';
import { softwareOf, wordingOf } from './kin.mjs';
import { labelledIncidents } from './labelled-incidents.mjs';
import { moved } from './written-times.mjs';

/** Which recordings come beside one, and how many. */
const WAYS = {
  /** Healthy systems, some of them in the midst of planned work. */
  among: { count: 3, fits: (_, other) => other.faults.length === 0 },
  /** A second, healthy cluster of the same software. */
  twin: {
    count: 1,
    isTwin: true,
    fits: (own, other) => other !== own && other.faults.length === 0 && other.system === own.system,
  },
  /** The same under the same names, as in another region or stage. */
  namesake: { count: 1, isTwin: true, fits: (own, other) => WAYS.twin.fits(own, other) },
  /** A system with a fault of its own, of another kind: both are to be told. */
  'two-faults': {
    count: 1,
    fits: ({ faults: [own] }, { faults: [other] }) =>
      own && other && !own.accepted.some((pattern) => other.accepted.includes(pattern)),
  },
};
const NETWORK = /(?<![\d.])10\.\d+\.(?=\d+\.\d+)/g;
const ID = /\b(?=\d*[a-f])[\da-f]{12,}\b/g;
/** Recordings are tried in steps of this prime, so that neighbours in the alphabet get different company. */
const STEP = 389;
const HOUR_MS = 3_600_000;

const { values, positionals } = parseArgs({ allowPositionals: true, options: { flat: { type: 'boolean' } } });
const [way, out, ...folders] = positionals;
if (!Object.hasOwn(WAYS, way) || out === undefined) {
  process.stderr.write(`expected: combine.mjs ${Object.keys(WAYS).join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
const all = labelledIncidents(folders).flatMap(withEnd);
for (const [i, incident] of all.entries()) {
  const together = companyOf(incident, i, WAYS[way]);
  if (together.length > WAYS[way].count) write(together, join(out, incident.name));
}

/** A recording with its last second and the names in it; none where it is a long run or its times cannot be moved. */
function withEnd(incident) {
  if (incident.long || incident.faults[0]?.pattern === 'clock-skew') return [];
  const texts = incident.files.map((file) => readFileSync(join(incident.logs, file), 'utf8'));
  const times = texts.flatMap(timesIn);
  const later = texts.flatMap((text) => timesIn(moved(text, HOUR_MS)));
  if (times.length === 0 || times.some((timeMs, i) => later[i] !== timeMs + HOUR_MS)) return [];
  const endMs = Math.floor(times.reduce((a, b) => Math.max(a, b)) / 1_000) * 1_000;
  const names = [...Object.keys(incident.nodes), ...incident.files].map((name) => name.split(/[./]/)[0]);
  const kin = wordingOf(softwareOf(incident.system));
  return { ...incident, endMs, names, marks: [...names, ...kin, softwareOf(incident.system)] };
}

function timesIn(text) {
  return eventsOfText(text).events.flatMap(({ timeMs }) => timeMs ?? []);
}

function companyOf(incident, place, { count, fits, isTwin }) {
  const together = [incident];
  for (let turn = 1; turn < all.length && together.length <= count; turn++) {
    const other = all[(place * 31 + turn * STEP) % all.length];
    const isStranger = together.every(({ marks }) => !marks.some((mark) => other.marks.includes(mark)));
    if ((isTwin || isStranger) && fits(incident, other)) together.push(other);
  }
  return together;
}

function write(together, target) {
  const truths = together.map(({ logs, files, system, endMs, names }, i) => {
    const named = (text) => (WAYS[way].isTwin && i > 0 ? asTwin(text, way === 'twin' ? names : []) : text);
    const placed = (text) => named(moved(text, together[0].endMs - endMs)).replace(NETWORK, `10.${120 + i}.`);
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
    beside: together.slice(1).map(({ name }) => name),
    ...(incidents.length > 1 && { incidents }),
  };
  writeFileSync(join(target, 'truth.json'), `${JSON.stringify(truth, null, 1)}\n`);
}

/** The same text of hosts whose long ids are others, and whose names begin with `x`. */
function asTwin(text, names) {
  const named = new RegExp(`(?<![A-Za-z\\d])(?:${names.join('|')})(?![A-Za-z\\d])`, 'g');
  return (names.length > 0 ? text.replace(named, 'x$&') : text).replace(ID, (id) =>
    [...id].reverse().join(''),
  );
}
