import { expect, it } from 'vitest';
import { eventsOfText } from '../../../src/logs/read-events.ts';

const levelOf = (members: string): string | undefined =>
  eventsOfText(`{ ${members}, "msg" : "a message", "time" : "2026-11-20T10:00:00.000000Z" }`).events[0]
    ?.level;

it("reads the priorities of MySQL's error log by its own scale", () => {
  const levels = [0, 1, 2, 3].map((prio) => levelOf(`"prio" : ${prio}, "err_code" : 10584`));
  expect(levels).toEqual(['info', 'error', 'warn', 'info']);
});

it('reads other priorities as those of syslog', () => expect(levelOf('"prio" : 3')).toBe('error'));
