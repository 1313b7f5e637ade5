import { describe, expect, it } from 'vitest';
import type { LogEvent } from '#formats/logs/event';
import { createFieldReader } from '#formats/logs/requests/structured-logs';
import { eventsOfText } from '#formats/logs/text-events';

const AT = '2024-04-23T10:00:00Z';
const MS = Date.parse(AT);
const read = (...lines: string[]): LogEvent[] => eventsOfText(`${lines.join('\n')}\n`).events;
const json = (value: unknown): string => JSON.stringify(value);

describe('columns with unknown names', () => {
  it.each([
    ['Wann;Stufe;Team;Was', `23.04.2024 10:00:00;ERROR;Core Ops;could not reach db`],
    ['signed_up,logged,sev2,note', `2021-01-01T00:00:00Z,${AT},error,could not reach db`],
    ['seen_epoch,kind,detail', `${MS},error,could not reach db`],
    ['expires,logged,sev2,note', `2030-01-01 00:00:00,${AT},Error,"could not reach db"`],
  ])('are found by their values in %s', (header, row) => {
    expect(read(header, row)).toMatchObject([{ timeMs: MS, level: 'error', message: 'could not reach db' }]);
  });

  it('lose the type suffix of Log Analytics', () => {
    const events = read('TimeGenerated,ContainerName_s,Log_s', `${AT},orders,stored`);
    expect(events).toMatchObject([{ timeMs: MS, node: 'orders', message: 'stored' }]);
  });

  it('may hold a whole request line', () => {
    const [event] = read('when,took,rc,what', `${AT},40ms,503,GET /cart`);
    expect(event && createFieldReader(event.fields ?? {})?.(event)).toMatchObject({
      status: 503,
      durationMs: 40,
    });
  });

  it('give the levels of Windows events', () => {
    const events = read('TimeCreated,Level,ProviderName,Message', `${AT},4,App,a b`, `${AT},2.0,App,c d`);
    expect(events.map(({ level }) => level)).toEqual(['info', 'error']);
  });

  it('may describe requests', () => {
    const [event] = read('seen,verb,resource_url,outcome,bytes', `${AT},GET,/cart,502,200`);
    expect(event).toMatchObject({ timeMs: MS, message: 'GET /cart' });
    expect(event && createFieldReader(event.fields ?? {})?.(event)).toMatchObject({ status: 502 });
  });

  it.each([
    ['measurements', 'seen,zone,load', `${AT},eu-1,0.5`],
    ['ids as large as times', 'order,zone,note', `${MS},eu-1,sent by mail`],
    ['a secret', 'seen,zone,password', `${AT},eu-1,correct horse battery`],
  ])('give no record for %s', (_, header, row) => {
    expect(read(header, row).map(({ format }) => format)).not.toContain('export');
  });

  it.each([
    ['severityLevel', 1, 'info'],
    ['severity_number', 17, 'error'],
    ['levelno', 30, 'warn'],
    ['priority', 1, 'fatal'],
  ])('use the scale of %s', (name, value, level) => {
    expect(read(`time,message,${name}`, `${AT},stored,${value}`)).toMatchObject([{ level }]);
  });
});

describe('members with unknown names', () => {
  const entry = { occurred: AT, grade: 'WARN', who: 'Core Ops', what: 'disk is nearly full' };
  const record = { timeMs: MS, level: 'warn', message: entry.what };

  it('are found in a line and in a list', () => {
    expect(read(json(entry))).toMatchObject([record]);
    expect(read(json({ page: { rows: [entry, entry] } }))).toMatchObject([record, record]);
  });

  it.each(['order\u00a0stored', '**order** (stored)', '订单已经保存'])('may have the message %s', (what) => {
    expect(read(json({ ...entry, what }))).toMatchObject([{ message: what.replace('\u00a0', ' ') }]);
  });

  it('may describe requests, with a duration under `time`', () => {
    const request = { method: 'GET', url: 'https://shop.example/a' };
    const entries = [{ startedDateTime: AT, time: 41, request, response: { status: 502 } }];
    expect(read(json({ log: { entries } }))).toMatchObject([{ timeMs: MS, message: `GET ${request.url}` }]);
  });

  it('give no time or level that the message is about', () => {
    const events = read(json({ msg: 'token issued', expires: AT, threshold: 'error' }));
    expect(events).toMatchObject([{ timeMs: undefined, level: undefined }]);
  });

  it('yield to the time of an envelope', () => {
    const log = json({ msg: 'user loaded', joined: '2020-01-01T00:00:00Z' });
    expect(read(json({ log, stream: 'stdout', time: AT }))).toMatchObject([{ timeMs: MS }]);
  });

  it('give no status without an HTTP method', () => {
    expect(createFieldReader({ file: '/tmp/a', code: 500 })).toBeUndefined();
  });
});

describe('the name of a node', () => {
  it.each([
    [{ service: '40ms' }, undefined],
    [{ service: 40 }, undefined],
    [{ node: '1.5s' }, undefined],
    [{ node_id: 3 }, '3'],
    [{ service: 'orders', instance_id: `${'0'.repeat(148)}7e2f46d5ac52` }, 'orders@7e2f46d5ac52'],
    [{ service: 'orders', instance: 'orders-1' }, 'orders-1'],
  ])('in %j is %s', (names, node) => {
    expect(read(json({ time: AT, level: 'info', msg: 'stored', ...names }))).toMatchObject([{ node }]);
  });
});

it('does not take an instance id for a machine', () => {
  const resource = { labels: { service_name: 'orders' } };
  const entry = { timestamp: AT, textPayload: 'stored', resource, labels: { instanceId: 'ab'.repeat(80) } };
  expect(read(json(entry))).toMatchObject([{ node: 'orders@abababababab', resource: { host: undefined } }]);
});

it('reads exports that share a line', () => {
  const batch = (logStream: string): string =>
    json({ logStream, logEvents: [{ timestamp: MS, message: 'a }{ b' }] });
  expect(read(batch('api-1') + batch('db-1')).map(({ node }) => node)).toEqual(['api-1', 'db-1']);
});
