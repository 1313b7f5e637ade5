/** What a healthy run logs, for comparing another run with it. */

import { increment } from '../../common/counting.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import { describeKind } from '../../table/kinds.ts';
import type { KindLog, Run } from '../run/run.ts';

export class Baseline {
  readonly run: Run;
  readonly #counts = new Map<string, number>();
  readonly #records: number;

  constructor(healthy: Run) {
    this.run = healthy;
    this.#records = healthy.rows.length;
    for (const { kind, rows } of healthy.kinds) increment(this.#counts, describeKind(kind), rows.length);
    for (const rows of healthy.rowsByForm)
      if (rows[0] !== undefined) increment(this.#counts, formKey(healthy, rows[0]), rows.length);
  }

  /** How many records of a kind the healthy run would have if it were as long as `run`, but no fewer than it has. */
  expected(run: Run, { kind, rows }: KindLog): number {
    // The templates of two runs are mined apart, so that one line may have a wildcard in only one of them.
    const count = this.#counts.get(describeKind(kind)) ?? this.#counts.get(formKey(run, rows[0] ?? 0)) ?? 0;
    return count * Math.max(1, run.rows.length / Math.max(1, this.#records));
  }
}

function formKey(run: Run, row: number): string {
  const { level, status, message, members, cause = '' } = run.table.formOf(row);
  return [level, status, shapeOf(message), shapeOf(cause), ...(members?.values() ?? [])].join('\n');
}
