import { describe, expect, it } from 'vitest';
import { quoteEvidence, quoteLine } from '#common/safety/quote-line';

describe('quoteLine', () => {
  it('truncates at 300 characters and adds an ellipsis', () => {
    const quoted = quoteLine('x'.repeat(301));
    expect(quoted).toHaveLength(300);
    expect(quoted.endsWith('…')).toBe(true);
  });

  it('does not truncate a line of 300 characters', () => {
    expect(quoteLine('y'.repeat(300))).toBe('y'.repeat(300));
  });

  it('masks a secret that spans the truncation point', () => {
    const quoted = quoteLine(`${'z'.repeat(280)} password=abcdefghijklmnopqrst1`);
    expect(quoted).not.toContain('abc');
  });

  it('splits no character', () => {
    expect(quoteLine(`${'a'.repeat(298)}😀😀`)).toBe(`${'a'.repeat(298)}…`);
  });

  it('folds several lines into one', () => {
    expect(quoteLine('first\nsecond')).toBe('first↵second');
  });
});

describe('quoteEvidence', () => {
  it('quotes a verbatim part of a colored line', () => {
    const line = '\u001b[90m10:00:01\u001b[0m \u001b[31mERR\u001b[0m raft: lost leader peer=node-2';
    const quoted = quoteEvidence(line);
    expect(quoted).toBe('raft: lost leader peer=node-2');
    expect(line).toContain(quoted);
  });

  it('quotes a plain line in full', () => {
    expect(quoteEvidence('10:00:01 raft: lost leader')).toBe('10:00:01 raft: lost leader');
  });

  it('quotes a long JSON record from its message on, a short one in full', () => {
    const head = '{"level":"warn","ts":"2026-11-02T10:00:01.000Z","caller":"rafthttp/stream.go:436",';
    const long = `${head}"msg":"lost connection","error":"${'e'.repeat(300)}"}`;
    const quoted = quoteEvidence(long);
    expect(quoted.startsWith('"msg":"lost connection"')).toBe(true);
    expect(long).toContain(quoted.slice(0, -1));
    expect(quoteEvidence(`${head}"msg":"lost"}`)).toBe(`${head}"msg":"lost"}`);
  });

  it('uses the room before a message that ends its record', () => {
    const line = `{"level":50,"padding":"${'x'.repeat(300)}","err":"ECONNREFUSED","host":"db-1","msg":"cannot connect"}`;
    const quoted = quoteEvidence(line);
    expect(quoted).toBe('"err":"ECONNREFUSED","host":"db-1","msg":"cannot connect"}');
    expect(line).toContain(quoted);
  });

  it('still masks secrets', () => {
    expect(quoteEvidence('\u001b[1mlogin\u001b[0m failed with password=hunter2')).toBe(
      'failed with password=[REDACTED]',
    );
  });
});

it('quotes the message of a colored line, though its time is longer', () => {
  expect(quoteEvidence('\u001b[2m2026-12-25T00:09:20.134811Z\u001b[0m Cleaning up')).toBe('Cleaning up');
});

it('quotes the message of a colored line, though the name in its header is longer', () => {
  expect(quoteEvidence('08:57:13 [ConfigProxy] \u001b[33mwarn\u001b[39m: Terminated')).toBe(': Terminated');
});

it('starts a JSON quote at a field, not inside a message', () => {
  const line = `"message":"missing setting BANK_KEY","stack":"${'at main '.repeat(8)}","msg":"uncaught exception"}`;
  expect(quoteEvidence(line, line.length - 12, 'uncaught exception')).toMatch(/^"stack":.*exception"}$/);
});

describe('a secret between color codes', () => {
  it.each([quoteLine, quoteEvidence])('is masked by %o', (quote) => {
    const quoted = quote('ERROR \u001b[36mpassword=\u001b[0mcorrectHorseBattery9');
    expect(quoted).toBe('ERROR password=[REDACTED]');
  });

  it.each(['\\u001b', '\\\\u001B', '\\x1b', '\\033', '#033'])(
    'is masked when the codes are spelled %s',
    (esc) => {
      expect(quoteEvidence(`{"log":"${esc}[36mpassword${esc}[0m=hunter2"}`)).toBe(
        '{"log":"password=[REDACTED]"}',
      );
      const harmless = `{"log":"${esc}[36muser${esc}[0m=alice"}`;
      expect(quoteEvidence(harmless)).toBe(harmless);
    },
  );

  it('does not keep another segment from being quoted verbatim', () => {
    expect(quoteEvidence('could not write the journal \u001b[36mtoken=\u001b[0mabc123')).toBe(
      'could not write the journal',
    );
  });
});
