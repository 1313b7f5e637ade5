import { describe, expect, it } from 'vitest';
import { FieldCondition } from '#analysis/query/field-conditions';
import { recordRow } from '#analysis/query/record-row';
import { maskHidden } from '#common/safety/safe-output';
import type { FieldValue } from '#formats/logs/fields/record-values';
import { eventsOfText } from '#formats/logs/text-events';
import { compactText } from '#telemetry/table/record-body';
import { RowRecord } from '#telemetry/table/row-record';

const TEXT = '2026-11-02 10:00:00.000 INFO [main] app.Server - ';
const ACCESS = '10.0.0.7 - - [02/Nov/2026:10:00:00 +0000] "GET /a/b?status=7 HTTP/1.1" 502 17 "-" "curl/8"';

function json(members: object): string {
  return JSON.stringify({ time: '2026-11-02T10:00:00Z', level: 'info', msg: 'done', ...members });
}

function parseRecord(line: string): RowRecord {
  const [event] = eventsOfText(`${line}\n`).events;
  if (event === undefined) throw new Error('no record');
  return new RowRecord(event, 'app.log', 'n1', undefined, maskHidden);
}

const LONG_ID = json({ id: 0 }).replace('"id":0', '"id":9007199254740993');

describe('the fields of a record', () => {
  it.each<[string, string, FieldValue | undefined]>([
    [json({ status: 500 }), 'STATUS', 500],
    [json({ http: { response: { status: 500 } } }), 'http.response.status', 500],
    [json({ 'log.origin': { line: 7 } }), 'log.origin.line', 7],
    [json({ peers: ['a', 'b'] }), 'peers.1', 'b'],
    [json({ err: { code: 5 } }), 'err', '{"code":5}'],
    [json({ msg: 'upstream said status=404', status: 200 }), 'status', 200],
    [json({ msg: 'retry attempt=3' }), 'attempt', '3'],
    [json({}), 'constructor', undefined],
    [LONG_ID, 'id', '9007199254740993'],
    ['ts=2026-11-02T10:00:00Z level=info msg="got code=1" code=2', 'code', '2'],
    ['ts=2026-11-02T10:00:00Z level=info err="no \\"x\\" here"', 'err', 'no "x" here'],
    [`${TEXT}moved from=a, to=b.`, 'from', 'a'],
    [`${TEXT}got Response(status=1,data={id=7})`, 'id', '7'],
    [`${TEXT}members=[a, b] peers=a,b`, 'members', '[a, b]'],
    [`${TEXT}members=[a, b] peers=a,b`, 'peers', 'a,b'],
    [`${TEXT}flush took=12 ms`, 'took', '12ms'],
    [`${TEXT}flush took 1.5 s`, 'took', '1500ms'],
    [`${TEXT}request done {"http":{"status":503}}`, 'http.status', 503],
    [`${TEXT}started`, 'node', 'n1'],
    [JSON.stringify({ log: `${TEXT}lag=4\n`, stream: 'stdout', time: '2026-11-02T10:00:00Z' }), 'lag', '4'],
    [ACCESS, 'status', 502],
    [ACCESS, 'path', '/a/b'],
    [ACCESS, 'client', '10.0.0.7'],
    [ACCESS, 'user_agent', 'curl/8'],
  ])('of %s include %s', (line, name, expected) => {
    expect(parseRecord(line).field(name)).toBe(expected);
  });

  it.each([
    [json({ password: 'hunter two' }), 'password'],
    [json({ db: { api_key: 'hunter2' } }), 'DB.API_KEY'],
    [json({ db: { api_key: 'hunter2' } }), 'db'],
    [json({ credentials: { value: 'hunter2' } }), 'credentials.value'],
    [json({ headers: { authorization: 'Basic hunter2' } }), 'headers.authorization'],
    [json({ url: 'postgres://app:hunter2@db/x' }), 'url'],
    [`${TEXT}login token=hunter2`, 'token'],
    [`${TEXT}sent Cookie: sid=hunter2; theme=dark`, 'sid'],
    ['2026-11-02 10:00:00.000 INFO password: hunter2', 'message'],
  ])('hide the secret of %s when %s is asked for', (line, name) => {
    const record = parseRecord(line);
    const value = record.field(name) ?? '';
    expect(value).toContain('hunter');
    expect(record.quote(name, value)).toContain('[REDACTED]');
    expect(record.quote(name, value)).not.toContain('hunter');
  });

  it.each(['a=', 'a=(', 'a="', "a=' ", ',a', '{"', 'a=1 '])(
    'are read quickly from a long run of %s',
    (unit) => {
      const start = process.cpuUsage();
      expect(parseRecord(TEXT + unit.repeat(15_000)).field('absent')).toBeUndefined();
      // CPU time, in microseconds, does not grow while the process waits for a core.
      expect(process.cpuUsage(start).user).toBeLessThan(2_000_000);
    },
  );
});

