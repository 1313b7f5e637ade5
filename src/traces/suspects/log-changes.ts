import type { LogProfile } from '../profile.ts';
import type { Reason, SuspectInput } from './reason.ts';

/** A change in what an operation logs. */
interface LogChange {
  service: string;
  operation: string;
  /** Undefined if the operation stopped logging altogether. */
  template: number | undefined;
  /** The share of spans that logged it. */
  before: number;
  during: number;
  /** 0..1: how large and how certain the change is. */
  score: number;
}

const MIN_SPANS = 3;
/** A template must have been logged within this margin of never or always. */
const STABLE_MARGIN = 0.05;
const MIN_CHANGE = 0.4;

/**
 * Finds templates that were logged almost always or almost never and whose rate changed, highest score first.
 * Rates are per operation, so a different request mix has no effect. Operations that stopped logging an error have
 * recovered and are left out.
 */
function findLogChanges(
  before: LogProfile,
  during: LogProfile,
  countSpans: (profile: 'before' | 'during', service: string, operation: string) => number,
): LogChange[] {
  const changes = [...findSilentOperations(before, during, countSpans)];
  const recovered = new Set<string>();
  for (const key of new Set([...before.templates.keys(), ...during.templates.keys()])) {
    const usage = before.templates.get(key) ?? during.templates.get(key);
    if (usage === undefined) continue;
    const workKey = `${usage.service}\n${usage.operation}`;
    const logged = [
      before.templates.get(key)?.spans.size ?? 0,
      during.templates.get(key)?.spans.size ?? 0,
    ] as const;
    const work = [before.work.get(workKey)?.size ?? 0, during.work.get(workKey)?.size ?? 0] as const;
    const logChange = scoreChange(logged, work);
    if (logChange === undefined) continue;
    if (usage.error && logChange.during < logChange.before) recovered.add(workKey);
    const isNew = logged[0] === 0;
    const weight = isNew && usage.error ? 1.4 : isNew ? 1.05 : 1;
    changes.push({
      service: usage.service,
      operation: usage.operation,
      template: usage.template,
      ...logChange,
      score: Math.min(1, logChange.score * weight),
    });
  }
  const worse = changes.filter(({ service, operation }) => !recovered.has(`${service}\n${operation}`));
  return worse.sort((a, b) => b.score - a.score);
}

/** Operations that almost always logged something and now often log nothing. */
function* findSilentOperations(
  before: LogProfile,
  during: LogProfile,
  countSpans: (profile: 'before' | 'during', service: string, operation: string) => number,
): Generator<LogChange> {
  for (const [key, units] of before.work) {
    const [service = '', operation = ''] = key.split('\n');
    const work = [
      countSpans('before', service, operation),
      countSpans('during', service, operation),
    ] as const;
    const logged = [units.size, during.work.get(key)?.size ?? 0] as const;
    if (logged[0] < work[0] * (1 - STABLE_MARGIN)) continue;
    const logChange = scoreChange(logged, work);
    if (logChange !== undefined) yield { service, operation, template: undefined, ...logChange };
  }
}

/** Rates are smoothed with half an observation, so that small samples score lower. */
function scoreChange(
  logged: readonly [number, number],
  work: readonly [number, number],
): Pick<LogChange, 'before' | 'during' | 'score'> | undefined {
  if (work[0] < MIN_SPANS || work[1] < MIN_SPANS) return undefined;
  const [p0, p1] = [Math.min(1, logged[0] / work[0]), Math.min(1, logged[1] / work[1])];
  if (p0 > STABLE_MARGIN && p0 < 1 - STABLE_MARGIN) return undefined;
  const change = Math.abs(
    (Math.min(logged[1], work[1]) + 0.5) / (work[1] + 1) -
      (Math.min(logged[0], work[0]) + 0.5) / (work[0] + 1),
  );
  if (change < MIN_CHANGE) return undefined;
  const complete = p1 <= STABLE_MARGIN || p1 >= 1 - STABLE_MARGIN;
  return { before: p0, during: p1, score: change * (complete ? 1 : 0.7) };
}

/** Suspects services whose logging changed. A fault that affects no duration may show only there. */
export function logChanges({ before, during, logsBefore, logsDuring, templateText }: SuspectInput): Reason[] {
  const changes = findLogChanges(
    logsBefore,
    logsDuring,
    (which, service, operation) =>
      (which === 'before' ? before : during).operations.get(`${service}\n${operation}`) ?? 0,
  );
  const bestByService = new Map<string, LogChange>();
  for (const logChange of changes)
    if (!bestByService.has(logChange.service)) bestByService.set(logChange.service, logChange);
  const score = (service: string): number => bestByService.get(service)?.score ?? 0;
  const reasons: Reason[] = [];
  for (const [service, best] of bestByService) {
    // Discount a caller whose callee also changed, because it is probably reacting to the callee.
    let below = 0;
    for (const profile of [before, during])
      for (const call of profile.calls.values())
        if (call.caller === service) below = Math.max(below, score(call.callee));
    const what =
      best.template === undefined ? 'logs nothing' : `logs "${templateText(best.template).slice(0, 120)}"`;
    const share = (part: number): string =>
      `${Math.round((best.template === undefined ? 1 - part : part) * 100)}%`;
    reasons.push({
      service,
      weight: 0.75 * best.score * (1 - 0.6 * below),
      why: `${what} in ${share(best.during)} of ${best.operation || 'its requests'} (baseline: ${share(best.before)})`,
    });
  }
  return reasons;
}
