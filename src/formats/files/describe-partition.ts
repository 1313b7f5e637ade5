import type { FaultRecord } from './recording-manifest.ts';

const LIST = new Intl.ListFormat('en');

/** `cut db1 off from db2 and db3`, or `cut the messages from db1 to db2`. */
export function describePartition({
  hit = [],
  apart = [],
  direction,
  reset,
}: Pick<FaultRecord, 'apart' | 'direction' | 'reset'> & {
  readonly hit?: readonly string[] | undefined;
}): string {
  const [inside, outside] = [LIST.format(hit), LIST.format(apart)];
  const [senders, receivers] = direction === 'in' ? [outside, inside] : [inside, outside];
  const what =
    direction === undefined
      ? `cut ${inside} off from ${outside}`
      : `cut the messages from ${senders} to ${receivers}`;
  return reset ? `${what} by resetting connections` : what;
}
