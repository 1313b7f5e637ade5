import { increment } from '../../common/counting.ts';
import { countedOf } from '../../common/plural.ts';
import type { Profile } from '../profile.ts';
import { bestPerService, type Reason } from './reason.ts';

/** Suspects the services where errors originate, and callees that did not respond. */
export function failures(before: Profile, during: Profile): Reason[] {
  const reasons: Reason[] = [];
  for (const [key, origin] of during.origins) {
    const rate = origin.traces / Math.max(1, during.traces);
    const usual = (before.origins.get(key)?.traces ?? 0) / Math.max(1, before.traces);
    const excess = rate - usual;
    if (origin.traces < 1 || excess <= 0.005) continue;
    const share = Math.min(1, origin.traces / Math.max(1, during.failed));
    const confidence = Math.min(1, origin.traces / 3) * Math.min(1, excess / Math.max(rate, 1e-9));
    const weight = 0.85 * share * confidence;
    const quoted = origin.message === undefined ? '' : `: "${origin.message.slice(0, 100)}"`;
    const description = `errors originate in ${origin.operation} in ${countedOf(origin.traces, during.traces, 'trace')}${quoted}`;
    const callee = origin.callee ?? usualCallee(origin, before, during);
    const unanswered = origin.unanswered + origin.abandoned >= origin.traces / 2;
    if (callee !== undefined && unanswered) {
      const how =
        origin.abandoned > origin.unanswered
          ? 'responded after its caller gave up'
          : 'recorded no span when called';
      reasons.push({ service: callee, weight, why: `${how}, ${description}` });
      reasons.push({ service: origin.service, weight: weight * 0.4, why: description });
      continue;
    }
    reasons.push({ service: origin.service, weight, why: description });
    // If it failed without a call that it usually makes, that call may be what failed.
    const absent = absentCallee(origin, before, during);
    if (absent !== undefined)
      reasons.push({ service: absent, weight: weight * 0.6, why: `not reached when ${description}` });
  }
  return reasons;
}

/** The most frequent callee of an operation, from the first profile that has one. */
function usualCallee(
  { service, operation }: { service: string; operation: string },
  ...profiles: Profile[]
): string | undefined {
  for (const profile of profiles) {
    const callees = profile.callees.get(`${service}\n${operation}`);
    const [best] = [...(callees ?? [])].sort((a, b) => b[1] - a[1]);
    if (best !== undefined) return best[0];
  }
  return undefined;
}

/** A service that an operation nearly always calls through its children, and calls less often now that it fails. */
function absentCallee(
  { service, operation }: { service: string; operation: string },
  before: Profile,
  during: Profile,
): string | undefined {
  const key = `${service}\n${operation}\n`;
  const usual = before.work.get(key);
  const now = during.work.get(key);
  if (usual === undefined || now === undefined || usual.count === 0) return undefined;
  for (const [child, count] of usual.children ?? []) {
    const [childService = '', childOperation = ''] = child.split('\n');
    const rate = count / usual.count;
    const rateNow = (now.children?.get(child) ?? 0) / Math.max(1, now.count);
    if (rate < 0.8 || rateNow > rate * 0.8) continue;
    if (childService !== service) return childService;
    const callee = usualCallee({ service: childService, operation: childOperation }, before);
    if (callee !== undefined) return callee;
  }
  return undefined;
}

/** The totals of an operation over all callees. A profile lists a call without a callee span separately. */
interface OperationTotals {
  service: string;
  operation: string;
  count: number;
  errors: number;
  children: Map<string, number>;
}

function byOperation(profile: Profile): Map<string, OperationTotals> {
  const totals = new Map<string, OperationTotals>();
  for (const { service, operation, count, errors, children } of profile.work.values()) {
    const key = `${service}\n${operation}`;
    let work = totals.get(key);
    if (work === undefined) {
      work = { service, operation, count: 0, errors: 0, children: new Map() };
      totals.set(key, work);
    }
    work.count += count;
    work.errors += errors;
    for (const [child, times] of children ?? []) increment(work.children, child, times);
  }
  return totals;
}

/** Finds child operations that are nearly always present in the baseline and are now missing without an error. */
export function missingCalls(before: Profile, during: Profile): Reason[] {
  const reasons: Reason[] = [];
  const totals = byOperation(during);
  for (const [key, usual] of byOperation(before)) {
    const now = totals.get(key);
    if (now === undefined || usual.count < 8 || now.count < 3 || now.errors > 0) continue;
    for (const [child, count] of usual.children) {
      const [service = '', operation = ''] = child.split('\n');
      const rate = count / usual.count;
      const rateNow = (now.children.get(child) ?? 0) / now.count;
      if (rate < 0.9 || rateNow > rate - 0.05) continue;
      const pooled = Math.min(1, (count + (now.children.get(child) ?? 0)) / (usual.count + now.count));
      const error = Math.sqrt(Math.max(0.01, pooled * (1 - pooled)) * (1 / usual.count + 1 / now.count));
      const z = (Math.min(1, rate) - rateNow) / error;
      if (z < 3 || isReplaced(usual, now, rate)) continue;
      const weight = 0.6 * Math.min(1, z / 8) * Math.min(1, rate - rateNow + 0.3);
      const description = `${operation} is missing under ${Math.round((rate - rateNow) * 100)}% of ${usual.service} ${usual.operation} spans`;
      reasons.push({ service, weight, why: description });
      if (service !== usual.service)
        reasons.push({ service: usual.service, weight: weight * 0.3, why: description });
    }
  }
  return bestPerService(reasons);
}

/** Whether a new child operation occurs at a similar rate. Then the call was replaced and is not missing. */
function isReplaced(usual: OperationTotals, now: OperationTotals, rate: number): boolean {
  for (const [child, count] of now.children)
    if (!usual.children.has(child) && count / now.count >= rate / 2) return true;
  return false;
}

/** Finds consumers that follow their producer in most traces but not all, which suggests lost messages. */
export function lostMessages(during: Profile, before: Profile): Reason[] {
  const reasons: Reason[] = [];
  const totals = byOperation(before);
  for (const [key, work] of byOperation(during)) {
    const usual = totals.get(key);
    for (const [child, count] of work.children) {
      if (!during.consumers.has(child)) continue;
      // A baseline without this consumer is left out of the rate.
      const consumedBefore = usual?.children.get(child) ?? 0;
      const all = work.count + (consumedBefore > 0 ? (usual?.count ?? 0) : 0);
      const consumed = count + consumedBefore;
      const lost = 1 - consumed / all;
      if (all < 20 || lost < 0.01 || lost > 0.5) continue;
      const [service = '', operation = ''] = child.split('\n');
      reasons.push({
        service,
        weight: 0.3,
        why: `${operation} did not follow ${all - consumed} of ${all} ${work.service} ${work.operation} spans: messages may be lost`,
      });
    }
  }
  return bestPerService(reasons);
}
