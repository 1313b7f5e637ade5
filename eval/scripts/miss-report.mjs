// Lists the labeled incidents whose answer is not entirely right, one per line, and counts those that are.
// eval/recordings/README.md explains the marks.
import { analyzeIncidents } from './analyze.mjs';
import { faultOf, hasCulprits, isAlarm, isInVerdict, outcomeOf, rootCausesOf } from './judge.mjs';

const TOLERANCE_S = 10;

/** One report for each list of incidents. All are analyzed in one batch, since starting a process takes seconds. */
export async function missReports(lists) {
  const answers = (await analyzeIncidents(lists.flat())).map(({ findings }) => findings);
  return lists.map((incidents) => formatReport(incidents, answers.splice(0, incidents.length)));
}

function formatReport(incidents, answers) {
  const lines = incidents.flatMap((incident, i) => {
    const flaws = [
      ...(incident.long ? multiFaultFlaws : singleFaultFlaws)(answers[i], incident),
      ...reversedIntervals(answers[i]),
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
    `and the verdict names it: ${count(({ inVerdict }) => inVerdict)}`,
    `culprit right: ${count(({ culprit }) => culprit)}`,
    `healthy runs: ${count(({ healthy }) => healthy)}`,
    `with an alarm: ${count(({ falseAlarms }) => falseAlarms > 0)}`,
  );
  return `${lines.join('\n')}\n`;
}

function reversedIntervals(findings) {
  return findings
    .filter(({ start, end }) => end && end < start)
    .map((finding) => `BACKWARDS ${describe(finding)}`);
}

function singleFaultFlaws(findings, incident) {
  const { healthy, hit1, hit1Lenient, inVerdict, culprit } = outcomeOf(findings, incident);
  const reported = findings.filter(isInVerdict);
  if (healthy)
    return reported.map((finding) => `${isAlarm(finding) ? 'ALARM' : 'NOISE'} ${describe(finding)}`);
  const minor = hit1Lenient ? minorFlaws(findings[0], reported, incident) : [];
  if (hit1Lenient && !inVerdict) minor.push(`UNTOLD ${findings[0].role}, ${findings[0].severity}`);
  if (hit1 && culprit) return minor;
  const flaw = hit1Lenient ? (culprit ? 'accepted' : 'CULPRIT') : 'WRONG';
  return [`${flaw} ${describe(findings[0])}; was ${describe(incident.faults[0])}`, ...minor];
}

/** Flaws of an answer with the right pattern: a wrong start, an early end, or a root cause that was not injected. */
function minorFlaws(first, reported, incident) {
  const [fault] = incident.faults;
  const { startMs, endMs, accepted, culprits } = fault;
  const offS = Math.round((Date.parse(first.start) - startMs) / 1_000);
  const earlyS = Math.round((endMs - Date.parse(first.end)) / 1_000);
  const isEarly = Number.isFinite(earlyS) && earlyS > TOLERANCE_S;
  const isElsewhere = (finding) =>
    finding !== first &&
    culprits.length > 0 &&
    !hasCulprits(finding, { ...fault, culprits: fault.culpritsAccepted }, incident);
  const others = reported.filter(
    (finding) =>
      finding.role === 'root-cause' && (!accepted.includes(finding.pattern) || isElsewhere(finding)),
  );
  return [
    ...(Math.abs(offS) <= TOLERANCE_S ? [] : [`ONSET ${Number.isNaN(offS) ? 'unknown' : `${offS} s`}`]),
    ...(isEarly ? [`END ${earlyS} s early`] : []),
    ...others.map((finding) => `SECOND ${describe(finding)}`),
  ];
}

function multiFaultFlaws(findings, incident) {
  const roots = rootCausesOf(findings);
  const found = roots.map((finding) => faultOf(finding, incident));
  return [
    ...incident.faults.filter((fault) => !found.includes(fault)).map((fault) => `MISSED ${describe(fault)}`),
    ...incident.faults
      .filter((fault) => found.includes(fault))
      .filter(
        (fault) => !roots.some((finding, i) => found[i] === fault && hasCulprits(finding, fault, incident)),
      )
      .map((fault) => `CULPRIT of ${describe(fault)}`),
    ...roots
      .filter((finding, i) => isAlarm(finding) && !found[i])
      .map((finding) => `WRONG ${describe(finding)}`),
  ];
}

function describe(item) {
  return item === undefined ? 'nothing' : `${item.pattern} [${(item.culprits ?? []).toSorted().join(', ')}]`;
}
