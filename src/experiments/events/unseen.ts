/** A connection to a port of this machine that passed neither a tap nor a preload, or a program that has lost its preload's variable, or whose permissions forbid the preload. */
export type Unseen = { readonly from: string } & (
  | { readonly port: number }
  | { readonly variable: string; readonly isForbidden?: boolean }
);
