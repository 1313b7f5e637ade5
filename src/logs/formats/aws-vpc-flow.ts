import { epochTextToMs } from '../times/epoch.ts';
import { createEvent, type LogFormat, type ReadResult } from './format.ts';

function readVpcFlow(text: string): ReadResult {
  if (!/^\d \d{12} eni-/.test(text.slice(0, 20))) return undefined;
  const cells = text.split(' ');
  const timeMs = epochTextToMs(cells[10] ?? '');
  return createEvent('aws-vpc-flow', text, { timeMs, component: cells[2] });
}

/** AWS VPC flow logs, version 2. The time is the start of the capture window. */
export const awsVpcFlowFormat: LogFormat = {
  name: 'aws-vpc-flow',
  lead: /^\d /,
  parse: readVpcFlow,
  samples: [
    {
      text: '2 123456789010 eni-1a 10.0.0.1 10.0.0.2 206 22 6 20 424 1705314645 1705314705 ACCEPT OK',
      time: '2024-01-15T10:30:45.000Z',
      message: '2 123456789010 eni-1a 10.0.0.1 10.0.0.2 206 22 6 20 424 1705314645 1705314705 ACCEPT OK',
    },
  ],
};
