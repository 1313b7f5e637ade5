// Publishes payments to a stream, through each server in turn, and retries those that are not acknowledged.
// With SAFE=1, each payment has a Nats-Msg-Id header, by which the stream knows a retry.
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const servers = process.argv[2].split(',');
const isSafe = process.env.SAFE === '1';

/** One request on a new connection. JetStream answers with one line of JSON. */
async function ask(server, subject, body, id) {
  const [host, port] = server.split(':');
  const inbox = `_INBOX.${subject}`;
  const headers = id && `NATS/1.0\r\nNats-Msg-Id: ${id}\r\n\r\n`;
  const message = headers
    ? `HPUB ${subject} ${inbox} ${headers.length} ${headers.length + body.length}\r\n${headers}${body}`
    : `PUB ${subject} ${inbox} ${body.length}\r\n${body}`;
  const socket = connect({ host, port, signal: AbortSignal.timeout(1500) });
  socket.write(`CONNECT {"verbose":false,"headers":true}\r\nSUB ${inbox} 1\r\n${message}\r\n`);
  let received = '';
  for await (const chunk of socket) {
    const [line] = /^\{.*\r\n/m.exec((received += chunk)) ?? [];
    if (line === undefined) continue;
    const answer = JSON.parse(line);
    if (answer.error) throw new Error(answer.error.description);
    return answer;
  }
  throw new Error('the connection was closed');
}

/** Tries the servers in turn, from the one with the number `first`. */
async function request(first, subject, body, id) {
  for (let attempt = 0; attempt < 30; attempt++) {
    try {
      return await ask(servers[(first + attempt) % servers.length], subject, JSON.stringify(body), id);
    } catch (error) {
      console.log(`no answer to ${subject}: ${error.message}`);
      await sleep(200);
    }
  }
  throw new Error('the stream is unavailable');
}

// Creating it again changes nothing, and shows that each server has joined.
const stream = { name: 'payments', subjects: ['pay.*'], num_replicas: 3 };
for (const first of servers.keys()) await request(first, '$JS.API.STREAM.CREATE.payments', stream);

for (let number = 1; number <= 5; number++) {
  await request(number, `pay.${number}`, { cents: 100 * number }, isSafe ? `payment-${number}` : undefined);
  await sleep(100);
}

const { state } = await request(0, '$JS.API.STREAM.INFO.payments', { subjects_filter: 'pay.*' });
const repeated = Object.keys(state.subjects).filter((subject) => state.subjects[subject] > 1);
console.log(`the stream has ${state.messages} messages`);
if (repeated.length > 0) console.error(`a payment was stored more than once: ${repeated}`);
process.exit(repeated.length > 0 ? 1 : 0);
