import type { RuleCases } from '../describe-rule.ts';
import { every, hashicorp, log4j } from '../write-log.ts';

// The cases are written for this test, in the wording of gossiping databases.

const work = every(10, 0, 2_000, 'INFO flushed table #');
const away = (second: number, seconds: number): string =>
  `${second} INFO InetAddress 10.3.0.7 is now DOWN\n${second + seconds} INFO InetAddress 10.3.0.7 is now UP`;

/** A broker that loses a site, which goes on, and has it back after some seconds. */
const bridged = (...lost: number[]): Record<string, string> => ({
  'centre.log': hashicorp(
    '0 broker version 2.0 starting',
    '1 New bridge connected from north:5000 as north',
    ...lost.map(
      (second) => `${second} Client north has exceeded timeout, disconnecting.
        ${second + 6} New bridge connected from north:5001 as north`,
    ),
  ),
  'north.log': hashicorp('0 broker version 2.0 starting', every(1, 2, 240, 'stored reading #')),
});

/** A balancer whose check of a server times out, and passes four seconds later. */
const balanced = (...lost: number[]): Record<string, string> => ({
  'lb1.log': hashicorp(
    every(1, 0, 200, 'passed a request on'),
    ...lost.map(
      (second) => `${second} Server office/web2 is DOWN, reason: Layer7 timeout
        ${second + 4} Server office/web2 is UP, reason: Layer7 check passed`,
    ),
  ),
  'web2.log': hashicorp(every(1, 0, 200, 'served a page')),
});

export const unsteadyMember: RuleCases = {
  patterns: ['membership-flapping'],
  fires: [
    {
      name: 'a member that is lost and found every few minutes',
      pattern: 'membership-flapping',
      culprits: ['10.3.0.7'],
      startS: 300,
      logs: { 'a.log': log4j(work, away(300, 5), away(800, 60), away(1_300, 9), away(1_700, 30)) },
    },
    {
      name: 'such a member from its first loss, though some of the later ones come briskly',
      pattern: 'membership-flapping',
      culprits: ['10.3.0.7'],
      startS: 300,
      logs: { 'a.log': log4j(work, ...[300, 600, 900, 930, 960, 1_300, 1_700].map((s) => away(s, 5))) },
    },
    {
      name: 'a member with a log of its own that one other loses for some seconds, again and again',
      pattern: 'membership-flapping',
      culprits: ['north'],
      startS: 60,
      logs: bridged(60, 100, 140, 180),
    },
    {
      name: 'such a member from when its losses follow each other briskly, not from one long before',
      pattern: 'membership-flapping',
      culprits: ['north'],
      startS: 140,
      logs: bridged(20, 140, 180, 220),
    },
    {
      name: 'a server that its balancer takes out three times while it works on',
      pattern: 'membership-flapping',
      culprits: ['web2'],
      startS: 60,
      logs: balanced(60, 76, 94),
    },
  ],
  quiet: [
    { name: 'a server that its balancer takes out once', logs: balanced(60) },
    { name: 'a member with a log of its own that is lost twice', logs: bridged(60, 140) },
    {
      name: 'lost three times, hours apart',
      logs: { 'a.log': log4j(work, away(300, 5), away(4_500, 5), away(9_000, 5)) },
    },
    { name: 'lost twice in half an hour', logs: { 'a.log': log4j(work, away(300, 5), away(1_500, 60)) } },
    {
      name: 'each of three members restarted once',
      logs: {
        'a.log': log4j(
          work,
          away(300, 30),
          away(600, 30).replaceAll('10.3.0.7', '10.3.0.8'),
          away(900, 30).replaceAll('10.3.0.7', '10.3.0.9'),
        ),
      },
    },
  ],
};
