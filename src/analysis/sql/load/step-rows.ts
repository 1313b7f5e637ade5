/**
 * Prepares the *steps* of AI agents (the spans of their runs, model calls and tool calls) for the SQL table `spans`, so
 * that each names its agent and no token is counted twice.
 */

import { membersOf, parseJson } from '#common/json';
import { assignAgents, TOKEN_NAMES } from '#telemetry/spans/agents/assign-agents';
import type { Span } from '#telemetry/spans/span';

/** A longer chain of other spans between two steps is not followed. */
const MAX_HOPS = 64;

export interface StoredSpan {
  span: Span;
  /** Its attributes, as the members of a JSON object. */
  members: string;
}

/** Holds the steps of agents until all spans are read, since their agent and their tokens depend on the whole trace. */
export class StepRows {
  readonly #rows: StoredSpan[] = [];
  /** The parents of the spans that are not steps. */
  readonly #parents = new Map<string, string>();

  /** Returns whether the row is held. */
  add(row: StoredSpan): boolean {
    const { traceId, spanId, parentId, step } = row.span;
    if (step !== undefined) this.#rows.push(row);
    else if (parentId !== undefined) this.#parents.set(`${traceId} ${spanId}`, parentId);
    return step !== undefined;
  }

  /** The rows with the agent as the service, and without token counts that are totals of other rows. */
  *finish(): Generator<StoredSpan> {
    for (const rows of Map.groupBy(this.#rows, ({ span }) => span.traceId).values()) {
      const assigned = assignAgents(rows.map(({ span }) => ({ ...span, parentId: this.#stepAbove(span) })));
      for (const [i, { span, members }] of rows.entries()) {
        const { service = span.service, step } = assigned[i] ?? {};
        yield { span: { ...span, service }, members: step === span.step ? members : withoutTokens(members) };
      }
    }
  }

  #stepAbove({ traceId, parentId }: Span): string | undefined {
    let id = parentId;
    for (let hops = 0; hops < MAX_HOPS && this.#parents.has(`${traceId} ${id}`); hops++)
      id = this.#parents.get(`${traceId} ${id}`);
    return id;
  }
}

function withoutTokens(members: string): string {
  const kept = Object.entries(membersOf(parseJson(`{${members}}`))).filter(([key]) => !TOKEN_NAMES.has(key));
  return JSON.stringify(Object.fromEntries(kept)).slice(1, -1);
}
