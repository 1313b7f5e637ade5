/**
 * Clocks that differ by so little are often not found out (`wrongClocks` needs two events that both tell). Of two records of
 * different nodes that are nearer than this, it is not known which came first.
 */
export const CLOCKS_APART_MS = 2_200;
