// A rain gauge of a valley: serves its reading over HTTP and fetches those of the other stations every two seconds.
//   node rainfall.mjs STATION...         Ends by itself after ten minutes.
import { createServer, get } from 'node:http';

const PORT = 8080;
const log = (level, text) => process.stdout.write(`${new Date().toISOString()} ${level} ${text}\n`);

function fetchReading(host) {
  const request = get({ host, port: PORT, path: '/reading', agent: false, timeout: 1800 }, (response) => {
    response.on('data', (reading) => log('INFO', `reading of ${host}: ${reading} mm`));
  });
  request.on('timeout', () => request.destroy(new Error('request timed out')));
  request.on('error', (error) => log('ERROR', `could not fetch reading of ${host}: ${error.message}`));
}

const server = createServer((_request, response) => response.end((Math.random() * 4).toFixed(1)));
server.listen(PORT, () => log('INFO', `listening on port ${PORT}`));
setInterval(() => process.argv.slice(2).forEach(fetchReading), 2000);
setTimeout(() => process.exit(0), 600_000);
