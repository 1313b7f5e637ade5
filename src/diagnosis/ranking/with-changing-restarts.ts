import { LONG_AWAY_MS } from '../absences/witnesses-of-death.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { BANNER_MS, SOON_MS } from '../lives/lone-restart.ts';
import { clock } from '../wording.ts';
import { WHAT_CHANGES } from './after-change.ts';

/** Faults that a process is started with. No crash brings them about. */
const OF_SETTINGS = new Set([
  'cluster-id-mismatch',
  'dns-failure',
  'duplicate-node-id',
  'tls-auth-failure',
  'version-skew',
]);
const LIKELY = 0.55;
/** Who sees a change go wrong takes it back so soon. */
const TAKEN_BACK_MS = 120_000;

/**
 * Much software has no word for its end. A quick restart without one, from which a node is back with a fault of its
 * settings, is how these were changed, and the next how that was taken back: neither is a crash beside that fault.
 */
export function withChangingRestarts(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const restarts = hypotheses.filter(isQuickRestart).sort((a, b) => a.startMs - b.startMs);
  const retold = new Map<Hypothesis, Hypothesis>();
  for (const fault of hypotheses) {
    if (!OF_SETTINGS.has(fault.pattern) || fault.strength < LIKELY || fault.background) continue;
    const own = restarts.filter(({ culprits }) => culprits.every((node) => fault.culprits.includes(node)));
    const change = own.find((restart) => isJustBefore(restart, fault));
    if (change === undefined) continue;
    retold.set(fault, afterRestart(fault, change));
    const next = own.slice(own.indexOf(change) + 1).slice(0, 1);
    const takenBack = next.filter(({ startMs }) => startMs <= (fault.endMs ?? startMs) + TAKEN_BACK_MS);
    for (const restart of [change, ...takenBack])
      retold.set(restart, { ...restart, background: true, standsAlone: true });
  }
  return hypotheses.map((one) => retold.get(one) ?? one);
}

function isQuickRestart({ pattern, mayBeBenign, startMs, endMs }: Hypothesis): boolean {
  return pattern === 'node-crash' && mayBeBenign === true && (endMs ?? Infinity) - startMs < LONG_AWAY_MS;
}

function isJustBefore({ startMs, endMs = startMs }: Hypothesis, fault: Hypothesis): boolean {
  return fault.startMs >= Math.max(startMs, endMs - BANNER_MS) && fault.startMs <= endMs + SOON_MS;
}

function afterRestart(fault: Hypothesis, { culprits, startMs, endMs = startMs }: Hypothesis): Hypothesis {
  return {
    ...fault,
    summary: `${fault.summary} It began with a restart of ${culprits[0]?.name} at ${clock(endMs)}; check what changed ${WHAT_CHANGES}.`,
    tellsChange: true,
  };
}
