/** Says which nodes the addresses and member ids in a quote stand for. */

import { distinct } from '#common/collections';
import { addressesIn, joinHostPort } from '#telemetry/system/address';
import { OPAQUE_IDS } from '#telemetry/system/names';
import type { Run } from '../../run/run.ts';
import { separateRuns } from '../../run/separate-runs.ts';

const MAX_ALIASES = 3;

/** ` (10.0.0.2 is db-2)`, with its leading space. Empty if the quote names the nodes itself, or only its writer. */
export function explainAliases(run: Run, quote: string, row: number): string {
  const { map } = run.loaded.inputs;
  // Each run hands out its addresses anew.
  const addresses = (separateRuns(run).length > 1 ? [] : addressesIn(quote)).map(({ host, port }) =>
    port === undefined || map.ownerOf(host) === map.ownerOf(joinHostPort(host, port))
      ? host
      : joinHostPort(host, port),
  );
  const words = new Set(quote.split(/[^\w-]+/));
  const known = distinct(quote.match(OPAQUE_IDS) ?? [], addresses).flatMap((alias) => {
    const name = map.ownerOf(alias);
    const isNews = name !== undefined && name !== alias && name !== run.nodeOf(row).name && !words.has(name);
    return isNews ? { alias, name } : [];
  });
  const clauses = Array.from(
    Map.groupBy(known.slice(0, MAX_ALIASES), ({ name }) => name),
    ([name, known]) =>
      `${known.map(({ alias }) => alias).join(' and ')} ${known.length > 1 ? 'are' : 'is'} ${name}`,
  );
  return clauses.length === 0 ? '' : ` (${clauses.join(', ')})`;
}
