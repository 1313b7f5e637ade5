// Conversations with message brokers, byte for byte, and the messages in them.
import { client, server, type Turn } from './conversation.ts';

export const int = (size: number, value: number): string =>
  Buffer.from(
    BigInt.asUintN(8 * size, BigInt(value))
      .toString(16)
      .padStart(2 * size, '0'),
    'hex',
  ).toString('latin1');
export const sized = (size: number, text: string): string => int(size, text.length) + text;
const short = (...texts: string[]): string => texts.map((text) => sized(1, text)).join('');

const frame = (type: number, channel: number, payload: string): string =>
  `${int(1, type)}${int(2, channel)}${sized(4, payload)}\xce`;
export const method = (channel: number, classId: number, id: number, fields = ''): string =>
  frame(1, channel, int(2, classId) + int(2, id) + fields);
const header = (channel: number, size: number): string => frame(2, channel, `\0\x3c\0\0${int(8, size)}\0\0`);
export const content = (channel: number, body: string): string =>
  header(channel, body.length) + (body && frame(3, channel, body));
export const publish = (channel: number, exchange: string, key: string): string =>
  method(channel, 60, 40, `\0\0${short(exchange, key)}\0`);
export const deliver = (tag: number, key: string): string =>
  method(1, 60, 60, `${short('c')}${int(8, tag)}\0${short('', key)}`);
export const consume = (queue: string): string => method(1, 60, 20, `\0\0${short(queue, 'c')}\x08\0\0\0\0`);
export const AMQP = [client('AMQP\0\0\x09\x01'), server(method(0, 10, 10))];
const AMQP_LINES = ['> AMQP 0-9-1 {AMQP}', '< connection.start @AMQP'];

export function packet(first: number, body = ''): string {
  let length = '';
  for (let left = body.length; length === '' || left > 0; left >>= 7)
    length += int(1, (left & 0x7f) | (left > 0x7f ? 0x80 : 0));
  return int(1, first) + length + body;
}
export const connect = (version: number): string =>
  packet(
    0x10,
    `\0\x04MQTT${int(1, version)}\xc2\0\x3c${version === 5 ? '\0' : ''}\0\x01c\0\x03ann\0\x06sesame`,
  );

export const request = (key: number, version: number, id: number, body = ''): string =>
  sized(4, `${int(2, key)}${int(2, version)}${int(4, id)}\0\x03app${body}`);
const response = (id: number, body: string): string => sized(4, int(4, id) + body);
const inTopic = (topic: string, fields: string): string =>
  `${int(4, 1)}${sized(2, topic)}${int(4, 1)}${int(4, 0)}${fields}`;
function batch(key: string, value: string): string {
  const zigzag = (text: string): string => int(1, 2 * text.length) + text;
  const record = zigzag(`\0\0\0${zigzag(key)}${zigzag(value)}\0`);
  return int(8, 0) + sized(4, `\0\0\0\0\x02${'\0'.repeat(40)}${int(4, 1)}${record}`);
}
export const produce = (
  id: number,
  acks: number,
  topic: string,
  key = 'k',
  value = 'paid',
  count = 1,
): string =>
  request(
    0,
    3,
    id,
    `\xff\xff${int(2, acks)}${int(4, 0)}${inTopic(topic, sized(4, batch(key, value).repeat(count)))}`,
  );
const produced = (id: number, error: number, offset: number): string =>
  response(id, inTopic('orders', int(2, error) + int(8, offset) + int(8, -1)) + int(4, 0));

