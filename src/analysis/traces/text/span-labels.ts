/** The names of spans and the wording of their errors in the text answer of `reconstruct_trace`. */

import { memoize } from '#common/collections';
import type { Annotations } from '#telemetry/spans/readers/span-annotations';
import type { Span } from '#telemetry/spans/span';
import type { SpanNode, TraceTree } from '#telemetry/spans/tree';
import { type NamedValues, OperationTable, OTHER_OPERATIONS } from '../../requests/operations.ts';
import { withoutIds } from '../../requests/span-names.ts';
import { label } from '../render/layout.ts';
import { statusOf } from '../span-requests.ts';
import { classifyCall } from '../usual-work.ts';

/** The attributes of all spans are read for a trace up to this size. */
export const MAX_ANNOTATED_SPANS = 1000;
/** Below the 300 characters that the span store keeps, so a message that was cut there always ends in `…`. */
export const MAX_MESSAGE_CHARS = 240;
const MAX_NAME_CHARS = 100;

export class SpanLabels {
  readonly #operations = new OperationTable();
  readonly #annotations: ReadonlyMap<Span, Annotations> | undefined;

  constructor({ nodes }: TraceTree, annotations?: ReadonlyMap<Span, Annotations>) {
    // If only some spans had their attributes, equal work would get different names.
    this.#annotations = nodes.length <= MAX_ANNOTATED_SPANS ? annotations : undefined;
  }

  /** A span's operation without ids. A span named only `GET` or `SELECT` gets its route or its statement. */
  readonly operationOf = memoize((node: SpanNode): string => {
    const { span } = node;
    const attributes = this.#attributesOf(span);
    const call = { attributes, callee: classifyCall(node).callee, status: statusOf(attributes) };
    return this.#operations.ofSpan(span.service, span.operation, call).name;
  });

  /** The service and operation of similar spans. Ids in the name are kept if all the spans have the same name. */
  nameOf(nodes: readonly [SpanNode, ...SpanNode[]]): string {
    const [first] = nodes;
    const { service, operation } = first.span;
    const general = this.operationOf(first);
    const addsNothing = general === withoutIds(operation) || general === OTHER_OPERATIONS;
    const isOwn = addsNothing && nodes.every(({ span }) => span.operation === operation);
    return `${label(service, 60)} ${label(isOwn ? operation : general, MAX_NAME_CHARS)}`.trim();
  }

  /** A span's HTTP status, if it is 400 or above. */
  badStatusOf({ span }: SpanNode): number | undefined {
    const status = statusOf(this.#attributesOf(span));
    return status >= 400 ? status : undefined;
  }

  #attributesOf(span: Span): NamedValues {
    const annotated = this.#annotations?.get(span)?.attributes;
    return span.details?.attributes ?? annotated?.map(([name, value]) => ({ name, value })) ?? [];
  }
}

/** `: "timed out"`, or nothing without a message. */
export function quoteMessage(message: string | undefined, maxChars = MAX_MESSAGE_CHARS): string {
  return message ? `: "${label(message, maxChars)}"` : '';
}

/**
 * A message with `*` for each word that has a digit, to group equal errors. Three-digit numbers stay, since they may be
 * HTTP statuses.
 */
export function errorKindOf(message = ''): string {
  return message.replace(/\S+/g, (word) => (/\d/.test(word) && !/^\W?\d{3}\W?$/.test(word) ? '*' : word));
}
