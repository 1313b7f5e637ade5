// What a tap makes of MQTT.js and Mosquitto's own clients, talking to Mosquitto.
import { execFile } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { connectAsync, type IClientOptions, type MqttClient } from 'mqtt';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { relayTo } from '../experiments/protocols/conversation.ts';
import { HOST, listensOn, mosquittoProgram, plantedValues } from './support/brokers.ts';
import { freePort, type RunningServer, serverFolder, startServer } from './support/process.ts';

const planted = await plantedValues(4);
const [password = '', payload = '', property = '', wrong = ''] = planted;
const folder = serverFolder('mosquitto');
const ports = { mqtt: 0, ws: 0 };
let server: RunningServer | undefined;

function run(name: string, ...args: string[]): Promise<unknown> {
  const { program, env } = mosquittoProgram(name);
  return promisify(execFile)(program, args, { env, cwd: folder });
}

beforeAll(async () => {
  [ports.mqtt, ports.ws] = [await freePort(), await freePort()];
  await run('mosquitto_passwd', '-b', '-c', 'passwords', 'ann', password);
  writeFileSync(join(folder, 'acl'), 'user ann\ntopic readwrite shop/#\n');
  const settings = [
    ...['password_file passwords', 'acl_file acl', `listener ${ports.mqtt} ${HOST}`],
    ...[`listener ${ports.ws} ${HOST}`, 'protocol websockets', 'socket_domain ipv4'],
  ];
  writeFileSync(join(folder, 'conf'), `${settings.join('\n')}\n`);
  const options = { args: ['-c', 'conf'], folder, unprivileged: true, ready: listensOn(ports.ws) };
  server = await startServer({ ...mosquittoProgram('mosquitto'), ...options });
});

afterAll(async () => {
  await server?.kill();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

async function open(url: string, options: IClientOptions): Promise<MqttClient> {
  const client = await connectAsync(
    url,
    { username: 'ann', password, reconnectPeriod: 0, ...options },
    false,
  );
  onTestFinished(() => void client.end(true));
  return client;
}

describe.each([
  ['mqtt', 4, '3.1.1'],
  ['mqtt', 5, '5'],
  ['ws', 5, '5'],
] as const)('MQTT.js over %s with protocol level %i', (scheme, protocolVersion, version) => {
  async function tapped(
    options: IClientOptions = {},
  ): Promise<{ client: MqttClient; lines: () => string[] }> {
    const { port, lines } = await relayTo(ports[scheme]);
    const client = await open(`${scheme}://${HOST}:${port}`, { protocolVersion, ...options });
    return { client, lines: () => lines().filter((line) => !line.includes('HTTP/1.1')) };
  }

  it('has each quality of service paired in both directions', async () => {
    const { client, lines } = await tapped();
    await client.subscribeAsync('shop/+/state', { qos: 2 });
    for (const qos of [0, 1, 2] as const) {
      const received = new Promise((resolve) => client.once('message', resolve));
      await Promise.all([received, client.publishAsync('shop/7/state', 'paid', { qos })]);
    }
    await vi.waitFor(() => expect(lines()).toContain('> PUBCOMP @PUBREL'), 20_000);
    await client.unsubscribeAsync('shop/+/state');
    const eachWay = [
      ...['PUBLISH shop/7/state paid', 'PUBLISH shop/7/state paid qos=1 {PUBLISH}', 'PUBACK @PUBLISH'],
      ...['PUBLISH shop/7/state paid qos=2 {PUBLISH}', 'PUBREC @PUBLISH'],
      ...['PUBREL shop/7/state {PUBREL}', 'PUBCOMP @PUBREL'],
    ];
    expect(lines().toSorted()).toEqual(
      [
        ...[`> CONNECT MQTT ${version} [REDACTED] {CONNECT}`, '< CONNACK @CONNECT'],
        ...['> SUBSCRIBE shop/+/state {SUBSCRIBE}', '< SUBACK qos=2 @SUBSCRIBE'],
        ...eachWay.flatMap((line) => [`> ${line}`, `< ${line}`]),
        ...['> UNSUBSCRIBE shop/+/state {UNSUBSCRIBE}', '< UNSUBACK @UNSUBSCRIBE'],
      ].toSorted(),
    );
  });

  it('has secrets masked, also behind an alias and after a long packet', async () => {
    const will = { topic: 'shop/token', payload: Buffer.from(payload) };
    const { client, lines } = await tapped({ will, autoAssignTopicAlias: true, autoUseTopicAlias: true });
    const last = new Promise((resolve) =>
      client.on('message', (_, bytes) => `${bytes}` === 'two' && resolve(0)),
    );
    await client.subscribeAsync('shop/#');
    for (const text of [payload, payload.repeat(7000), payload])
      await client.publishAsync('shop/api_key/7', text, { qos: 1 });
    if (protocolVersion === 5) {
      await client.publishAsync('shop/get/api_key', '', { properties: { responseTopic: 'shop/answers' } });
      await client.publishAsync('shop/answers', payload, { qos: 1 });
    }
    const properties = { userProperties: { password: property } };
    for (const text of ['one', 'two']) await client.publishAsync('shop/news', text, { qos: 1, properties });
    await last;
    const all = lines();
    expect(all.filter((line) => line.includes('PUBLISH shop/api_key/7 [REDACTED]'))).toHaveLength(6);
    expect(all.join('\n')).toContain('> PUBLISH shop/news two');
    for (const value of planted) expect(all.join('\n')).not.toContain(value);
  });

  it('has a wrong password fail', async () => {
    const { port, lines } = await relayTo(ports[scheme]);
    await expect(open(`${scheme}://${HOST}:${port}`, { protocolVersion, password: wrong })).rejects.toThrow();
    expect(lines()).toContain('< CONNACK not authorized (failed) @CONNECT');
    expect(lines().join('\n')).not.toContain(wrong);
  });
});

it("words Mosquitto's clients", async () => {
  const { port, lines } = await relayTo(ports.mqtt);
  const login = ['-h', HOST, '-p', `${port}`, '-u', 'ann', '-P', password];
  await run('mosquitto_pub', ...login, '-V', '31', '-t', 'shop/open', '-m', 'yes', '-q', '1', '-r');
  await run('mosquitto_sub', ...login, '-V', '5', '-t', 'shop/open', '-C', '1');
  await run('mosquitto_pub', ...login, '-V', '5', '-t', 'bank/open', '-n', '-q', '1');
  expect(lines().filter((line) => line !== '> DISCONNECT')).toMatchInlineSnapshot(`
    [
      "> CONNECT MQTT 3.1 [REDACTED] {CONNECT}",
      "< CONNACK @CONNECT",
      "> PUBLISH shop/open yes qos=1 retain {PUBLISH}",
      "< PUBACK @PUBLISH",
      "> CONNECT MQTT 5 [REDACTED] {CONNECT}",
      "< CONNACK @CONNECT",
      "> SUBSCRIBE shop/open {SUBSCRIBE}",
      "< SUBACK qos=0 @SUBSCRIBE",
      "< PUBLISH shop/open yes retain",
      "> CONNECT MQTT 5 [REDACTED] {CONNECT}",
      "< CONNACK @CONNECT",
      "> PUBLISH bank/open (empty) qos=1 {PUBLISH}",
      "< PUBACK not authorized (failed) @PUBLISH",
    ]
  `);
});
