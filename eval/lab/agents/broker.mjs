// Routes lines of the form "RECIPIENT JSON" between agents over TCP on loopback. A connection's first line is its name.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';

export async function startBroker() {
  const sockets = new Map();
  const broker = {
    port: 0,
    /** The number of messages that were delivered. */
    delivered: 0,
    /** Messages between these agents and the others are dropped. */
    isolated: new Set(),
    close: () => server.close(),
  };
  const server = createServer({ noDelay: true }, (socket) => {
    let sender;
    // Agents are killed at the end of a run, which resets their connections.
    const lines = createInterface({ input: socket }).on('error', () => socket.destroy());
    lines.on('line', (line) => {
      if (sender === undefined) {
        sender = line;
        sockets.set(sender, socket);
        socket.write('{"type":"registered"}\n');
        return;
      }
      const recipient = line.slice(0, line.indexOf(' '));
      if (broker.isolated.has(sender) !== broker.isolated.has(recipient)) return;
      broker.delivered++;
      sockets.get(recipient)?.write(`${line.slice(recipient.length + 1)}\n`);
    });
  });
  await once(server.listen({ port: 0, host: '127.0.0.1', backlog: 1024 }), 'listening');
  broker.port = server.address().port;
  return broker;
}
