import { setFlagsFromString } from 'node:v8';

/**
 * The flags for V8 11 (Node 20), whose optimizing compiler competes with a short analysis for little gain. It starts on
 * a function after 130 KB of executed bytecode, and inlines up to 920 bytes. Starting later and inlining less each save
 * about a tenth of the CPU time. Later engines schedule the compiler in another way.
 */
const V8_11_FLAGS = [
  '--interrupt-budget=300000',
  '--max-inlined-bytecode-size=60',
  '--max-inlined-bytecode-size-cumulative=150',
];

/** Tunes V8 for analyses, which run hundreds of functions for a few seconds. Call it before their code is loaded. */
export function tuneEngine(): void {
  if (process.versions.v8.startsWith('11.')) for (const flag of V8_11_FLAGS) setFlagsFromString(flag);
}

/**
 * Keeps the young generation at its first size. A tap makes nothing but garbage, and the buffers that it has read are only
 * freed when that generation is full.
 */
export function collectEarly(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
}
