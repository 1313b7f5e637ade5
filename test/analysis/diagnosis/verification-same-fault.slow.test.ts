import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import type { MessageRecord } from '#formats/files/recording-manifest';
import { timeAt } from './diagnose-files.ts';
import { compare, repeated, type Setup, under } from './recorded-runs.ts';

type Runs = Setup | ((run: number) => Setup);

/** Its first two words are its head, and a path's first two parts or the second word are its key. */
function message(text: string, from = 'ada', to = 'board'): MessageRecord {
  const [operation = '', key = ''] = text.split(' ');
  const access = operation === 'GET' ? 'read' : 'write';
  return { from, to, text, head: `${operation} ${key}`, keys: [key.split('/', 3).join('/')], access };
}

const hold = (on: string, more: object = {}) => ({ action: 'hold', ms: 250, on, ...more });
const firedAt = (fault: object, hit: MessageRecord) => ({
  ...fault,
  fired: true,
  message: hit,
  hit: [hit.from, hit.to],
});

/** A run that sends some messages, under a fault that fires at the first one which it matches. */
function sending(messages: MessageRecord[], fault: { on: string; from?: string }, more: object = {}): Setup {
  const matches = (text: string) =>
    fault.on.startsWith('/^') ? RegExp(fault.on.slice(1, -1)).test(text) : text.includes(fault.on);
  const hit = messages.find(({ from, text }) => (fault.from ?? from) === from && matches(text));
  return {
    manifest: { messages, faults: [hit ? firedAt(fault, hit) : { ...fault, fired: false }], ...more },
  };
}

const verify = (before: Runs, after: Runs) =>
  compare([repeated('before', 'FFFF', before), repeated('after', '....', after)]);

