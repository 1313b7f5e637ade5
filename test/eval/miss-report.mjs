// Lists the labeled incidents whose answer is not entirely right, one per line, and counts those that are.
// test/recordings/README.md explains the marks.
import { analyse } from './analyse.mjs';
import { faultOf, hasCulprits, isGrave, isInVerdict, outcomeOf, rootCausesOf } from './judge.mjs';

const ONSET_S = 10;

/** One report for each list of incidents. All are analyzed in one batch, since starting a process takes seconds. */
export async function missReports(lists) {
  const jobs = lists.flat().map((incident) => ({ incident, variant: { files: incident.files } }));
  const answers = (await analyse(jobs)).map(({ findings }) => findings);
  return lists.map((incidents) => reportOf(incidents, answers.splice(0, incidents.length)));
}

function reportOf(incidents, answers) {
  const lines = incidents.flatMap((incident, i) => {
    const flaws = [
      ...(incident.long ? flawsOfLong : flawsOf)(answers[i], incident),
      ...backwardsIn(answers[i]),
    ];
    return flaws.map((flaw) => `${incident.name}: ${flaw}`);
  });
  const outcomes = incidents.flatMap((incident, i) => (incident.long ? [] : outcomeOf(answers[i], incident)));
  const count = (holds) => outcomes.filter(holds).length;
  lines.push(
    '',
    `faults: ${count(({ healthy }) => !healthy)}`,
    `first finding names the fault: ${count(({ hit1 }) => hit1)}`,
    `or what its label accepts: ${count(({ hit1Lenient }) => hit1Lenient)}`,
    `and the verdict names it: ${count(({ isTold }) => isTold)}`,
    `culprit right: ${count(({ culprit }) => culprit)}`,
    `healthy runs: ${count(({ healthy }) => healthy)}`,
    `with an alarm: ${count(({ falseAlarms }) => falseAlarms > 0)}`,
  );
  return `${lines.join('\n')}\n`;
}

function backwardsIn(findings) {
  return findings
    .filter(({ start, end }) => end && end < start)
    .map((finding) => `BACKWARDS ${tell(finding)}`);
}

function flawsOf(findings, incident) {
  const { healthy, hit1, hit1Lenient, isTold, culprit } = outcomeOf(findings, incident);
  const told = findings.filter(isInVerdict);
  if (healthy) return told.map((finding) => `${isGrave(finding) ? 'ALARM' : 'NOISE'} ${tell(finding)}`);
  const lesser = hit1Lenient ? lesserFlawsOf(findings[0], told, incident) : [];
  if (hit1Lenient && !isTold) lesser.push(`UNTOLD ${findings[0].role}, ${findings[0].severity}`);
  if (hit1 && culprit) return lesser;
  const flaw = hit1Lenient ? (culprit ? 'accepted' : 'CULPRIT') : 'WRONG';
  return [`${flaw} ${tell(findings[0])}; was ${tell(incident.faults[0])}`, ...lesser];
}

/** Of an answer that names the fault: its beginning is far off, it ends too soon, or it tells a root cause that nobody injected. */
function lesserFlawsOf(first, told, incident) {
  const [fault] = incident.faults;
  const { startMs, endMs, accepted, culprits } = fault;
  const offS = Math.round((Date.parse(first.start) - startMs) / 1_000);
  const earlyS = Math.round((endMs - Date.parse(first.end)) / 1_000);
  const isEarly = first.isOver && Number.isFinite(earlyS) && earlyS > ONSET_S && !first.occurrences;
  const isElsewhere = (finding) =>
    finding !== first &&
    culprits.length > 0 &&
    !hasCulprits(finding, { ...fault, culprits: fault.culpritsAccepted }, incident);
  const others = told.filter(
    (finding) =>
      finding.role === 'root-cause' && (!accepted.includes(finding.pattern) || isElsewhere(finding)),
  );
  return [
    ...(Math.abs(offS) <= ONSET_S ? [] : [`ONSET ${Number.isNaN(offS) ? 'unknown' : `${offS} s`}`]),
    ...(isEarly ? [`END ${earlyS} s early`] : []),
    ...others.map((finding) => `SECOND ${tell(finding)}`),
  ];
}

function flawsOfLong(findings, incident) {
  const roots = rootCausesOf(findings);
  const found = roots.map((finding) => faultOf(finding, incident, {}));
  return [
    ...incident.faults.filter((fault) => !found.includes(fault)).map((fault) => `MISSED ${tell(fault)}`),
    ...incident.faults
      .filter((fault) => found.includes(fault))
      .filter(
        (fault) => !roots.some((finding, i) => found[i] === fault && hasCulprits(finding, fault, incident)),
      )
      .map((fault) => `CULPRIT of ${tell(fault)}`),
    ...roots.filter((finding, i) => isGrave(finding) && !found[i]).map((finding) => `WRONG ${tell(finding)}`),
  ];
}

function tell(told) {
  return told === undefined ? 'nothing' : `${told.pattern} [${(told.culprits ?? []).toSorted().join(', ')}]`;
}
