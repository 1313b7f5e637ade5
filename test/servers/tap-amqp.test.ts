// What a tap makes of amqplib and the tools of rabbitmq-c, talking to RabbitMQ.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { connect } from 'amqplib';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { relayTo } from '../experiments/protocols/conversation.ts';
import { HOST, plantedValues, startRabbitMq } from './support/brokers.ts';
import { debianEnv, fromDebian } from './support/install.ts';
import { freePort, type RunningServer, serverFolder } from './support/process.ts';

const planted = await plantedValues(5);
const [password = '', body = '', header = '', renewed = '', wrong = ''] = planted;
const folder = serverFolder('rabbitmq');
const urlOf = (port: number, secret = password): string => `amqp://ann:${secret}@${HOST}:${port}`;
let servers: RunningServer[] = [];
let serverPort = 0;

beforeAll(async () => {
  serverPort = await freePort();
  servers = await startRabbitMq(folder, serverPort, password);
});

afterAll(async () => {
  for (const server of servers) await server.kill();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

function expectHealthy(lines: string[]): void {
  expect(lines.filter((line) => /\((?:failed|rejected)\)| bytes?\b/.test(line))).toEqual([]);
  expect(lines.filter((line) => /\{[\w.-]+\}$/.test(line))).toHaveLength(
    lines.filter((line) => / @\S+$/.test(line)).length,
  );
  for (const value of planted) expect(lines.join('\n')).not.toContain(value);
}

it('words a session of amqplib with confirms and a consumer', async () => {
  const { port, lines } = await relayTo(serverPort);
  const connection = await connect(urlOf(port));
  const channel = await connection.createConfirmChannel();
  await channel.assertExchange('shop', 'topic');
  await channel.assertQueue('orders', { maxLength: 9 });
  await channel.bindQueue('orders', 'shop', 'order.*');
  const options = {
    contentEncoding: 'gzip',
    correlationId: 'c7',
    headers: { tries: 2, more: { a: [1.5, true] } },
  };
  channel.publish('shop', 'order.paid', gzipSync('{"id":7}'), options);
  await channel.waitForConfirms();
  const done = Promise.withResolvers<void>();
  const { consumerTag } = await channel.consume('orders', (message) => {
    if (message && !message.fields.redelivered) return channel.nack(message);
    if (message) channel.ack(message);
    done.resolve();
  });
  await done.promise;
  await channel.cancel(consumerTag);
  await channel.get('orders');
  await channel.close();
  await connection.close();
  expectHealthy(lines());
  expect(lines()).toMatchInlineSnapshot(`
    [
      "> AMQP 0-9-1 {AMQP}",
      "< connection.start @AMQP",
      "> connection.start-ok [REDACTED] {connection.start-ok}",
      "< connection.tune heartbeat=60 @connection.start-ok",
      "> connection.tune-ok heartbeat=60",
      "> connection.open vhost=/ {connection.open}",
      "< connection.open-ok @connection.open",
      "> channel.open {channel.open}",
      "< channel.open-ok @channel.open",
      "> confirm.select {confirm.select}",
      "< confirm.select-ok @confirm.select",
      "> exchange.declare shop type=topic durable {exchange.declare}",
      "< exchange.declare-ok @exchange.declare",
      "> queue.declare orders durable x-max-length=9 {queue.declare}",
      "< queue.declare-ok orders messages=0 consumers=0 @queue.declare",
      "> queue.bind orders shop order.* {queue.bind}",
      "< queue.bind-ok @queue.bind",
      "> basic.publish shop order.paid {"id":7} tries=2 more={a=[1.5 true]} correlation-id=c7 {basic.publish}",
      "< basic.ack tag=1 @basic.publish",
      "> basic.consume orders {basic.consume}",
      "< basic.consume-ok @basic.consume",
      "< basic.deliver orders {"id":7} more={a=[1.5 true]} tries=2 correlation-id=c7 tag=1 via shop order.paid",
      "> basic.nack orders tag=1 requeue",
      "< basic.deliver orders redelivered {"id":7} more={a=[1.5 true]} tries=2 correlation-id=c7 tag=2 via shop order.paid",
      "> basic.ack orders tag=2",
      "> basic.cancel orders {basic.cancel}",
      "< basic.cancel-ok orders @basic.cancel",
      "> basic.get orders {basic.get}",
      "< basic.get-empty @basic.get",
      "> channel.close 200 Goodbye {channel.close}",
      "< channel.close-ok @channel.close",
      "> connection.close 200 Cheers, thanks {connection.close}",
      "< connection.close-ok @connection.close",
    ]
  `);
});

it('pairs each of many publishes with its confirm, also long ones on several channels', async () => {
  const { port, lines } = await relayTo(serverPort);
  const connection = await connect(`${urlOf(port)}?frameMax=8192`);
  const channels = [await connection.createConfirmChannel(), await connection.createConfirmChannel()];
  await channels[0]?.assertQueue('bulk');
  for (let i = 0; i < 50; i++)
    for (const channel of channels)
      channel.sendToQueue('bulk', Buffer.alloc(i === 3 && channel === channels[0] ? 70_000 : 9, 'x'), {
        persistent: true,
      });
  await Promise.all(channels.map((channel) => channel.waitForConfirms()));
  await connection.close();
  const all = lines();
  expectHealthy(all);
  expect(all.filter((line) => /^< basic\.ack .*@basic\.publish$/.test(line))).toHaveLength(100);
});

it('masks what is sent under the name of a secret', async () => {
  const { port, lines } = await relayTo(serverPort);
  const connection = await connect(urlOf(port));
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue('user.api_key');
  await channel.assertQueue('mail');
  channel.sendToQueue('user.api_key', Buffer.from(body), { headers: { copy: body }, replyTo: 'answers' });
  channel.sendToQueue('answers', Buffer.from(body));
  channel.sendToQueue('mail', Buffer.from('hello'), { headers: { password: header, in: { token: header } } });
  await channel.waitForConfirms();
  await channel.get('user.api_key');
  await channel.get('mail');
  await connection.updateSecret(Buffer.from(renewed), 'expiry');
  await connection.close();
  expectHealthy(lines());
  expect(lines().filter((line) => /publish |get-ok|secret /.test(line))).toMatchInlineSnapshot(`
    [
      "> basic.publish user.api_key [REDACTED] {basic.publish}",
      "> basic.publish answers [REDACTED] {basic.publish}",
      "> basic.publish mail hello password=[REDACTED] in={token=[REDACTED]} {basic.publish}",
      "< basic.get-ok [REDACTED] tag=1 messages=0 @basic.get",
      "< basic.get-ok hello in={token=[REDACTED]} password=[REDACTED] tag=2 messages=0 @basic.get",
      "> connection.update-secret [REDACTED] {connection.update-secret}",
    ]
  `);
});

it('has errors fail the requests that they end', async () => {
  const { port, lines } = await relayTo(serverPort);
  await expect(connect(urlOf(port, wrong))).rejects.toThrow('403');
  const connection = await connect(urlOf(port));
  const [first, second] = [await connection.createChannel(), await connection.createChannel()];
  await expect(first.on('error', () => undefined).checkQueue('absent')).rejects.toThrow('404');
  second.publish('', 'nowhere', Buffer.from('lost'), { mandatory: true });
  await once(second, 'return');
  second.ack({ fields: { deliveryTag: 5 } } as Parameters<typeof second.ack>[0]);
  await once(second, 'error');
  const third = await connection.createConfirmChannel();
  await third.assertQueue('full', { maxLength: 0, arguments: { 'x-overflow': 'reject-publish' } });
  third.sendToQueue('full', Buffer.from('a'));
  await expect(third.waitForConfirms()).rejects.toThrow('nacked');
  third.publish('absent', 'key', Buffer.from('b'));
  await once(third, 'error');
  await connection.close();
  expect(lines().filter((line) => /\((?:failed|rejected)\)/.test(line))).toMatchInlineSnapshot(`
    [
      "< connection.close 403 ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN. For details see the broker logfile. (failed) @connection.start-ok",
      "< channel.close 404 NOT_FOUND - no queue 'absent' in vhost '/' (failed) @queue.declare",
      "< basic.return nowhere 312 NO_ROUTE lost (rejected)",
      "< channel.close 406 PRECONDITION_FAILED - unknown delivery tag 5 (failed)",
      "< basic.nack tag=1 multiple requeue (failed) @basic.publish",
      "< channel.close 404 NOT_FOUND - no exchange 'absent' in vhost '/' (failed) @basic.publish",
    ]
  `);
  expect(lines().join('\n')).not.toContain(wrong);
});

it('has heartbeats answer nothing', async () => {
  const { port, lines } = await relayTo(serverPort);
  const connection = await connect(`${urlOf(port)}?heartbeat=1`);
  await vi.waitFor(() => expect(lines()).toContain('< heartbeat'), { timeout: 20_000, interval: 200 });
  await connection.close();
  expectHealthy(lines());
});

it('words the tools of rabbitmq-c', async () => {
  const root = fromDebian(['amqp-tools']);
  const { port, lines } = await relayTo(serverPort);
  const run = (tool: string, ...args: string[]): Promise<unknown> =>
    promisify(execFile)(join(root, 'usr/bin', tool), ['--url', urlOf(port), ...args], {
      env: debianEnv(root),
    });
  await run('amqp-declare-queue', '-d', '-q', 'jobs');
  await run('amqp-publish', '-r', 'jobs', '-b', 'job 7');
  await run('amqp-consume', '-q', 'jobs', '-c', '1', '/bin/cat');
  expectHealthy(lines());
  expect(lines().filter((line) => /^. (?:basic|queue)/.test(line))).toMatchInlineSnapshot(`
    [
      "> queue.declare jobs durable {queue.declare}",
      "< queue.declare-ok jobs messages=0 consumers=0 @queue.declare",
      "> basic.publish jobs job 7",
      "> basic.qos prefetch=1 {basic.qos}",
      "< basic.qos-ok @basic.qos",
      "> basic.consume jobs {basic.consume}",
      "< basic.consume-ok @basic.consume",
      "< basic.deliver jobs job 7 tag=1",
      "> basic.ack jobs tag=1",
    ]
  `);
});
