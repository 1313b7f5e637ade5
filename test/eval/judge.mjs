// Judges the findings of an analysis against the truth of its incident.
import { basename } from 'node:path';

/** In a long run a finding belongs to the incident in whose time it begins, with some slack. */
const BEFORE_MS = 30_000;
const AFTER_MS = 60_000;
/** A pod stands for its workload. */
const POD = /-[bcdf-hj-np-tv-xz24-9]{8,10}-[bcdf-hj-np-tv-xz24-9]{5}$/;

/** The fault whose pattern, or one that is accepted for it, a finding names; undefined where it is wrong. */
export function faultOf(finding, incident, variant) {
  if (variant.healthy) return undefined;
  const startMs = Date.parse(finding.start ?? '');
  return incident.faults.findLast(
    (fault) =>
      fault.accepted.includes(finding.pattern) &&
      (!incident.long || (startMs >= fault.startMs - BEFORE_MS && startMs <= fault.endMs + AFTER_MS)),
  );
}

/** The root causes among findings; one that repeats is listed once per occurrence, with that start. */
export function rootCausesOf(findings) {
  return findings
    .filter(({ role }) => role === 'root-cause')
    .flatMap((finding) => finding.occurrences?.map(({ start }) => ({ ...finding, start })) ?? finding);
}

/** Whether a finding names the culprits of a fault, all within those that are accepted. */
export function hasCulprits(finding, fault, incident) {
  const got = (finding.culprits ?? []).map(plain);
  const namesOf = (node) => [
    plain(node),
    plain(incident.nodes[node]?.log ?? node),
    incident.nodes[node]?.ip ?? node,
    // Programs call their host by the first label of its full name.
    plain(node).replace(/^([a-z][\w-]*)\..*/, '$1'),
  ];
  const isOne = (name, nodes) =>
    nodes
      .flatMap(namesOf)
      .some(
        (known) =>
          name === known.replace(POD, '') ||
          [name, name.replace(POD, ''), ...name.split(/[^a-z0-9.]+/)].includes(known),
      );
  return (
    got.some((name) => isOne(name, fault.culprits)) &&
    got.every((name) => isOne(name, fault.culpritsAccepted))
  );
}

function plain(name) {
  return basename(String(name))
    .replace(/\.log$/, '')
    .toLowerCase();
}

/** What became of one incident with a single fault: is the fault first, is its culprit named? */
export function outcomeOf(findings, incident) {
  const [fault] = incident.faults;
  const grave = findings.filter(isGrave);
  if (!fault) return { healthy: true, falseAlarms: grave.length };
  const three = findings.slice(0, 3);
  const hit =
    three.find((finding) => finding.pattern === fault.pattern) ??
    three.find((finding) => fault.accepted.includes(finding.pattern));
  return {
    healthy: false,
    hit1: findings[0]?.pattern === fault.pattern,
    hit1Lenient: fault.accepted.includes(findings[0]?.pattern),
    isTold: fault.accepted.includes(findings[0]?.pattern) && isInVerdict(findings[0]),
    culprit: hit !== undefined && (fault.culprits.length === 0 || hasCulprits(hit, fault, incident)),
  };
}

/** A finding of medium severity is no alarm by the contract, but the verdict calls it a root cause. */
export function isInVerdict(finding) {
  return isGrave(finding) || finding.severity === 'medium';
}

export function isGrave(finding) {
  return finding.severity === 'high' || finding.severity === 'critical';
}
