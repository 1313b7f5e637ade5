import type { Finding } from '../finding.ts';

/** When a finding began and ended, as a clause that begins with a comma; nothing where it has no time. */
export function timeSpan({ start, end, end_unconfirmed: isUnconfirmed }: Finding): string {
  if (start === undefined) return '';
  if (end === null) return `, from ${start}, ongoing at the end of the logs`;
  const isMoment = end === undefined || end === start;
  if (!isUnconfirmed) return isMoment ? `, at ${start}` : `, ${start} to ${end}`;
  // The last complaint is no end.
  return `, from ${start}${isMoment ? '' : `, last seen at ${end}`}, no recovery logged`;
}
