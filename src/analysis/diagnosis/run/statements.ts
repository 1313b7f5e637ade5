/**
 * Narrows a run (the input under diagnosis) to what the programs themselves logged. The facts about nodes and
 * work are drawn from this part, since the recorder's own lines would look like restarts, losses and repeated
 * work.
 */

import { dirname } from 'node:path';
import { memoize } from '#common/collections';
import { periodOf, type Rows } from '#common/time-order';
import { isWire } from '#formats/logs/parsers/wire';
import { isAboutPeer } from './form-signals.ts';
import { injectionsOf } from './injections.ts';
import { chosenRepeat, repeatsOf, stagesOf } from './recordings.ts';
import type { KindLog, NodeLog, Run } from './run.ts';

/**
 * What the programs themselves logged in one run: no messages on the wire, no test reports, and no reports of
 * an injected fault. The runs of a repeated command repeat their starts and ids, so one run stands for all:
 * the first that failed, or else the first. `kindOf` and `nodeOf` still take any row.
 */
export function statementsOf(run: Run): Run {
  const { table } = run;
  const repeats = repeatsOf(run);
  const chosen = chosenRepeat(run);
  const others = new Set(
    run.loaded.inputs.recordings.flatMap((recording) => (recording.isRepeat ? recording.folder : [])),
  );
  others.delete(chosen?.folder ?? '');
  if (repeats.length < 2) others.clear();
  const { periods, isReport } = injectionsOf(run);
  const isMessage = table.forms.map(isWire);
  const isOther = table.streams.map(
    ({ file }) => others.has(dirname(file.log.path)) || file.markup !== undefined,
  );
  if (others.size + periods.length === 0 && !isMessage.includes(true) && !isOther.includes(true)) return run;
  // Replicas are stopped together, so each reports the loss of the others.
  const { isTeardown } = stagesOf(run);
  const hasReplicas = run.loaded.inputs.recordings.some(({ services }) =>
    services?.some(({ group }) => group),
  );
  const isParting = (row: number): boolean =>
    hasReplicas && isTeardown(row) && run.signals.of(row).some(isAboutPeer);
  const within = (rows: Rows): Rows =>
    rows.filter(
      (row) =>
        !isMessage[table.form[row] ?? 0] &&
        !isOther[table.stream[row] ?? 0] &&
        !isReport(row) &&
        !isParting(row),
    );
  const kindIn = memoize((log: KindLog): KindLog => {
    const variants = log.variants.map((variant) => ({ ...variant, rows: within(variant.rows) }));
    return { ...log, rows: within(log.rows), variants: variants.filter(hasRows) };
  });
  const nodeIn = memoize(({ name, rows: all }: NodeLog): NodeLog => {
    const rows = within(all);
    return { name, rows, period: periodOf(table, rows) };
  });
  const [rows, rowsByVariant] = [within(run.rows), run.rowsByVariant.map(within)];
  return {
    ...run,
    rows,
    rowsByForm: run.rowsByForm.map(within),
    rowsByVariant,
    kinds: run.kinds.map((log) => kindIn(log)).filter(hasRows),
    nodes: run.nodes.map((node) => nodeIn(node)).filter(hasRows),
    signals: run.signals.within(rowsByVariant),
    period: others.size > 0 ? periodOf(table, rows) : run.period,
    kindOf: (row) => kindIn(run.kindOf(row)),
    nodeOf: (row) => nodeIn(run.nodeOf(row)),
  };
}

function hasRows({ rows }: { readonly rows: Rows }): boolean {
  return rows.length > 0;
}
