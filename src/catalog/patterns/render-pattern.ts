import { counted } from '../../common/plural.ts';
import { listSection } from '../../common/safety/markup.ts';
import type { PatternEntry, Reason } from './pattern-schema.ts';

const MAX_SYMPTOMS = 20;

/** Renders a failure pattern as Markdown, in the order needed during an incident. */
export function renderPattern(entry: PatternEntry): string {
  const parts = [
    `# ${entry.title}`,
    `${entry.id} (${entry.category}), ${entry.severity} as a root cause${entry.aliases.length > 0 ? `; also called ${entry.aliases.join(', ')}` : ''}`,
    entry.summary,
    list('Symptoms', limitSymptoms(entry.symptoms)),
    list(
      'Signals in logs',
      entry.signals.map(({ signal, from }) => `${signal}${from === 'any' ? '' : ` (from the ${from})`}`),
    ),
    list('What to expect', entry.expects),
    list('What contradicts it', entry.contradicts),
    list(
      'Similar patterns',
      entry.confusable.map(({ pattern, tell }) => `dsdebug://pattern/${pattern}: ${tell}`),
    ),
    list('Collect', entry.collect),
    list('Do', entry.mitigations),
    list('Do instead, depending on the logged signal', entry.reasons.map(adviceFor)),
    list('Verify', entry.verify),
    list('Can cause', entry.causes),
    list('False alarms', entry.false_positives),
    `## Reproduce\n${fenced(entry.provoke)}`,
    list('Metrics', entry.metrics),
    list('Alerts', entry.alerts),
    list(
      'Incidents',
      entry.incidents.map(({ title, url, system }) => `${system}: ${title}, ${url}`),
    ),
    list(
      'References',
      entry.references.map(({ title, url }) => `${title}, ${url}`),
    ),
  ];
  return parts.filter((part) => part !== '').join('\n\n');
}

function adviceFor({ signal, advice }: Reason): string {
  return `${signal}: ${advice.join('; ').replaceAll('<node>', 'the node')}`;
}

function limitSymptoms(symptoms: readonly string[]): string[] {
  const more = symptoms.length - MAX_SYMPTOMS;
  return [...symptoms.slice(0, MAX_SYMPTOMS), ...(more > 0 ? [`and ${counted(more, 'more phrasing')}`] : [])];
}

function list(title: string, items: readonly string[]): string {
  return items.length === 0 ? '' : listSection(title, items);
}

function fenced(text: string): string {
  return ['```', text.trimEnd(), '```'].join('\n');
}
