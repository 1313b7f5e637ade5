/** Renders a failure pattern, the catalog's description of a known failure, as a page to read. */

import { counted } from '#common/plural';
import { codeBlock, joinParts, listSection, section } from '#common/safety/markup';
import { describeFault } from './describe-fault.ts';
import type { PatternEntry, Reason } from './pattern-schema.ts';

/** The catalog lists many phrasings of each symptom for matching. A reader needs only a sample. */
const MAX_SYMPTOMS = 20;

/** Renders a failure pattern as Markdown, in the order needed during an incident. */
export function renderPattern(entry: PatternEntry): string {
  const signals = entry.signals.map(({ signal, from }) =>
    from === 'any' ? signal : `${signal} (from the ${from})`,
  );
  const similar = entry.confusable.map(({ pattern, tell }) => `dsdebug://pattern/${pattern}: ${tell}`);
  const incidents = entry.incidents.map(({ title, url, system }) => `${system}: ${title}, ${url}`);
  const references = entry.references.map(({ title, url }) => `${title}, ${url}`);
  return joinParts([
    `# ${entry.title}`,
    `${entry.id} (${entry.category}), ${entry.severity} as a root cause${entry.aliases.length > 0 ? `; also called ${entry.aliases.join(', ')}` : ''}`,
    entry.summary,
    listSection('Symptoms', limitSymptoms(entry.symptoms)),
    listSection('Signals in logs', signals),
    listSection('What to expect', entry.expects),
    listSection('What contradicts it', entry.contradicts),
    listSection('Similar patterns', similar),
    listSection('Collect', entry.collect),
    listSection('Do', entry.mitigations),
    listSection('Do instead, depending on the logged signal', entry.reasons.map(adviceFor)),
    listSection('Verify', entry.verify),
    listSection('Can cause', entry.causes),
    listSection('False alarms', entry.false_positives),
    section('Provoke it in your system', entry.fault ? [describeFault(entry.fault)] : []),
    section('Reproduce', [codeBlock(entry.provoke.trimEnd())]),
    listSection('Metrics', entry.metrics),
    listSection('Alerts', entry.alerts),
    listSection('Incidents', incidents),
    listSection('References', references),
  ]);
}

function adviceFor({ signal, advice }: Reason): string {
  return `${signal}: ${advice.join('; ').replaceAll('<node>', 'the node')}`;
}

function limitSymptoms(symptoms: readonly string[]): string[] {
  const more = symptoms.length - MAX_SYMPTOMS;
  return [...symptoms.slice(0, MAX_SYMPTOMS), ...(more > 0 ? [`and ${counted(more, 'more phrasing')}`] : [])];
}
