// Scores answers against the truth of their recordings: one row per recording, and totals over the rows.
// eval/recordings/README.md defines the measures.
import { faultOf, isAlarm, outcomeOf, rootCausesOf } from './judge.mjs';

const ONSET_TOLERANCE_S = 10;
const SURE_CONFIDENCE = 0.8;

/** The row of one recording. It holds nothing that varies between runs, so two files of rows can be diffed. */
export function scoreRecording(incident, answer) {
  const [first] = answer.findings;
  const common = {
    name: incident.name,
    system: incident.system,
    expected: incident.faults.map(({ pattern, culprits }) => ({ pattern, culprits })),
    first: first ? summarize(first) : null,
  };
  if (incident.long) return { ...common, kind: 'multi-fault', ...scoreMultiFault(incident, answer) };
  if (incident.faults.length === 0)
    return { ...common, kind: 'healthy', falseAlarm: answer.findings.some(isAlarm) };
  return { ...common, kind: 'fault', ...scoreFault(incident, answer) };
}

function summarize({ pattern, culprits, severity, confidence, start, title }) {
  return { pattern, culprits, severity, confidence, start, title };
}

function scoreFault(incident, { findings, alternatives }) {
  const [fault] = incident.faults;
  const [first] = findings;
  const { hit1: exact, hit1Lenient: accepted, culprit } = outcomeOf(findings, incident);
  const candidates = [...findings.slice(0, 3), ...alternatives.slice(0, 3)];
  const isSevere = first !== undefined && isAlarm(first);
  return {
    exact,
    accepted,
    topThree: candidates.some(({ pattern }) => fault.accepted.includes(pattern)),
    culprit,
    onset: accepted && Math.abs(Date.parse(first.start) - fault.startMs) <= ONSET_TOLERANCE_S * 1_000,
    sureAndWrong: !accepted && isSevere && first.confidence >= SURE_CONFIDENCE,
    severe: accepted && isSevere,
  };
}

function scoreMultiFault(incident, { findings }) {
  const named = rootCausesOf(findings).map((finding) => faultOf(finding, incident));
  return { named: incident.faults.filter((fault) => named.includes(fault)).length };
}

/** The totals of rows, as `{ measure: { count, of } }`. */
export function totalsOf(rows) {
  const ofKind = (kind) => rows.filter((row) => row.kind === kind);
  const tally = (group, measure) => ({ count: group.filter((row) => row[measure]).length, of: group.length });
  const faults = ofKind('fault');
  const multiFault = ofKind('multi-fault');
  return {
    exact: tally(faults, 'exact'),
    accepted: tally(faults, 'accepted'),
    topThree: tally(faults, 'topThree'),
    culprit: tally(faults, 'culprit'),
    onset: tally(faults, 'onset'),
    sureAndWrong: tally(faults, 'sureAndWrong'),
    severe: tally(
      faults.filter((row) => row.accepted),
      'severe',
    ),
    falseAlarm: tally(ofKind('healthy'), 'falseAlarm'),
    named: {
      count: multiFault.reduce((sum, row) => sum + row.named, 0),
      of: multiFault.reduce((sum, row) => sum + row.expected.length, 0),
    },
  };
}
