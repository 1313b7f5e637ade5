import { isProblem } from '../../logs/event.ts';
import type { TimeBins } from '../facts/time-bins.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { TemplateOrigin } from '../scan/record-template.ts';
import { factCollectors } from '../scan/stream-scan.ts';

/** Where a template first occurred, and the keys of all streams that logged it. */
export interface FinalOrigin extends TemplateOrigin {
  streams: Set<string>;
  /** When each stream logged it. */
  rates: TimeBins[];
  /** Whether any stream logged it as a warning or an error. */
  isProblem: boolean;
}

/** The origins of all templates, keyed by their ids after merging. */
export function finalOrigins({ origins, miner, streams }: LogScan): Map<number, FinalOrigin> {
  const final = new Map<number, FinalOrigin>();
  for (const [id, origin] of origins) {
    const key = miner.resolve(id);
    const known = final.get(key);
    if (!known || (origin.timeMs ?? Number.POSITIVE_INFINITY) < (known.timeMs ?? Number.POSITIVE_INFINITY))
      final.set(key, { streams: new Set(), rates: [], isProblem: false, ...origin });
  }
  for (const [key, stream] of streams)
    for (const { templates } of factCollectors(stream))
      for (const [id, { level, rate }] of templates) {
        const origin = final.get(miner.resolve(id));
        if (origin === undefined) continue;
        origin.streams.add(key);
        origin.rates.push(rate);
        origin.isProblem ||= isProblem(level);
      }
  return final;
}
