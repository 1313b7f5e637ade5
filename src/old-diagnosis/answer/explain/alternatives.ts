import type { Signal } from '../../../catalog/patterns/names.ts';
import type { PatternEntry } from '../../../catalog/patterns/pattern-schema.ts';
import { givenNames, listNames } from '../../../system/node.ts';
import type { Ranked } from '../../causes/ranking/ranked.ts';
import type { Scored } from '../../causes/ranking/score.ts';
import type { Selected } from '../../causes/ranking/select.ts';
import { MIN_OUTAGE_MS } from '../../read/time-scales.ts';
import { placesOf } from '../../records/nodes/evidence.ts';
import type { Alternative } from '../answer-schema.ts';
import { featureNamed, render } from './messages.ts';

const MAX_CAUSES = 3;
/** The number of alternatives listed for the first root cause, and for each of the others. */
const MAX_ALTERNATIVES = { first: 3, others: 1 };
/** The confidence that a later root cause needs for its alternatives to be listed. */
const MIN_CONFIDENCE = 0.3;
/** A runner-up below this score is ruled out, if its message says what counts against it. */
const RULED_OUT_SCORE = 0.25;
/** The weight that a signal needs to distinguish a pattern. Weaker ones occur in many failures. */
const MIN_SIGNAL_WEIGHT = 2;
const MAX_SIGNALS_NAMED = 3;

/** What else the first root causes could be: the runners-up of the selection, then the catalog's look-alikes. */
export function alternativesOf(findings: readonly Ranked[], isOutOfTime = false): Alternative[] {
  const listed = new Set<string>(findings.map(({ lead }) => lead.pattern.id));
  const isNew = ({ pattern }: Alternative): boolean => !listed.has(pattern) && Boolean(listed.add(pattern));
  return findings
    .filter(
      ({ cause, background, confidence, impact }, i) =>
        impact !== undefined && !cause && !background && (i === 0 || confidence >= MIN_CONFIDENCE),
    )
    .slice(0, MAX_CAUSES)
    .flatMap(({ lead }, i) => {
      const runnersUp = lead.alternatives
        .map((loser) => runnerUp(lead, loser, isOutOfTime))
        .sort((a, b) => Number(a.isRefuted) - Number(b.isRefuted))
        .map(({ alternative }) => alternative);
      const ordered = [...runnersUp, ...lookAlikes(lead)];
      // A short answer may leave out a later finding, so its alternatives say what they replace.
      const rival =
        lead === findings[0]?.lead ? '' : ` (as an alternative to ${lead.pattern.id}, a later finding)`;
      return ordered
        .filter(isNew)
        .slice(0, i === 0 ? MAX_ALTERNATIVES.first : MAX_ALTERNATIVES.others)
        .map((one) => ({ ...one, why: one.why + rival }));
    });
}

function runnerUp(
  winner: Scored,
  loser: Scored,
  isOutOfTime: boolean,
): { alternative: Alternative; isRefuted: boolean } {
  const { candidate, spec, score } = loser;
  const objections = Object.entries(spec.against ?? {}).flatMap(([key, template]) => {
    const isAbsence = key.startsWith('no-');
    const isPresent = Boolean(featureNamed(candidate, isAbsence ? key.slice('no-'.length) : key));
    return isPresent === isAbsence ? [] : (render(template, candidate) ?? []);
  });
  const isRefuted = objections.length > 0 && score < RULED_OUT_SCORE;
  // A partial analysis rules nothing out: the lines that would support an alternative may not have been seen.
  const isRuledOut = isRefuted && !isOutOfTime;
  const why = objections.join('; ') || `the same lines fit it, but less well than ${winner.pattern.id}`;
  let doubt = objections.length > 0 ? 'less likely' : 'not ruled out';
  if (isRefuted) doubt = 'less likely in what was analyzed';
  const alternative: Alternative = {
    pattern: loser.pattern.id,
    culprits: givenNames(candidate.culprits),
    status: isRuledOut ? 'ruled out' : 'open',
    why: isRuledOut ? why : `${doubt}: ${why}`,
    would_tell: distinction(winner.pattern, loser.pattern),
  };
  return { alternative, isRefuted };
}

/** The observation that separates two patterns. */
function distinction(found: PatternEntry, other: PatternEntry): string {
  const between = (from: PatternEntry, to: PatternEntry): string | undefined =>
    from.confusable.find(({ pattern }) => pattern === to.id)?.tell;
  return between(found, other) ?? between(other, found) ?? `With ${other.id}, ${other.expects[0]}.`;
}

/** The patterns that the catalog lists as confusable. Those that some line supports come first. */
function lookAlikes(winner: Selected): Alternative[] {
  const { culprits, interval } = winner.candidate;
  const { catalog, observations } = winner.timeline;
  const whose = `from or about ${listNames(culprits)} at that time`;
  const range = {
    fromMs: interval.startMs - MIN_OUTAGE_MS,
    toMs: (interval.endMs ?? Infinity) + MIN_OUTAGE_MS,
  };
  const checked = winner.pattern.confusable.map(({ pattern, tell }) => {
    const signals = distinguishingSignals(catalog.patterns.get(pattern), winner.pattern);
    const lines = observations
      .find(signals, range)
      .filter(({ observer, subjects }) => [observer, ...subjects].some((node) => culprits.includes(node)));
    const sought = signals.slice(0, MAX_SIGNALS_NAMED).map((signal) => signal.replaceAll('-', ' '));
    const count = placesOf(lines).size;
    let why = `no line ${whose} favors it over ${winner.pattern.id}`;
    if (culprits.length === 0) why = 'the logs do not show which node is at fault';
    else if (lines[0])
      why = `${count === 1 ? `one line ${whose} (` : `${count} lines ${whose} (first `}${lines[0].file}:${lines[0].line}) would also fit it`;
    else if (sought.length > 0) why = `no line ${whose} indicates it (looked for: ${sought.join(', ')})`;
    const alternative: Alternative = {
      pattern,
      culprits: givenNames(culprits),
      status: 'open',
      why: `not ruled out: ${why}`,
      would_tell: tell,
    };
    return { alternative, isSupported: count > 0 && !winner.pattern.causes.includes(pattern) };
  });
  return checked
    .sort((a, b) => Number(b.isSupported) - Number(a.isSupported))
    .map(({ alternative }) => alternative);
}

/** The signals that support one pattern and not another, the strongest first. */
function distinguishingSignals(pattern: PatternEntry | undefined, from: PatternEntry): Signal[] {
  const shared = new Set(from.signals.map(({ signal }) => signal));
  const own = (pattern?.signals ?? []).filter(
    ({ signal, weight }) => weight >= MIN_SIGNAL_WEIGHT && !shared.has(signal),
  );
  return [...new Set(own.sort((a, b) => b.weight - a.weight).map(({ signal }) => signal))];
}
