import { normalId, type Span, UNKNOWN_SERVICE } from './span.ts';

/** How many spans with one id a part is compared with; this keeps merging linear. */
const MAX_CANDIDATES = 32;

/**
 * Merges the records of one trace that Zipkin clients send for a single span, such as a late tag or a duration after a
 * flush. Records with one id stay apart if they differ in service, host, start or side of the call.
 */
export function mergeParts(given: readonly Span[]): readonly Span[] {
  if (!given.some(({ isPart }) => isPart)) return given;
  const merged: (Span | undefined)[] = [...given];
  const byId = new Map<string, { span: Span; at: number }[]>();
  // The most specific records come first, so that the result does not depend on arrival order.
  const ranked = given.map((span, at) => ({ span, at })).sort((a, b) => detailOf(b.span) - detailOf(a.span));
  for (const entry of ranked) {
    const { span, at } = entry;
    const id = normalId(span.spanId);
    const known = byId.get(id) ?? [];
    byId.set(id, known);
    const fitting = span.isPart ? known.filter((other) => isSameSpan(other.span, span)) : [];
    const whole = fitting.find((other) => other.span.shared === span.shared) ?? fitting[0];
    if (whole === undefined) {
      if (known.length < MAX_CANDIDATES) known.push(entry);
      continue;
    }
    whole.span = combine(whole.span, span);
    merged[whole.at] = whole.span;
    merged[at] = undefined;
  }
  return merged.filter((span) => span !== undefined);
}

function detailOf({ isPart, kind, service }: Span): number {
  return (isPart ? 0 : 4) + (kind === 'internal' ? 0 : 2) + (service === UNKNOWN_SERVICE ? 0 : 1);
}

function isSameSpan(a: Span, b: Span): boolean {
  const agree = <T>(x: T, y: T, absent: T): boolean =>
    x === y || Object.is(x, absent) || Object.is(y, absent);
  return (
    agree(a.service, b.service, UNKNOWN_SERVICE) &&
    agree(a.host, b.host, undefined) &&
    agree(a.startUs, b.startUs, Number.NaN) &&
    // Zipkin has no kind for internal spans, so `internal` means that none was given.
    agree(a.kind, b.kind, 'internal') &&
    !((a.shared || b.shared) && isCaller(a) !== isCaller(b))
  );
}

function isCaller({ kind }: Span): boolean {
  return kind === 'client' || kind === 'producer';
}

function combine(whole: Span, part: Span): Span {
  return {
    ...whole,
    parentId: whole.parentId ?? part.parentId,
    service: whole.service === UNKNOWN_SERVICE ? part.service : whole.service,
    operation: whole.operation || part.operation,
    kind: whole.kind === 'internal' ? part.kind : whole.kind,
    startUs: Number.isNaN(whole.startUs) ? part.startUs : whole.startUs,
    durationUs: Number.isNaN(whole.durationUs) ? part.durationUs : whole.durationUs,
    error: whole.error || part.error,
    message: whole.message ?? part.message,
    host: whole.host ?? part.host,
    peer: whole.peer ?? part.peer,
    shared: whole.shared || part.shared,
  };
}
