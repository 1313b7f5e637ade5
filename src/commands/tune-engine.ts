import { setFlagsFromString } from 'node:v8';

/**
 * A scan runs hundreds of functions for seconds, not hours. To be called before the code that it is meant for is loaded.
 *
 * What a scan keeps is bounded: its old generation may grow fourfold before V8 looks what of it is still in use, which
 * saves a tenth of a second of 200 MB. V8 11 (Node 20) compiles a function again and again from 130 KB of executed
 * bytecode on: a larger budget saves a twelfth of the CPU time of 200 MB; and its threads for the young generation cost
 * more than the little that survives there is worth. Later engines have a tier between and no such budget.
 */
export function tuneEngine(): void {
  setFlagsFromString('--heap-growing-percent=300');
  // V8 13 (Node 24) would let the young generation grow by over 100 MB.
  if (process.versions.v8.startsWith('13.')) setFlagsFromString('--semi-space-growth-factor=1');
  if (!process.versions.v8.startsWith('11.')) return;
  setFlagsFromString('--interrupt-budget=600000');
  // Compiling the first round of each loop apart takes longer than it saves.
  setFlagsFromString('--no-turbo-loop-peeling');
  setFlagsFromString('--no-parallel-scavenge');
}
