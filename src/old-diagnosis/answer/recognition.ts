/** What identifies the incident and the system of an analysis, without times, ids or host names. */

import { distinct } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { maskSecrets } from '../../common/safety/mask-secrets.ts';
import type { IncidentPlace } from '../../logs/templates/fingerprint.ts';
import {
  constantWords,
  type Fingerprint,
  MAX_INCIDENT_LINES,
  type Recognition,
} from '../../logs/templates/fingerprint.ts';
import { formOf, textOf, WILDCARD } from '../../logs/templates/message-form.ts';
import { workloadOf } from '../../system/names.ts';
import type { Fault } from '../../system/objects/find-problems.ts';
import { usualTemplates } from '../changes/baseline/remembered.ts';
import { type Change, isComplaint, isError } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { isBrokenWork } from '../changes/id-changes.ts';
import { parseSample, quoteRecord } from '../changes/record-text.ts';
import { keyLinesOf } from '../episodes/choose-lines.ts';
import { type Episode, weightOf } from '../episodes/episode.ts';
import { justBefore, onsetOf } from '../episodes/just-before.ts';
import type { Symptom } from '../episodes/symptom.ts';
import type { Finding } from './types.ts';

const MAX_EPISODES = 3;
const MAX_CHANGES = 200;
const MAX_TEMPLATES = 2_000;
const MAX_LINE_CHARS = 240;
/** The fingerprint weight of work that breaks without an error, which is as distinctive as an error. */
const BROKEN_WORK_WEIGHT = 3;
const NAME = /[\p{L}\p{N}][\p{L}\p{N}_.-]{0,200}/gu;

/**
 * The fingerprints by which memories recognize the incidents and the system of an analysis.
 * @param changes the most important first
 * @param episodes those that the answer lists
 * @param fault the broken object that leads, if one does
 */
export function recognitionOf(
  list: ChangeList,
  changes: readonly Change[],
  episodes: readonly Episode[],
  symptom: Symptom,
  findings: readonly Finding[],
  fault?: Fault,
  place?: IncidentPlace,
): Recognition {
  const { lines } = list.profile;
  const hosts = new Set(lines.flatMap(({ nodes = [] }) => nodes));
  const templates = new Map(lines.map(({ kind, template }) => [kind?.templateId, template]));
  const mask = (template: string): string =>
    maskSecrets(template)
      .replace(NAME, (name) => (hosts.has(name) ? WILDCARD : name))
      .slice(0, MAX_LINE_CHARS);
  const describe = (some: readonly Change[]): Fingerprint['incident'] => {
    const found = new Map<string, Fingerprint['incident'][number]>();
    for (const one of some) {
      const template = mask(templateOf(one, templates.get(one.templateId)));
      const change = one.change === 'new' || one.change === 'surge' ? 'logged' : one.change;
      const words = constantWords(template);
      if (words.length > 1 && !found.has(`${change} ${words}`))
        found.set(`${change} ${words}`, { change, template, weight: tellingWeight(one) });
    }
    return [...found.values()];
  };
  const ranked = distinct(
    changes,
    episodes.flatMap((episode) => episode.changes),
  );
  const first = episodes.slice(0, MAX_EPISODES);
  const incidents = first.map((episode) => {
    const members = new Set([
      ...episode.changes,
      ...justBefore(onsetOf(episode), list, symptom).map(({ change }) => change),
    ]);
    return ranked.filter((one) => members.has(one));
  });
  const moved = changes.filter(({ untested }) => untested !== 'startup' && untested !== 'stray');
  // Without an episode, use the root cause's first evidence line: a coordination fault may cause no change.
  const [finding] = findings;
  const cited = (first.length === 0 && !fault && finding?.role === 'root-cause' ? finding.evidence : [])
    .slice(0, 1)
    .map(({ file, line, text = '' }) => {
      const { message } = parseSample({ file, line, text, timeMs: undefined });
      const template = mask(`${finding?.pattern} | ${formText(message)}`);
      return { change: 'logged' as const, template, weight: BROKEN_WORK_WEIGHT };
    });
  // A template this short is the same line only if every word is, so the component counts.
  for (const name of fault?.culprits.slice(0, 1) ?? [])
    cited.push({
      change: 'logged',
      template: `${fault?.pattern} | ${fault?.object.kind} | ${workloadOf(name)}`,
      weight: BROKEN_WORK_WEIGHT,
    });
  return {
    incidents: (incidents.length > 0 ? incidents : [moved]).map((own) =>
      [...cited, ...describe(own.slice(0, MAX_CHANGES))].slice(0, MAX_INCIDENT_LINES),
    ),
    changes: [...cited, ...describe(distinct(...incidents, ranked).slice(0, MAX_CHANGES))],
    causes: findings.flatMap(({ confirmed, role, pattern }) =>
      confirmed && role === 'root-cause' ? pattern : [],
    ),
    place,
    isKnownByPlace: fault !== undefined || isMostlyMeasured(incidents[0] ?? moved),
    system: usualTemplates(list.profile).map(mask),
    templates: distinct(lines.toSorted((a, b) => b.count - a.count).map(({ template }) => template))
      .slice(0, MAX_TEMPLATES)
      .map((template) => template.slice(0, MAX_LINE_CHARS)),
    errors: first
      .flatMap(keyLinesOf)
      .filter(isComplaint)
      .map(({ sample }) => quoteRecord(sample)),
    lines: distinct(
      first
        .flatMap(keyLinesOf)
        .flatMap(({ sample, templateId }) => (templateId === undefined ? [] : sample.message)),
      (finding?.role === 'root-cause' ? finding.evidence : []).map(
        ({ file, line, text = '' }) => parseSample({ file, line, text, timeMs: undefined }).message,
      ),
    ),
  };
}

function isMostlyMeasured(changes: readonly Change[]): boolean {
  const measured = changes.filter(({ requests, traffic, metric }) => requests ?? traffic ?? metric);
  return 2 * sumBy(measured, tellingWeight) >= sumBy(changes, tellingWeight);
}

/** The text that identifies a change: its node event, or else its template with its id deviation, field and detail. */
function templateOf(
  { event, ids, sample, value, detail, change }: Change,
  mined: string | undefined,
): string {
  if (event) return `node ${event}`;
  const template = mined ?? formText(sample.message);
  return [ids?.type, change === 'value' && value?.field, detail, template].filter(Boolean).join(' | ');
}

function formText(message: string): string {
  const { tokens, spaced } = formOf(message);
  return textOf(tokens, spaced);
}

/** The weight of a change in a fingerprint. Node events and untested non-errors count half: any run has some. */
function tellingWeight(change: Change): number {
  if (isBrokenWork(change)) return BROKEN_WORK_WEIGHT;
  const isCommonplace = change.event !== undefined || (change.untested !== undefined && !isError(change));
  return Math.round((isCommonplace ? 5 : 10) * weightOf(change)) / 10;
}
