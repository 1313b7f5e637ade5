// Sells tickets through the primary that Sentinel names, and looks for them once that primary has a replica.
// A sale is confirmed at the primary's reply. With SAFE=1, it is confirmed when WAIT counts both replicas.
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const sentinels = process.argv[2].split(',');
const copies = process.env.SAFE === '1' ? 2 : 0;

/** Sends commands on a new connection, with a PING to mark the end, and returns the values in their replies. */
async function send(address, ...commands) {
  const [host, port] = address.split(':');
  const socket = connect({ host, port, signal: AbortSignal.timeout(2000) });
  for (const words of [...commands, 'PING'].map((command) => command.split(' ')))
    socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`);
  let replies = '';
  for await (const chunk of socket) if ((replies += chunk).endsWith('+PONG\r\n')) break;
  const lines = replies.split('\r\n').slice(0, -2);
  const error = lines.find((line) => line.startsWith('-'));
  if (error) throw new Error(error);
  return lines.filter((line) => !/^[*$]/.test(line)).map((line) => line.replace(/^[:+]/, ''));
}

/** Returns no replies after an error. */
async function toPrimary(...commands) {
  try {
    const [host, port] = await send(sentinels[0], 'SENTINEL GET-MASTER-ADDR-BY-NAME shop');
    return await send(`${host}:${port}`, ...commands);
  } catch (error) {
    console.log(`no answer to ${commands[0]}: ${error.message}`);
    sentinels.push(sentinels.shift());
    return [];
  }
}

const confirmed = [];
for (let number = 1; number <= 4; number++) {
  const [, replicas] = await toPrimary(`SADD sold ticket-${number}`, `WAIT ${copies} 500`);
  if (Number(replicas) >= copies) confirmed.push(`ticket-${number}`);
  await sleep(100);
}

// A primary whose write reaches no replica may be about to be replaced, so its answer does not count.
for (let attempt = 0; attempt < 60; attempt++) {
  const [, replicas, ...sold] = await toPrimary('INCR audits', 'WAIT 1 300', 'SMEMBERS sold');
  if (Number(replicas) >= 1) {
    const missing = confirmed.filter((ticket) => !sold.includes(ticket));
    console.log(`confirmed: ${confirmed}; stored: ${sold.sort()}`);
    if (missing.length > 0) console.error(`the failover dropped confirmed sales: ${missing}`);
    process.exit(missing.length > 0 ? 1 : 0);
  }
  await sleep(200);
}
throw new Error('no primary has a replica');