function suggestionIn(verdict: string): { on: string; from?: string } {
  const [, fault = 'null'] = /--fault ["'](\{.*\})["'] in its place/.exec(verdict) ?? [];
  return load(fault);
}

const READ = message('GET /tasks/lint/owner');
const PUT = message('PUT /tasks/lint/owner {"by":"ada"}');
const CLAIM = message('POST /tasks/lint/claim {"by":"ada"}');
const STATUS = message('PUT /tasks/lint/status done');
const HEALTH = message('GET /health');
const OLD = hold('PUT /tasks/lint/owner');
const by = (from: string, sent = PUT): MessageRecord => ({ ...sent, from });

describe('the same `on`', () => {
  const before = sending([PUT], OLD);

  it('must hit the same sender, and the verdict gives the fault that does', async () => {
    const seeded = [by('test'), PUT];
    const { verdict } = await verify(before, sending(seeded, OLD));
    expect(verdict).toMatch(/^Not exercised: .* hit test -> board, before ada -> board; /);
    expect(suggestionIn(verdict)).toEqual({ ...OLD, from: 'ada', to: 'board' });
    expect((await verify(before, sending(seeded, suggestionIn(verdict)))).outcome).toBe('gone');
  });

  it.each([
    ['another key that it also matches', [message('PUT /tasks/lint/owners 0'), PUT], 'not exercised'],
    ['a new first write of the same key', [message('PUT /tasks/lint/owner null'), PUT], 'not exercised'],
    [
      'the same write with other values',
      [message('PUT /tasks/lint/owner {"by":"ada","ifFree":true}')],
      'gone',
    ],
    ['the message that has replaced the old one', [message('PUT /tasks/lint/owner-if-free ada')], 'gone'],
  ])('that hits %s', async (_, sent, outcome) => {
    expect((await verify(before, sending(sent, OLD))).outcome).toBe(outcome);
  });

  it.each([
    [by('ben', READ), 'gone'],
    [by('ben', message('GET /tasks/lint/owners')), 'not exercised'],
    [by('monitor', READ), 'not exercised'],
  ])('must be ended by the message that it waited for: %#', async (awaited, outcome) => {
    const endedBy = (until_message: MessageRecord) =>
      under({ ...firedAt({ ...OLD, until: 'GET /tasks/lint/owner' }, PUT), until_message });
    expect((await verify(endedBy(by('ben', READ)), endedBy(awaited))).outcome).toBe(outcome);
  });

  it('must hit the same receiver', async () => {
    expect((await verify(before, sending([{ ...PUT, to: 'cache' }], OLD))).outcome).toBe('not exercised');
  });

  it('may hit any sender at which it failed before, and no other', async () => {
    const either = (run: number) => sending([by(run % 2 ? 'ada' : 'ben')], OLD);
    expect((await verify(either, sending([by('ben')], OLD))).outcome).toBe('gone');
    const files = [
      repeated('before', 'F.F.F.F.', either),
      repeated('after', '........', sending([by('ben')], OLD)),
    ];
    expect((await compare(files)).outcome).toBe('not exercised');
  });

  it.each([
    ['node agent.mjs ben', [PUT, by('ben')], 'gone'],
    ['node agent.mjs ben', [PUT], 'not exercised'],
    ['node seeder.mjs', [PUT, by('ben')], 'not exercised'],
  ])('may hit a copy of its sender that took part before: %s %#', async (command, sent, outcome) => {
    const services = [
      { name: 'ada', command: 'node agent.mjs ada' },
      { name: 'ben', command },
    ];
    const after = sending([by('ben'), PUT], OLD, { services });
    expect((await verify(sending(sent, OLD, { services }), after)).outcome).toBe(outcome);
  });

  it('is not repeated by two holds in the place of one', async () => {
    const either = (run: number) => sending([by(run % 2 ? 'ada' : 'ben')], OLD);
    const both = under(...['ada', 'ben'].map((from) => firedAt({ ...OLD, from }, by(from))));
    expect((await verify(either, both)).verdict).toMatch(/^Not exercised: a further hold/);
  });

  it.each([
    ['127.0.0.1:50001', '127.0.0.1:50777', 'gone'],
    ['::1:50001', '::1:50777', 'gone'],
    ['127.0.0.1:50001', '127.0.0.2:50001', 'not exercised'],
    ['worker:1', 'worker:2', 'not exercised'],
  ])('from %s and then from %s is %s', async (old, now, outcome) => {
    expect((await verify(sending([by(old)], OLD), sending([by(now)], OLD))).outcome).toBe(outcome);
  });

  it('cannot be narrowed if it counts matches', async () => {
    const second = under(firedAt({ ...OLD, nth: 2 }, PUT));
    expect((await verify(second, second)).outcome).toBe('gone');
    expect((await verify(second, under(firedAt({ ...OLD, nth: 2, from: 'ada' }, PUT)))).outcome).toBe(
      'not exercised',
    );
    expect((await verify(second, under(firedAt({ ...OLD, nth: 2 }, by('test'))))).verdict).not.toContain(
      '--fault',
    );
  });

  it('must pause the same service', async () => {
    const pause = (target: string) =>
      under({ ...OLD, action: 'pause', target, fired: true, message: PUT, hit: [target] });
    expect((await verify(pause('board'), pause('board'))).outcome).toBe('gone');
    expect((await verify(pause('board'), pause('ada'))).verdict).toContain(
      'hit ada (at ada -> board), before board (at ada -> board)',
    );
  });

  it.each([
    [{}, 'ada -> board #3: PUT /tasks/lint/owner', 'gone'],
    [{}, 'test -> board #3: PUT /tasks/lint/owner', 'not exercised'],
    [{ reply: true }, 'board -> ada #3: HTTP/1.1 200 OK', 'gone'],
    [{ reply: true }, 'board -> test #3: HTTP/1.1 200 OK', 'not exercised'],
  ])('is compared with a released recording: %j at %s is %s', async (more, at, outcome) => {
    const released = under({ ...OLD, ...more, fired: true, at });
    expect((await verify(released, sending([PUT], { ...OLD, ...more }))).outcome).toBe(outcome);
  });

  const lasting = (seconds: number) => ({ fired_at: timeAt(1), ended_at: timeAt(1 + seconds) });
  it.each([
    [{ until: 'done' }, { until: { on: 'done', nth: 1 }, ...lasting(0.1) }, 'gone'],
    [{ until: 'done' }, { ms: 2000 }, 'gone'],
    [{ until: 'done' }, { ms: 1999 }, 'not exercised'],
    [{ until: 'done' }, { until: 'done', ms: 100 }, 'not exercised'],
    [{ until: 'done' }, { until: 'begun', ...lasting(0.1) }, 'not exercised'],
    [{ until: { on: 'done', nth: 2 } }, { until: 'done', ...lasting(0.1) }, 'not exercised'],
    [{ ms: 500 }, { ms: 500, until: 'begun', ...lasting(0.1) }, 'not exercised'],
    [{ ms: 500 }, { until: 'never', ...lasting(2) }, 'gone'],
    [{ ms: 500 }, lasting(0.1), 'not exercised'],
    [lasting(1), lasting(0.5), 'gone'],
    [lasting(1), { ms: 500 }, 'not exercised'],
    [lasting(1), { ms: 1500 }, 'gone'],
  ])('held with %j and then with %j is %s', async (old, now, outcome) => {
    const held = (more: object) => under(firedAt({ action: 'hold', on: OLD.on, ...more }, PUT));
    expect((await verify(held(old), held(now))).outcome).toBe(outcome);
  });
});

describe('a changed `on`', () => {
  const before = sending([HEALTH, READ, PUT, STATUS], OLD);
  const fixed = [HEALTH, READ, CLAIM, STATUS];

  it.each([
    ['a text', before],
    ['a regular expression', sending([READ, PUT, STATUS], hold('/^PUT .*owner/'))],
  ])('is suggested for %s that no longer matches, and then counts', async (_, old) => {
    const { verdict } = await verify(old, sending(fixed, OLD));
    expect(verdict).toMatch(/^Not exercised: .* its message has changed/);
    expect(suggestionIn(verdict)).toEqual(hold('POST /tasks/lint/claim'));
    expect((await verify(old, sending(fixed, suggestionIn(verdict)))).outcome).toBe('gone');
  });

  it('counts after a released recording', async () => {
    const released = under({
      ...hold('GET /seat/set'),
      fired: true,
      at: 'ada -> board #1: GET /seat/set HTTP/1.1',
    });
    const sent = ['GET /reset', 'GET /owner', 'GET /seat/claim'].map((text) => message(text));
    expect((await verify(released, sending(sent, hold('GET /seat/claim')))).outcome).toBe('gone');
    expect((await verify(released, sending(sent, hold('GET /reset')))).outcome).toBe('not exercised');
  });

  it.each([
    ['an unrelated message', fixed, 'GET /health', 'has not taken'],
    ['a read of the same key', fixed, 'GET /tasks', 'has not taken'],
    ['a write that was there before', fixed, 'PUT /tasks/lint/status', 'has not taken'],
    ['a write of another key', [message('POST /tasks/docs/claim'), CLAIM], 'POST /tasks', 'has not taken'],
    [
      'a read, where the write went elsewhere',
      [READ, message('PUT /locks/a')],
      'GET /tasks',
      'has not taken',
    ],
    ['a new message beside the old one', [CLAIM, PUT], 'POST /tasks', 'is still sent'],
    ['the message of another sender', [by('test', CLAIM), CLAIM], 'POST /tasks', 'did not fire again'],
  ])('does not count at %s', async (_, sent, on, reason) => {
    const { verdict, outcome } = await verify(before, sending(sent, hold(on)));
    expect([outcome, verdict]).toEqual(['not exercised', expect.stringContaining(reason)]);
  });

  it('counts if the fix has changed only the path', async () => {
    const sent = [READ, message('PUT /claims/lint ada')];
    const fault = suggestionIn((await verify(before, sending(sent, OLD))).verdict);
    expect(fault.on).toBe('PUT /claims/lint');
    expect((await verify(before, sending(sent, fault))).outcome).toBe('gone');
  });

  it('counts although another sender still sends the old message', async () => {
    const sent = [by('test'), by('test', CLAIM), CLAIM];
    const fault = suggestionIn((await verify(before, sending(sent, OLD))).verdict);
    expect(fault).toEqual(hold('POST /tasks/lint/claim', { from: 'ada', to: 'board' }));
    expect((await verify(before, sending(sent, fault))).outcome).toBe('gone');
  });

  it('is cut to what all runs share', async () => {
    const old = (run: number) => sending([message(`SET job:a${run}1 active`)], hold('SET job:'));
    const after = (fault: { on: string }) => (run: number) =>
      sending([message(`GET job:b${run}2`), message(`INCR job:b${run}2`)], fault);
    const fault = suggestionIn((await verify(old, after(hold('SET job:')))).verdict);
    expect(fault.on).toBe('INCR job:');
    expect((await verify(old, after(fault))).outcome).toBe('gone');
  });

  it('is told from an earlier message with the same head', async () => {
    const seed = message('SET stock 100');
    const [old, sent] = [
      sending([seed, message('SET stock 9')], hold('SET stock 9')),
      [seed, message('SET stock 8 XX')],
    ];
    const { verdict, outcome } = await verify(old, sending(sent, hold('SET stock')));
    expect([outcome, suggestionIn(verdict).on]).toEqual(['not exercised', 'SET stock 8 XX']);
    expect((await verify(old, sending(sent, suggestionIn(verdict)))).outcome).toBe('gone');
  });

  it.each([{ more_messages: true }, { messages: undefined }, { messages: [CLAIM, 7] }])(
    'is not proved with %j',
    async (more) => {
      expect((await verify(before, sending(fixed, hold('POST /tasks'), more))).verdict).toMatch(
        /^Not exercised: .*does not list (?:all )?its messages/,
      );
      expect((await verify(before, sending(fixed, OLD, more))).verdict).toMatch(
        /is unknown: the recording does not list/,
      );
    },
  );
});

describe('a fault with a source line', () => {
  const at = (line: number, file = 'agent.mjs') => ({ ...PUT, site: `${file}:${line}` });
  const hitting = (hit: MessageRecord, ...others: MessageRecord[]): Setup => ({
    manifest: { messages: [hit, ...others], faults: [firedAt({ ...OLD, line: 'agent.mjs:9' }, hit)] },
  });

  it.each([
    ['has moved', hitting(at(12), at(4)), 'gone'],
    ['has moved to another file', hitting(at(2, 'claim.mjs'), at(3)), 'gone'],
    ['is gone, and an earlier one was hit', hitting(at(3)), 'not exercised'],
    ['is still there, and the earlier one was hit', hitting(at(8), at(15)), 'not exercised'],
  ])('whose operation %s', async (_, after, outcome) => {
    expect((await verify(hitting(at(9), at(3)), after)).outcome).toBe(outcome);
  });

  it('must not hit a new write ahead of the read, which has taken its line', async () => {
    const fault = firedAt({ ...OLD, line: 'agent.mjs:9' }, at(9));
    const afterRead = { ...fault, lead_up: { before: [], read: READ, since: [] } };
    const before = { manifest: { messages: [READ, at(9)], faults: [afterRead] } };
    const { verdict } = await verify(before, {
      manifest: { messages: [at(9), READ, at(11)], faults: [fault] },
    });
    expect(verdict).toMatch(/^Not exercised: .* before its sender had read the data/);
    expect(suggestionIn(verdict)).toEqual({ ...OLD, at: 'agent.mjs:11' });
    const atomic = { manifest: { messages: [at(9), READ], faults: [fault] } };
    expect((await verify(before, atomic)).outcome).toBe('gone');
  });
});

describe('the other side of the race', () => {
  const race = (rival: MessageRecord, messages: MessageRecord[], fault = {}, more = {}): Setup => ({
    manifest: { messages, faults: [{ ...firedAt(OLD, PUT), rivals: [rival], ...fault }], ...more },
  });
  const later = (messages: MessageRecord[], fault = {}, more = {}) =>
    race(PUT, [PUT, ...messages], { rivals: undefined, ...fault }, more);
  const [LOCK, CONFIG] = [message('POST /locks/lint'), message('GET /config')];
  const UNLOCK = message('DELETE /locks/lint');
  const locked = (...since: MessageRecord[]) =>
    later([LOCK, by('ben', LOCK)], { lead_up: { before: [LOCK], read: READ, since } });
  const crashed = (name: string) => ({ failed_programs: [{ name, ending: 'exit 1' }] });

  it.each([
    ['reads the same key', later([by('ben', READ)]), 'gone'],
    ['only tries a lock that the fix added', later([LOCK, by('ben', LOCK)]), 'gone'],
    ['waits for a reply', later([], { waiting: [by('ben', message('BEGIN IMMEDIATE'))] }), 'gone'],
    ['runs while an unrelated program fails', later([by('ben', READ)], {}, crashed('git')), 'gone'],
    ['has its write refused', later([{ ...by('ben'), failed: true }]), 'gone'],
    ['has its read answered with an error', later([{ ...by('ben', READ), failed: true }]), 'not seen again'],
    ['waits for a lock that covers the read and the write', locked(), 'gone'],
    ['waits for a lock that is renewed after the read', locked(LOCK), 'gone'],
    ['waits for a lock that is given up after the read', locked(UNLOCK, LOCK), 'not seen again'],
    ['sends nothing', later([READ]), 'not exercised'],
    ['stops before the shared data', later([CONFIG, by('ben', CONFIG), LOCK]), 'not exercised'],
    ['is replaced by the test', later([by('test', READ)]), 'not exercised'],
    ['fails after it has read', later([by('ben', READ)], {}, crashed('ben')), 'not exercised'],
    ['may be among the unlisted messages', later([], {}, { more_messages: true }), 'not seen again'],
  ])('in another process %s', async (_, after, outcome) => {
    const before = race(by('ben', READ), [CONFIG, READ, PUT, by('ben', CONFIG), by('ben', READ)]);
    expect((await verify(before, after)).outcome).toBe(outcome);
  });

  it('may fail as it did before', async () => {
    const before = race(by('ben', READ), [PUT, by('ben', READ)], {}, crashed('ben'));
    expect((await verify(before, later([by('ben', READ)], {}, crashed('ben')))).outcome).toBe('gone');
  });

  it.each([
    ['reads as often as before', later([{ ...READ, count: 2 }]), 'gone'],
    ['only tries a lock that the fix added', later([READ, { ...LOCK, count: 2 }]), 'gone'],
    [
      'has its request answered later',
      later([READ], { waiting: [message('GET /a', 'test', 'ada')] }),
      'gone',
    ],
    ['is not seen', later([READ, LOCK]), 'not seen again'],
  ])('in the same process %s', async (_, after, outcome) => {
    expect((await verify(race(READ, [{ ...READ, count: 2 }, PUT]), after)).outcome).toBe(outcome);
  });

  const ended = {
    until: 'GET /tasks',
    until_message: by('ben', READ),
    fired_at: timeAt(1),
    ended_at: timeAt(1.1),
  };
  const early = later([by('ben', READ)], ended);
  const whole = later([by('ben', READ)], { ...ended, whole: true, ended_at: timeAt(1.25) });

  it('proves nothing by ending a hold early', async () => {
    expect((await verify(early, early)).verdict).toMatch(/^Not seen again: .*tries the whole hold/);
    expect((await verify(early, whole)).outcome).toBe('gone');
  });

  it('is not blamed for a time-out that only the whole hold causes', async () => {
    const after = repeated('after', 'FFFF', { ...whole, failure: 'ERROR no answer in time' });
    expect((await compare([repeated('before', 'FFFF', early), after])).verdict).toMatch(
      /^Not exercised: it passed where "until" ended the hold, but the whole 250 ms/,
    );
  });
});
