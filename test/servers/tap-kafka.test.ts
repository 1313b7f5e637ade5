// What a tap makes of two clients of Kafka. Neither Debian nor conda-forge has a broker, so they talk to the mock
// cluster of librdkafka.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { client, relayTo, server, transcript } from '../experiments/protocols/conversation.ts';
import { plantedValues } from './support/brokers.ts';
import { fromConda } from './support/install.ts';

const [secret = ''] = await plantedValues(1);
const python = (): string => join(fromConda('python-confluent-kafka', 'kafka-python'), 'bin/python');

it.each(['confluent-kafka', 'kafka-python'])('words the producers and a consumer of %s', async (name) => {
  const child = spawn(python(), [join(import.meta.dirname, 'kafka-cluster.py'), name, secret]);
  onTestFinished(() => void child.kill());
  const [exit, errors] = [once(child, 'exit'), text(child.stderr)];
  const [brokerPort] = await once(createInterface(child.stdout), 'line');
  const { port, lines } = await relayTo(Number(brokerPort));
  child.stdin.end(`${port}\n`);
  expect((await exit)[0], await errors).toBe(0);
  const all = lines();
  expect(all).toEqual(
    expect.arrayContaining([
      ...['> Produce orders [0] k7 paid {Produce}', '< orders [0] offset=0 @Produce'],
      `> Produce orders [0] k7 ${'z'.repeat(99)} {Produce}`,
      '> Produce user.api_key [0] [REDACTED] {Produce}',
      ...['> JoinGroup mail {JoinGroup}', '< (empty) @OffsetFetch', '< OK @OffsetCommit'],
      expect.stringMatching(/^< .*orders \[0\] k7 paid .*@Fetch$/),
      expect.stringMatching(/^< .*user\.api_key \[0\] \[REDACTED\] .*@Fetch$/),
      expect.stringMatching(/^> OffsetCommit mail .*user\.api_key \[0\] offset=1 /),
      ...(name === 'confluent-kafka'
        ? ['> EndTxn billing commit {EndTxn}', '> Produce orders [0] k7 quiet acks=0']
        : []),
    ]),
  );
  expect(all.filter((line) => line.includes('(failed)'))).toEqual([
    '< TOPIC_AUTHORIZATION_FAILED orders (failed) @Produce',
  ]);
  expect(all.join('\n')).not.toContain(secret);
});

it('reads each version that kafka-python can write', () => {
  const output = execFileSync(python(), [join(import.meta.dirname, 'kafka-versions.py')], {
    encoding: 'utf8',
  });
  const versions = new Map<string, number[]>();
  for (const line of output.trim().split('\n')) {
    const [version, request = '', response = ''] = line.split(' ');
    const turns = [client(Buffer.from(request, 'hex')), server(Buffer.from(response, 'hex'))];
    versions.getOrInsert(transcript(turns).join(' '), []).push(Number(version));
  }
  expect([...versions].map(([lines, numbers]) => `${numbers}: ${lines}`)).toMatchInlineSnapshot(`
    [
      "1,2,3,4,5,6,7: > Produce t0 [0] [1] t1 [0] [1] {Produce} < INVALID_REQUEST t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 (failed) @Produce",
      "8: > Produce t0 [0] [1] t1 [0] [1] {Produce} < INVALID_REQUEST t0 [0] offset=7 text [1] offset=7 text t1 [0] offset=7 text [1] offset=7 text (failed) @Produce",
      "0,1,2,3,4,5,6: > Fetch t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 {Fetch} < INVALID_REQUEST t0 (failed) @Fetch",
      "7,8,9,10,11: > Fetch t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 {Fetch} < INVALID_REQUEST (failed) @Fetch",
      "0: > ListOffsets t0 [0] [1] t1 [0] [1] {ListOffsets} < INVALID_REQUEST t0 (failed) @ListOffsets",
      "1,2,3,4,5: > ListOffsets t0 [0] [1] t1 [0] [1] {ListOffsets} < INVALID_REQUEST t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 (failed) @ListOffsets",
      "0,1,2,3,4,5,6,7,8: > Metadata t0 t1 {Metadata} < INVALID_REQUEST t0 (failed) @Metadata",
      "0,1,2,3,4,5,6,7: > OffsetCommit text t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 {OffsetCommit} < INVALID_REQUEST t0 (failed) @OffsetCommit",
      "0,1,2,3,4,5: > OffsetFetch text t0 t1 {OffsetFetch} < INVALID_REQUEST t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 (failed) @OffsetFetch",
      "0: > FindCoordinator text {FindCoordinator} < INVALID_REQUEST (failed) @FindCoordinator",
      "1,2: > FindCoordinator text {FindCoordinator} < INVALID_REQUEST text (failed) @FindCoordinator",
      "0,1,2,3,4,5: > JoinGroup text {JoinGroup} < INVALID_REQUEST generation=1 (failed) @JoinGroup",
      "0,1,2,3: > Heartbeat text generation=1 {Heartbeat} < INVALID_REQUEST (failed) @Heartbeat",
      "0,1,2,3: > LeaveGroup text {LeaveGroup} < INVALID_REQUEST (failed) @LeaveGroup",
      "0,1,2,3: > SyncGroup text generation=1 {SyncGroup} < INVALID_REQUEST (failed) @SyncGroup",
      "0,1: > SaslHandshake text {SaslHandshake} < INVALID_REQUEST (failed) @SaslHandshake",
      "0,1,2,3,4: > ApiVersions {ApiVersions} < INVALID_REQUEST (failed) @ApiVersions",
      "0: > CreateTopics t0 t1 {CreateTopics} < INVALID_REQUEST t0 (failed) @CreateTopics",
      "1,2,3: > CreateTopics t0 t1 {CreateTopics} < INVALID_REQUEST t0 text t1 text (failed) @CreateTopics",
      "0,1,2,3: > DeleteTopics t0 t1 {DeleteTopics} < INVALID_REQUEST t0 (failed) @DeleteTopics",
      "0,1: > InitProducerId text {InitProducerId} < INVALID_REQUEST (failed) @InitProducerId",
      "0,1,2: > AddPartitionsToTxn text t0 t1 {AddPartitionsToTxn} < INVALID_REQUEST t0 (failed) @AddPartitionsToTxn",
      "0,1,2: > AddOffsetsToTxn text text {AddOffsetsToTxn} < INVALID_REQUEST (failed) @AddOffsetsToTxn",
      "0,1,2: > EndTxn text commit {EndTxn} < INVALID_REQUEST (failed) @EndTxn",
      "0,1,2: > TxnOffsetCommit text t0 [0] offset=7 [1] offset=7 t1 [0] offset=7 [1] offset=7 {TxnOffsetCommit} < INVALID_REQUEST t0 (failed) @TxnOffsetCommit",
      "0,0,1,1: > SaslAuthenticate [REDACTED] {SaslAuthenticate} < INVALID_REQUEST text (failed) @SaslAuthenticate",
    ]
  `);
});
