/** The results of the tests on request lines, as changes that quote the lines. */

import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { duration } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { contains, type Interval, overlap, spanOf } from '../../common/interval.ts';
import type { BadRequests } from '../../requests/bad-requests.ts';
import type { Request } from '../../requests/request.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import type { TrafficShift } from '../../requests/traffic.ts';
import { countOf, isSampled } from '../../requests/weights.ts';
import { isRequestLine, type RequestLine } from '../records/requests/request-line.ts';
import { NO_ROUTE } from '../records/requests/survey-lines.ts';
import { sampleOf } from '../records/stores/record-sample.ts';
import { type Change, type ChangeInput, isComplaint } from './change.ts';
import { requestChanges } from './request-changes.ts';

interface LineChange extends Change {
  /** The kind of the line that it quotes. */
  lineKind?: Pick<Change, 'templateId' | 'detail'> | undefined;
}

/**
 * The changes that request lines show. They have no `requests` and join episodes as other lines do, because a line,
 * unlike a trace, does not show where a problem arose. Total rates, and errors that neither rose nor have a segment,
 * are left to the tests on templates, which count exactly.
 * @param isTraced whether a line reports a request that spans report too
 */
export function requestLineChanges(
  survey: RequestSurvey,
  { scan, finalId }: ChangeInput,
  requested: Interval,
  isTraced: (line: RequestLine) => boolean,
): LineChange[] {
  const traffic = survey.traffic.filter((shift) => isOfPart(shift, survey) && !isLoggedMeanwhile(shift));
  const lines = survey.requests.filter(isRequestLine);
  const byService = groupBy(lines, ({ operation }) => operation.service);
  return requestChanges({ ...survey, traffic }, requested).flatMap(
    ({ requests, ...change }): LineChange | [] => {
      const { sample, value, untested, count } = change;
      const isOther = requests !== undefined && requests.fault === undefined;
      if (isOther && (untested !== 'steady' || !change.selectors?.length)) return [];
      const line = lines.find(
        (one) => one.timeMs === sample.timeMs && one.line === sample.line && one.file === sample.file,
      );
      if (line === undefined || isTraced(line)) return [];
      const event = line.parse();
      const record = sampleOf(line.file, event);
      const own = byService.get(line.operation.service) ?? [];
      const common = {
        nodes: distinct([line.node], requests?.instances ?? []),
        estimated: estimatedIn(requests?.fault, own),
        requestLines: { fault: requests?.fault, span: survey.span },
      };
      if (requests === undefined) return { ...change, ...common, sample: { ...sample, quote: record.quote } };
      const { problem, tookMs, usualMs } = requests;
      const kind = scan.kindOf(event);
      const took =
        problem === 'slow' && usualMs ? ` (${duration(tookMs)}, usually ${duration(usualMs)})` : '';
      return {
        ...change,
        ...common,
        ...(requests.fault && stampsOf(requests.fault.origins)),
        change: isOther ? change.change : 'surge',
        sample: record,
        // As for other steady lines, it is their share of all the work.
        ...(isOther && { share: count / countOf(own) }),
        lineKind: kind && { templateId: finalId(kind.templateId), detail: kind.detail },
        ...(value && { value: { ...value, field: value.field + took } }),
      };
    },
  );
}

function estimatedIn(fault: BadRequests | undefined, ofService: readonly Request[]): Change['estimated'] {
  if (isSampled(fault?.origins ?? ofService)) return 'count';
  return fault && isSampled(fault.all) ? 'shares' : undefined;
}

/** Whether the lines go on during a fall. Requests are placed at their start, so slow ones leave a gap behind them. */
function isLoggedMeanwhile(shift: TrafficShift): boolean {
  const logged = shift.requests.filter((one) => isRequestLine(one) && contains(shift, one.loggedMs));
  return shift.direction === 'fall' && 2 * countOf(logged) > shift.expected;
}

/** Whether a shift concerns only a segment or a few routes, and not most of the lines of its service. */
function isOfPart({ segment, operations }: TrafficShift, { byOperation }: RequestSurvey): boolean {
  const own = [...byOperation].filter(([{ service }]) => service === operations[0]?.service);
  const balance = sumBy(own, ([operation, lines]) =>
    operations.includes(operation) ? -countOf(lines) : countOf(lines),
  );
  return segment !== undefined || (balance > 0 && operations[0]?.name !== NO_ROUTE);
}

/**
 * Whether changes of requests cover most records of a complaint. A request line at error level gives both changes, and
 * that of the requests tells more.
 */
export function isRetold(change: Change, requests: readonly LineChange[]): boolean {
  const periodOf = ({ startMs = 0, endMs }: Change): Interval => ({ startMs, endMs });
  const same = requests.filter(
    (one) =>
      one.lineKind?.templateId === change.templateId &&
      one.lineKind?.detail === change.detail &&
      one.sample.level === change.sample.level &&
      (one.untested !== 'steady' || change.untested === 'steady') &&
      overlap(periodOf(one), periodOf(change)),
  );
  return isComplaint(change) && 2 * sumBy(same, ({ count }) => count) > change.count;
}

/** The first and last time as the lines are stamped. The tests place a request at its start, which may be far earlier. */
function stampsOf(requests: readonly Request[]): Period {
  return spanOf(
    requests.map((one) => {
      const timeMs = isRequestLine(one) ? one.loggedMs : one.timeMs;
      return { startMs: timeMs, endMs: timeMs };
    }),
  );
}
