import type { TimeBins } from '../facts/time-bins.ts';
import { isProblem } from '../logs/event.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { TemplateOrigin } from '../scan/record-template.ts';
import { factCollectors } from '../scan/stream-scan.ts';

/** Where a template was first seen, and the keys of all streams that wrote it. */
export interface FinalOrigin extends TemplateOrigin {
  streams: Set<string>;
  /** When each of them wrote it. */
  rates: TimeBins[];
  /** Whether any of them wrote it as a warning or an error. */
  isProblem: boolean;
}

/** Origins under the final ids of the templates. */
export function finalOrigins({ origins, miner, streams }: LogScan): Map<number, FinalOrigin> {
  const final = new Map<number, FinalOrigin>();
  for (const [id, origin] of origins) {
    const key = miner.resolve(id);
    const known = final.get(key);
    if (!known || (origin.timeMs ?? Number.POSITIVE_INFINITY) < (known.timeMs ?? Number.POSITIVE_INFINITY))
      final.set(key, { streams: new Set(), rates: [], isProblem: false, ...origin });
  }
  for (const [key, stream] of streams)
    for (const [id, { level, rate }] of factCollectors(stream).flatMap(({ templates }) => [...templates])) {
      const origin = final.get(miner.resolve(id));
      if (origin === undefined) continue;
      origin.streams.add(key);
      origin.rates.push(rate);
      origin.isProblem ||= isProblem(level);
    }
  return final;
}
