// Partial views of an incident, for calibration: a subset of the logs, or logs that end early. Lines are never changed.
// Less evidence should give a lower confidence.
import { basename } from 'node:path';

/** How far into the fault the logs of the ongoing variant end. */
const EARLY_MS = 15_000;
/** How long before the fault the logs of the healthy variant end. */
const BEFORE_MS = 3_000;

/**
 * The variants of an incident, `{ name, files, untilMs?, healthy? }`, with the complete one first. A culprit's logs are
 * found by its name (`pg3.log`, `pg3-error.log.1`, `pg3/agent.log`) or through `nodes` in the labels.
 */
export function listVariants(incident) {
  const { files, faults, long } = incident;
  const all = { name: 'all logs', files };
  if (long) return [all];
  const variants = [all];
  if (files.length > 1) {
    variants.push({ name: 'half of the logs', files: files.filter((_, i) => i % 2 === 0) });
    variants.push({ name: 'the other half', files: files.filter((_, i) => i % 2 === 1) });
    variants.push({ name: 'one log', files: files.slice(0, 1) });
  }
  const [fault] = faults;
  if (!fault) return variants;
  const others = files.filter((file) => !isCulpritLog(incident, file, fault.culprits));
  if (others.length > 0 && others.length < files.length) {
    variants.push({ name: 'without the culprit', files: others });
    variants.push({ name: 'culprit alone', files: files.filter((file) => !others.includes(file)) });
  }
  // With a skewed clock, the labeled times do not match the timestamps in the logs.
  if (fault.pattern === 'clock-skew') return variants;
  variants.push({ name: 'during the fault', files, untilMs: fault.startMs + EARLY_MS });
  variants.push({ name: 'before the fault', files, untilMs: fault.startMs - BEFORE_MS, healthy: true });
  return variants;
}

function isCulpritLog(incident, file, culprits) {
  return culprits.some((culprit) => {
    const log = incident.nodes[culprit]?.log;
    const isNamed = basename(file).split(/[^\w]/)[0] === culprit || file.split('/').includes(culprit);
    return isNamed || (log !== undefined && `/${log}`.endsWith(`/${file}`));
  });
}