export const BROKER_SAMPLES: Record<string, { turns: Turn[]; lines: string[] }> = {
  'AMQP with channels that take turns, and one confirm for two publishes': {
    turns: [
      ...AMQP,
      client(method(1, 85, 10, '\x01'), publish(1, 'shop', 'a'), publish(2, '', 'b'), header(1, 4)),
      client(frame(3, 1, 'pa'), content(2, ''), frame(8, 0, ''), frame(3, 1, 'id')),
      client(publish(1, '', 'c'), content(1, 'x'), publish(1, '', 'd'), content(1, 'y')),
      server(method(1, 60, 80, `${int(8, 2)}\x01`)),
      client(method(1, 20, 40, '\0\xc8\0\0\0\0\0')),
      server(method(1, 20, 41)),
    ],
    lines: [
      ...[...AMQP_LINES, '> confirm.select nowait', '> basic.publish b', '> heartbeat'],
      ...['shop a paid', 'c x', 'd y'].map((words) => `> basic.publish ${words} {basic.publish}`),
      ...Array(2).fill('< basic.ack tag=2 multiple @basic.publish'),
      ...['> channel.close 200 {channel.close}', '< channel.close-ok @channel.close'],
      '< channel.close-ok without an answer @basic.publish',
    ],
  },
  'AMQP with deliveries, and a connection that the server ends': {
    turns: [
      ...AMQP,
      client(consume('jobs')),
      server(deliver(1, 'jobs'), content(1, 'one'), deliver(2, 'token'), content(1, 'sesame')),
      client(method(1, 60, 90, `${int(8, 2)}\0`), method(1, 60, 80, `${int(8, 0)}\x01`), method(2, 90, 10)),
      server(method(0, 10, 50, `${int(2, 320)}${short('CONNECTION_FORCED')}\0\0\0\0`)),
      client(method(2, 90, 20), method(0, 10, 51)),
    ],
    lines: [
      ...[...AMQP_LINES, '> basic.consume jobs nowait', '< basic.deliver jobs one tag=1'],
      '< basic.deliver jobs [REDACTED] tag=2 via token',
      ...['> basic.reject jobs tag=2', '> basic.ack jobs tag=0 multiple', '> tx.select {tx.select}'],
      ...[
        '< connection.close 320 CONNECTION_FORCED (failed) @tx.select',
        '> tx.commit',
        '> connection.close-ok',
      ],
    ],
  },
  'MQTT 3.1.1 with the same packet id in both directions': {
    turns: [
      client(connect(4), packet(0x82, '\0\x01\0\x01a\x01\0\x01b\0'), packet(0xc0), packet(0xc0)),
      server(packet(0x20, '\x01\0'), packet(0x32, '\0\x01a\0\x01hi'), packet(0x90, '\0\x01\x01\x80')),
      server(packet(0xd0), packet(0xd0), packet(0x3a, '\0\x01a\0\x02again')),
      client(packet(0x40, '\0\x01'), packet(0xe0)),
    ],
    lines: [
      ...['> CONNECT MQTT 3.1.1 [REDACTED] {CONNECT}', '> SUBSCRIBE a b {SUBSCRIBE}'],
      ...['> PINGREQ {PINGREQ}', '> PINGREQ {PINGREQ}', '< CONNACK session present @CONNECT'],
      ...['< PUBLISH a hi qos=1 {PUBLISH}', '< SUBACK qos=1, unspecified error (failed) @SUBSCRIBE'],
      ...['< PINGRESP @PINGREQ', '< PINGRESP @PINGREQ', '< PUBLISH a dup again qos=1 {PUBLISH}'],
      ...['> PUBACK @PUBLISH', '> DISCONNECT without an acknowledgment @PUBLISH'],
    ],
  },
  'MQTT 5 with AUTH, aliases and reasons': {
    turns: [
      client(connect(5)),
      server(packet(0xf0, '\x18\x09\x16\0\x06sesame')),
      client(packet(0xf0, '\x18\x09\x16\0\x06sesame')),
      server(packet(0x20, '\0\0\0')),
      client(packet(0x30, '\0\x03a/b\x03\x23\0\x01one'), packet(0x32, '\0\0\0\x05\x03\x23\0\x01two')),
      server(packet(0x40, '\0\x05\x10'), packet(0x30, '\0\0\x03\x23\0\x01sesame')),
      server(packet(0xe0, '\x8e\x06\x1f\0\x03bye')),
    ],
    lines: [
      ...['> CONNECT MQTT 5 [REDACTED] {CONNECT}', '< AUTH [REDACTED] @CONNECT', '> AUTH [REDACTED] {AUTH}'],
      ...['< CONNACK @AUTH', '> PUBLISH a/b one', '> PUBLISH a/b two qos=1 {PUBLISH}'],
      ...['< PUBACK no matching subscribers @PUBLISH', '< PUBLISH alias=1 [REDACTED]'],
      '< DISCONNECT session taken over bye (failed)',
    ],
  },
  'Kafka with a quiet Produce, errors and an API without a layout': {
    turns: [
      client(produce(1, 0, 'orders'), produce(2, -1, 'orders', 'password', 'sesame')),
      client(produce(3, 1, 'orders'), produce(4, 1, 'orders'), request(33, 0, 5, '\0\x06sesame')),
      server(produced(2, 0, 9), produced(3, 6, -1), produced(4, 19, -1), response(5, 'sesame')),
    ],
    lines: [
      ...['> Produce orders [0] k paid acks=0', '> Produce orders [0] password [REDACTED] {Produce}'],
      ...Array(2).fill('> Produce orders [0] k paid {Produce}'),
      ...['> AlterConfigs {AlterConfigs}', '< orders [0] offset=9 @Produce'],
      ...[
        '< NOT_LEADER_OR_FOLLOWER orders (rejected) @Produce',
        '< NOT_ENOUGH_REPLICAS orders (failed) @Produce',
      ],
      '< 10 bytes @AlterConfigs',
    ],
  },
  'Kafka with both forms of SASL': {
    turns: [
      ...[client(request(17, 0, 1, '\0\x05PLAIN')), server(response(1, '\0\0\0\0\0\0'))],
      ...[client(sized(4, '\0ann\0sesame')), server(sized(4, ''))],
      client(request(36, 0, 2, sized(4, '\0ann\0sesame'))),
      server(response(2, `\0\x3a${sized(2, 'Bad login: sesame')}\0\0\0\0`)),
    ],
    lines: [
      ...['> SaslHandshake PLAIN {SaslHandshake}', '< OK @SaslHandshake', '> SASL [REDACTED]', '< 0 bytes'],
      '> SaslAuthenticate [REDACTED] {SaslAuthenticate}',
      '< SASL_AUTHENTICATION_FAILED Bad login [REDACTED] (failed) @SaslAuthenticate',
    ],
  },
};
