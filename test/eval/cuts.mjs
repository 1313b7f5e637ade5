// A recording runs from the start of a cluster to its recovery; the logs of a real incident seldom do. Prints how often the
// first finding is right in parts of each. Run after a build: node test/eval/cuts.mjs [FOLDER...]
import { analyse } from './analyse.mjs';
import { hasCulprits, isGrave } from './judge.mjs';
import { labelledIncidents } from './labelled-incidents.mjs';

/** The whole logs are given, with `since` and `until`. */
const asked = (sinceMs, untilMs) => ({ sinceMs, untilMs, isAsked: true });
const CUTS = {
  whole: () => ({}),
  'from 12 s before the fault': ({ startMs }) => ({ sinceMs: startMs - 12_000 }),
  'until 2 s before it is healed': ({ endMs }) => (Number.isFinite(endMs) ? { untilMs: endMs - 2_000 } : {}),
  'until 3 s before it begins': ({ startMs }) => ({ untilMs: startMs - 3_000 }),
  'asked for: 12 s before to 10 s into it': ({ startMs }) => asked(startMs - 12_000, startMs + 10_000),
  'asked for: until 3 s before it begins': ({ startMs }) => asked(undefined, startMs - 3_000),
  'asked for: from 12 s after it is healed': ({ endMs }) => asked(endMs + 12_000, undefined),
};

// A clock that is off cannot be cut by its times.
const incidents = labelledIncidents(process.argv.slice(2)).filter(
  ({ long, faults }) => !long && faults.length === 1 && faults[0].pattern !== 'clock-skew',
);
const row = (...cells) => process.stdout.write(`| ${cells.join(' | ')} |\n`);
row(
  `${incidents.length} faults`,
  'pattern accepted',
  'right node',
  'told to be over',
  'with an alarm',
  'no finding',
);
row(...Array(6).fill('---'));
for (const [name, cut] of Object.entries(CUTS)) {
  const answers = await analyse(
    incidents.map((incident) => ({
      incident,
      variant: { files: incident.files, ...cut(incident.faults[0]) },
    })),
  );
  const count = (holds) => answers.filter((findings, i) => holds(findings, incidents[i])).length;
  row(
    name,
    count(([first], { faults }) => faults[0].accepted.includes(first?.pattern)),
    count(([first], incident) => first && hasCulprits(first, incident.faults[0], incident)),
    count(([first], { faults }) => faults[0].accepted.includes(first?.pattern) && first.isOver),
    count((findings) => findings.some(isGrave)),
    count((findings) => findings.length === 0),
  );
}
