import { groupBy } from '../../common/collections.ts';
import type { Change, DigestInput } from './change.ts';
import { countRecords, type Group, type NodeEpisode, toChange } from './groups.ts';
import { isAtLeast, parseKeptSample, parseSample, recordSeverity } from './record-text.ts';

const PER_MINUTE = 'lines/min';
/** A steady line needs this many records, this duration, and this share of its node's log before it stopped. */
const STEADY = { records: 8, ms: 8_000, share: 0.5 };
/** It has stopped after this many mean gaps, and no sooner than this. */
const STOPPED = { gaps: 8, ms: 8_000 };

/** Established templates whose rate rose sharply, and requests that began to fail. */
export function surges({ nodes, finalId, phaseOf }: DigestInput): Change[] {
  return nodes.flatMap(({ name, facts }) =>
    facts.flatMap((fact): Change[] => {
      const [line] = fact.excerpts;
      if (line === undefined || (fact.kind !== 'burst' && fact.kind !== 'bad-requests')) return [];
      const sample = parseSample(line);
      const { startMs, endMs, count } = fact;
      const isPlanned = [startMs, endMs].every((timeMs) => phaseOf(name, timeMs) !== 'running');
      const routine = isPlanned ? ('planned' as const) : undefined;
      const common = {
        routine,
        change: 'surge' as const,
        sample,
        startMs,
        endMs,
        nodes: [name],
        count,
        detail: '',
      };
      if (fact.kind === 'bad-requests') {
        const before = fact.usualShare === undefined ? 'unknown' : percent(fact.usualShare);
        const field = fact.problem === 'slow' ? 'slow requests' : 'failed requests';
        const severity = fact.problem === 'slow' || fact.problem === 'rejected' ? 'warning' : 'error';
        const value = { field, before, during: percent(count / fact.among) };
        return [{ ...common, severity, templateId: undefined, value }];
      }
      const during = perMinute(count, endMs - startMs);
      const value = { field: PER_MINUTE, before: String(Math.round(fact.usualPerMinute)), during };
      return [{ ...common, severity: recordSeverity(sample), templateId: finalId(fact.templateId), value }];
    }),
  );
}

/** Steady lines that stopped, permanently or temporarily, while their node kept logging. */
export function stops(groups: readonly Group[], { phaseOf }: DigestInput): Change[] {
  // The row of an error already shows when it stopped.
  const informational = groups.filter(({ severity }) => !isAtLeast(severity, 'warning'));
  return informational.flatMap((group) =>
    [...groupBy(group.episodes, ({ node }) => node)].flatMap(([node, episodes]): Change[] => {
      if (countRecords(episodes) < STEADY.records) return [];
      const [steady, resumed] = joinByInterval(episodes).filter(({ count }) => count > 1);
      if (steady?.startMs === undefined || steady.endMs === undefined || !isSteady(steady)) return [];
      const { startMs, endMs, count } = steady;
      const silentMs = (resumed?.startMs ?? node.endMs ?? endMs) - endMs;
      if (silentMs < stoppedAfterMs(steady) || phaseOf(node.name, endMs) !== 'running') return [];
      const after = resumed && perMinute(resumed.count, (resumed.endMs ?? 0) - (resumed.startMs ?? 0));
      const value = { field: PER_MINUTE, before: perMinute(count, endMs - startMs), during: '0', after };
      const change = toChange('stopped', group, [steady]);
      const last = node.records.get(group.templateId)?.findLast(({ event }) => event.timeMs === endMs);
      const sample = last ? parseKeptSample(last) : change.sample;
      return [{ ...change, sample, startMs: endMs, endMs: resumed?.startMs, value }];
    }),
  );
}

/**
 * The scan splits episodes at a fixed gap. Rejoins them by their own interval: a line once a minute is steady too.
 */
function joinByInterval(episodes: readonly NodeEpisode[]): NodeEpisode[] {
  const joined: NodeEpisode[] = [];
  for (const episode of episodes) {
    const last = joined.at(-1);
    const gapMs = (episode.startMs ?? 0) - (last?.endMs ?? 0);
    if (last === undefined || (last.count > 1 && gapMs >= stoppedAfterMs(last))) joined.push({ ...episode });
    else {
      last.count += episode.count;
      last.endMs = Math.max(last.endMs ?? 0, episode.endMs ?? 0);
    }
  }
  return joined;
}

function isSteady({ node, startMs = 0, endMs = 0, count }: NodeEpisode): boolean {
  const lastedMs = endMs - startMs;
  return (
    count >= STEADY.records &&
    lastedMs >= STEADY.ms &&
    lastedMs >= (endMs - (node.startMs ?? 0)) * STEADY.share
  );
}

function stoppedAfterMs({ startMs = 0, endMs = 0, count }: NodeEpisode): number {
  return Math.max(STOPPED.ms, (STOPPED.gaps * (endMs - startMs)) / (count - 1));
}

function perMinute(count: number, ms: number): string {
  return String(Number(((count * 60_000) / Math.max(1_000, ms)).toPrecision(2)));
}

function percent(share: number): string {
  return `${Math.round(share * 100)}%`;
}
