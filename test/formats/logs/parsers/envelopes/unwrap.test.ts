import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { diagnoseFiles } from '../../../../analysis/diagnosis/diagnose-files.ts';

const eventsOf = (...lines: string[]) => eventsOfText(`${lines.join('\n')}\n`).events;
const stamp = (second: number): string => `2026-01-15T10:30:${second}.123456789Z`;
const cri = (text: string, second = 45): string => `${stamp(second)} stderr F ${text}`;
const docker = (text: string): string =>
  JSON.stringify({ log: `${text}\n`, stream: 'stderr', time: stamp(45) });
const syslog = (text: string, tag = 'shop'): string =>
  `2026-01-15T10:30:45.123456+00:00 web1 ${tag}[7]: ${text}`;
const RECORD = '2026-01-15 10:30:45,123 ERROR cannot write "orders"';
const REQUEST = '10.0.0.1:4312 [15/Jan/2026:10:30:45.123] pg pg/db1 1/0/5007 212 -- 0/0/0/0/3 0/0';
const COLORED = '2026-01-15 10:30:45,123 \u001b[31mERROR\u001b[0m \u001b[1mcannot write "orders"\u001b[0m';

describe('the unwrapped text of a record', () => {
  it.each([
    ['colors', COLORED],
    ["a container runtime's line", cri(RECORD)],
    ["Docker's JSON, in colours", docker(COLORED)],
    ['two envelopes', `[pod/shop-0/app] ${stamp(45)} ${RECORD}`],
    ['a syslog envelope', syslog(RECORD)],
    ['colors escaped by rsyslog', syslog(COLORED.replaceAll('\u001b', '#033'))],
    ['a stamp of `ts`', `2026-01-15 10:30:45 ${RECORD}`],
  ])('is kept beside a line with %s', (_, line) => {
    const [event] = eventsOf(line);
    expect(event).toMatchObject({ raw: line, own: { raw: RECORD }, level: 'error' });
    expect(event?.timeMs).toBe(Date.parse('2026-01-15T10:30:45.123Z'));
  });

  it.each([
    ['a plain line', RECORD],
    ['a message to syslog', syslog('cannot write')],
    ['a program that writes nanoseconds', `${stamp(45)} ERROR cannot write`],
    ['a message that begins with a date', '2026-01-15 10:30:45 2026-01-14 is closed'],
  ])('is the line itself for %s', (_, line) => {
    expect(eventsOf(line)[0]?.own).toBeUndefined();
  });

  it('is parsed after its indentation', () => {
    const events = eventsOf(
      cri('==> Starting agent'),
      cri('    2026-01-15T10:30:45.200Z [WARN]  raft: no leader'),
    );
    expect(events.map(({ level }) => level)).toEqual([undefined, 'warn']);
  });
});

describe('a line without a header inside an envelope', () => {
  it.each([
    ["a container runtime's", cri],
    ["Docker's", docker],
    ["syslog's", syslog],
    ['a stamp', (text: string) => `${stamp(45)} ${text}`],
  ])('belongs to the record before it: %s', (_, wrap) => {
    const [event, ...others] = eventsOf(wrap(RECORD), wrap(''), wrap('Reason: disk is full'));
    expect(others).toEqual([]);
    expect(event?.own?.rest).toEqual(['', 'Reason: disk is full']);
    expect(event?.rest?.[1]).toBe(wrap('Reason: disk is full'));
  });

  it.each([
    ['it comes seconds later', cri(RECORD), cri('Shop 2.1 is starting', 52)],
    ['the record before has no header either', cri('one'), cri('two')],
    ['another container wrote it', `shop-1  | ${RECORD}`, 'shop-2  | Shop 2.1 is starting'],
    ['the record before is a request', cri(REQUEST), cri('Server web2 is UP')],
    ['the record before is a request in syslog', syslog(REQUEST), syslog('Server web2 is UP')],
    ['another process wrote it', syslog(RECORD), syslog('worker died').replace('[7]', '[8]')],
    ['another program sent it to syslog', syslog(RECORD), syslog('link is down', 'kernel')],
  ])('is a record of its own where %s', (_, ...lines) => {
    expect(eventsOf(...lines)).toHaveLength(2);
  });
});

describe('escaped control characters', () => {
  it('are not part of the level and the message of a JSON record', () => {
    const line = JSON.stringify({
      level: '\u001b[31merror\u001b[39m',
      message: '\u001b[1mfull',
      time: stamp(45),
    });
    expect(eventsOf(line)).toMatchObject([{ raw: line, level: 'error', message: 'full' }]);
  });

  it('separate the words of a message that rsyslog put on one line', () => {
    expect(eventsOf(syslog('it broke:#012OSError: full#015'))[0]?.message).toBe('it broke: OSError: full');
  });

  it('indent a frame, which continues its record', () => {
    expect(eventsOf(syslog('it broke'), syslog('#011at shop.Cart.add(Cart.java:7)'))).toHaveLength(1);
  });

  it.each(['order #012 is paid', 'paid order #012', 'paid order#0123', 'ticket #033 [new]'])(
    'are not seen in "%s"',
    (message) => expect(eventsOf(syslog(message))[0]?.message).toBe(message),
  );
});

describe('an error', () => {
  const FULL = '2026-01-15 10:30:45,123 ERROR \u001b[1mno space left\u001b[0m on device "data"';

  it.each([FULL, docker(FULL), cri(FULL), syslog(FULL.replaceAll('\u001b', '#033'))])(
    'is shown without its colors and its envelope: %j',
    async (line) => {
      const { changes } = await diagnoseFiles({ 'shop.log': `${line}\n` });
      expect(changes).toMatchObject([{ level: 'error', text: 'no space left on device "data"' }]);
    },
  );
});
