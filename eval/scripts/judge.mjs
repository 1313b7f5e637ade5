// Compares the findings of an analysis with the labels of its incident.
import { basename } from 'node:path';

/** In a multi-fault run, a finding belongs to the fault during which it starts, with these margins. */
const BEFORE_MS = 30_000;
const AFTER_MS = 60_000;
/** The generated suffix of a pod name. A pod counts as its workload. */
const POD = /-[bcdf-hj-np-tv-xz24-9]{8,10}-[bcdf-hj-np-tv-xz24-9]{5}$/;

/** The labeled fault that accepts the finding's pattern, or undefined if the finding is wrong. */
export function faultOf(finding, incident) {
  const startMs = Date.parse(finding.start ?? '');
  return incident.faults.findLast(
    (fault) =>
      fault.accepted.includes(finding.pattern) &&
      (!incident.long || (startMs >= fault.startMs - BEFORE_MS && startMs <= fault.endMs + AFTER_MS)),
  );
}

/** The root causes among findings. */
export function rootCausesOf(findings) {
  return findings.filter(({ role }) => role === 'root-cause');
}

/** Whether a finding names a culprit of the fault, and no node outside the accepted ones. */
export function hasCulprits(finding, fault, incident) {
  const reported = (finding.culprits ?? []).map(normalizeName);
  const aliases = (node) => [
    normalizeName(node),
    normalizeName(incident.nodes[node]?.log ?? node),
    incident.nodes[node]?.ip ?? node,
    // Programs often use only the first label of their host name.
    normalizeName(node).replace(/^([a-z][\w-]*)\..*/, '$1'),
  ];
  const isAmong = (name, nodes) =>
    nodes
      .flatMap(aliases)
      .some(
        (known) =>
          name === known.replace(POD, '') ||
          [name, name.replace(POD, ''), ...name.split(/[^a-z0-9.]+/)].includes(known),
      );
  return (
    reported.some((name) => isAmong(name, fault.culprits)) &&
    reported.every((name) => isAmong(name, fault.culpritsAccepted))
  );
}

function normalizeName(name) {
  return basename(String(name))
    .replace(/\.log$/, '')
    .toLowerCase();
}

/** Scores a healthy or single-fault incident: whether the first finding names the fault, and the right culprit. */
export function outcomeOf(findings, incident) {
  const [fault] = incident.faults;
  const alarms = findings.filter(isAlarm);
  if (!fault) return { healthy: true, falseAlarms: alarms.length };
  const topThree = findings.slice(0, 3);
  const hit =
    topThree.find((finding) => finding.pattern === fault.pattern) ??
    topThree.find((finding) => fault.accepted.includes(finding.pattern));
  return {
    healthy: false,
    hit1: findings[0]?.pattern === fault.pattern,
    hit1Lenient: fault.accepted.includes(findings[0]?.pattern),
    inVerdict: fault.accepted.includes(findings[0]?.pattern) && isInVerdict(findings[0]),
    culprit: hit !== undefined && (fault.culprits.length === 0 || hasCulprits(hit, fault, incident)),
  };
}

/** Medium severity does not count as an alarm, but the verdict still names such a finding as a root cause. */
export function isInVerdict(finding) {
  return isAlarm(finding) || finding.severity === 'medium';
}

/** Whether a finding counts as an alarm. */
export function isAlarm(finding) {
  return finding.severity === 'high' || finding.severity === 'critical';
}
