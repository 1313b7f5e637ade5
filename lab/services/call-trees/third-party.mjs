// Another company's API, whose log nobody has. Now and then it fails; while the file is there, as that says.
//   node third-party.mjs FILE
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [file] = process.argv.slice(2);

createServer((request, response) => {
  const trouble = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (trouble === 'hangs') return;
  const fails = Math.random() < (trouble === 'fails' ? 0.85 : 0.015);
  const declines = request.method === 'POST' && Math.random() < 0.04;
  response.statusCode = fails ? 503 : declines ? 402 : 200;
  setTimeout(() => response.end('{}'), 40 + Math.random() * 90);
}).listen(8000);
