/**
 * Recognizes the spans that OpenTelemetry's console exporters print into a log, so that they are not read as
 * log records.
 */

/** A member that only a span has, as OpenTelemetry's SDKs for Python, Go and Node.js print it. */
const SPAN_MEMBER =
  /\n(?: {1,4}"kind": "SpanKind\.|\t"SpanContext": \{| {2}id: '[\da-f]{16}',\r?\n {2}kind: \d)/;

/** Whether some lines hold a span that a console exporter printed on several lines. */
export function hasPrintedSpan(lines: string): boolean {
  return SPAN_MEMBER.test(lines);
}
