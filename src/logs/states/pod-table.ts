import type { LogEvent } from '../event.ts';
import { type FormatContext } from '../formats/format.ts';
import { timeAgo } from '../formats/kubernetes-events.ts';
import { counted } from '../plural.ts';
import type { Entry } from './outline.ts';
import { addressRecords, toldAt } from './pod-records.ts';

/** The heading of what `kubectl get pods` prints. */
export const POD_TABLE = /^(?:NAMESPACE +)?NAME +READY +STATUS +RESTARTS +AGE/;
/** Name, containers that are ready, status, restarts and how long ago the last was, age; with `-o wide` the address. */
export const POD_ROW =
  /^(?:\S{1,63} +)?(\S{1,253}) +\d+\/\d+ +(\S{1,60}) +(\d+)(?: \((\w{1,12}) ago\))? +\w{1,12}(?: +([\da-f]{1,4}[.:]\S{1,40}))?/;
const WELL = /^(?:Running|Completed|Terminating|Pending|ContainerCreating|PodInitializing|Init:\d+\/\d+)$/;

/** The records in the rows of `kubectl get pods`. */
export function podTable({ entries }: Entry, context: FormatContext): LogEvent[] {
  return entries.flatMap((row) => {
    const [, node, status = '', restarts, age, address] = POD_ROW.exec(row.raw) ?? [];
    if (node === undefined) return [];
    const known = addressRecords({ ...row, value: address ?? '' }, node);
    if (WELL.test(status) && age === undefined) return known;
    const timeMs = age === undefined ? undefined : timeAgo(age, context);
    const level = age === undefined ? 'warn' : 'fatal';
    const text = `pod is ${status} after ${counted(Number(restarts), 'restart')}`;
    return [...known, toldAt(row, text, { node, timeMs, level })];
  });
}
