import { setFlagsFromString } from 'node:v8';

/**
 * A scan runs hundreds of functions for seconds, not hours. To be called before the code that it is meant for is loaded.
 *
 * What a scan keeps is bounded: its old generation may grow fourfold before V8 looks what of it is still in use, which
 * saves a tenth of a second of 200 MB. V8 11 (Node 20) has no tier between its plain compiler and the costly one, which took
 * a tenth of the CPU time of 200 MB: it is kept from copying large functions into their callers and from doubling loops. Its
 * threads for the young generation cost more than the little that survives there is worth.
 */
export function tuneEngine(): void {
  setFlagsFromString('--heap-growing-percent=300');
  if (!process.versions.v8.startsWith('11.')) return;
  setFlagsFromString('--interrupt-budget=200000');
  setFlagsFromString('--max-inlined-bytecode-size=100');
  setFlagsFromString('--no-turbo-loop-peeling');
  setFlagsFromString('--no-parallel-scavenge');
}
