import { describe, expect, it } from 'vitest';
import { leadsUpTo, otherStopped } from '../../../src/diagnosis/lives/chatter.ts';
import { FIRST_LINES_AGAIN } from '../../../src/scan/unworded-excerpt.ts';
import { says, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const node = stream('db1');
const previous = { file: 'db1.log', line: 1, timeMs: atSecond(48), text: '' };
const talk = says(50, node, FIRST_LINES_AGAIN, [], { previous });
const banner = says(62, node, 'process-started');
const missedAt = (second: number) => [says(second, stream('db2'), 'connection-refused', [node])];

describe('a first line of a log that comes again before a banner', () => {
  it('is of that start where the node was missed before it, or never', () => {
    expect(leadsUpTo([], talk, banner, missedAt(49))).toBe(true);
    expect(leadsUpTo([], talk, banner, [])).toBe(true);
  });
  it('is talk where the node was missed only well after it', () => {
    expect(leadsUpTo([], talk, banner, missedAt(56))).toBe(false);
  });
  it('is talk of a supervisor where another program says goodbye between', () => {
    const goodbye = (file: string) => [says(55, node, 'process-stopping', [], { file })];
    expect(otherStopped(goodbye('postgresql.log'), talk, banner)).toBe(true);
    expect(otherStopped(goodbye(talk.file), talk, banner)).toBe(false);
  });
});
