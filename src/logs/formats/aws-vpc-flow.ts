import { epochTextToMs } from '../times/epoch.ts';
import { createEvent, type ReadResult } from './format.ts';

/** Reads AWS VPC flow records, version 2: `2 account eni-id source target ports ... start end ACCEPT OK`. */
export function readVpcFlow(text: string): ReadResult {
  if (!/^\d \d{12} eni-/.test(text.slice(0, 20))) return undefined;
  const cells = text.split(' ');
  const timeMs = epochTextToMs(cells[10] ?? '');
  return createEvent('aws-vpc-flow', text, { timeMs, component: cells[2] });
}
