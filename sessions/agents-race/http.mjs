// JSON over HTTP on loopback.
import { createServer, request } from 'node:http';
import { json } from 'node:stream/consumers';

const PORTS = { board: 21870, ada: 21871, ben: 21872 };
const host = '127.0.0.1';

/** Answers on $PORT. `routes` has a function for each request line, such as `GET /tasks/lint`. */
export function serve(routes) {
  createServer(async (message, response) => {
    const body = message.method === 'GET' ? undefined : await json(message);
    response.end(JSON.stringify(await routes[`${message.method} ${message.url}`](body)));
  }).listen(process.env.PORT, host);
}

export function call(service, line, body) {
  const [method, path] = line.split(' ');
  return new Promise((resolve, reject) => {
    request({ host, port: PORTS[service], method, path }, (response) => resolve(json(response)))
      .on('error', reject)
      .end(body && JSON.stringify(body));
  });
}