describe('a condition', () => {
  it.each<[string, FieldValue, boolean]>([
    ['status>=500', 500, true],
    ['status > 500', '500', false],
    ['status<1000', '999', true],
    ['status<=-1', -1, true],
    ['status==500', '500.0', true],
    ['status!=500', 'none', true],
    ['status>1', 'none', false],
    ['host=PG3', 'pg3', true],
    ['host!=pg3', 'pg3', false],
    ['ok=true', true, true],
    ['msg="a and b=c"', 'a and b=c', true],
    ['version="1.10"', '1.1', false],
    ['id=9007199254740993', '9007199254740992', false],
    ['took>1s', '12ms', false],
    ['took>900ms', '1.5s', true],
    ['took=1.1s', '1100 ms', true],
    ['took>1m', '1m30s', true],
    ['took>1000', '1.5s', true],
    ['took>1s', '5MB', false],
    ['took<1', '1e-05', true],
    ['durationMs>1.5s', 1501, true],
    ['wait_seconds>500ms', 0.6, true],
    ['wait_seconds>1', 0.6, false],
    ['size>1MB', '2MiB', true],
  ])('%s on %j is %s', (condition, value, expected) => {
    expect(new FieldCondition(condition).test(value)).toBe(expected);
  });

  it.each([
    ['status', 'no operator'],
    ['status=>5', '"=>" is not an operator'],
    ['host=~pg', '"=~" is not an operator'],
    ['>5', 'has no field name'],
    ['status>=', 'no value'],
    ['status>high', 'needs a number'],
    ['a=1 AND b=2', 'each condition separately'],
    ['a=1,b>2', 'each condition separately'],
  ])('%s is refused', (condition, reason) => {
    expect(() => new FieldCondition(condition)).toThrow(reason);
  });
});

describe('the compact text of a record', () => {
  it.each([
    [`${TEXT}lost leader peer=b`, 'lost leader peer=b'],
    [`${TEXT}trace_id=4bf92f3577b34da6a3ce929d0e0e4736 slow`, 'slow'],
    [
      json({ pid: 7, traceId: 'ab', http: { status: 500 }, err: 'no route' }),
      'done http.status=500 err="no route"',
    ],
    [json({ msg: undefined, queue: 3 }), 'queue=3'],
    [json({ password: 'hunter two' }), 'done password="[REDACTED]"'],
    [LONG_ID, 'done id=9007199254740993'],
    ['ts=2026-11-02T10:00:00Z level=warn msg="slow disk" took=2s', 'slow disk took=2s'],
    [ACCESS, '10.0.0.7 … "GET /a/b?status=7 HTTP/1.1" 502 17 "-" "curl/8"'],
  ])('of %s has no header', (line, expected) => {
    expect(compactText(parseRecord(line).event)).toBe(expected);
  });

  it('hides a secret whose key was read as part of the header', () => {
    expect(compactText(parseRecord('2026-11-02 10:00:00.000 INFO password: hunter2').event)).not.toContain(
      'hunter',
    );
  });
});

function toRow(line: string) {
  const [event] = eventsOfText(`${line}\n`).events;
  if (event === undefined) throw new Error('no record');
  return recordRow('app.log', event, 'n1');
}

const LONG = 'x'.repeat(400);

describe('recordRow', () => {
  it('quotes a short line verbatim', () => {
    const line = '{"time":"2026-11-02T10:00:00Z","level":"warn","msg":"slow","took_ms":912}';
    expect(toRow(line)).toMatchObject({
      line: 1,
      level: 'warn',
      time: '2026-11-02T10:00:00.000Z',
      text: line,
    });
  });

  it.each([
    [
      'JSON',
      `{"time":"2026-11-02T10:00:00Z","level":"warn","msg":"slow","took_ms":912,"data":"${LONG}"}`,
      '"msg":"slow","took_ms":912,',
    ],
    ['plain text', `2026-11-02 10:00:00.000 WARN [main] slow request ${LONG}`, 'slow request xxx'],
  ])('quotes a long line verbatim from its message on: %s', (_name, line, beginning) => {
    const { text = '' } = toRow(line);
    expect(text.startsWith(beginning)).toBe(true);
    expect(text).toHaveLength(300);
    expect(text.endsWith('…')).toBe(true);
    expect(line).toContain(text.slice(0, -1));
  });
});

describe('a number with an exponent', () => {
  it.each([
    ['2e3', true],
    ['1.5e10', true],
    ['2e+3', true],
    ['1e3', false],
    ['4217e803', false],
  ])('compares %s by its value, unless it may be a hash', (value, isAbove) => {
    expect(new FieldCondition('n>1500').test(value)).toBe(isAbove);
  });
});
