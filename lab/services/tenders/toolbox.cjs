// The team's tool API: documents, the company register, the CRM. What is behind it is scripted.
const { createServer } = require('node:http');
const { gzipSync } = require('node:zlib');
const access = require('morgan')(':remote-addr [:date[iso]] ":method :url" :status :response-time[0] ms');

const PACKED = gzipSync(
  'The contracting authority invites offers for the supplies described below. '.repeat(12),
);
let opportunities = 48200;

function answer([, tool, name]) {
  if (Math.random() < 0.004) return [502, { error: 'bad gateway' }];
  if (tool === 'crm') return [201, { id: ++opportunities }];
  if (tool === 'register') return [200, { risk: Math.random() < 0.9 ? 'low' : 'medium' }];
  if (Math.random() < 0.008) return [404, { error: 'withdrawn' }];
  // The portal holds only the first part of the one document whose number begins with 9.
  const content = (name.startsWith('9') ? PACKED.subarray(0, 40) : PACKED).toString('base64');
  return [200, { content, pages: 3 + Math.floor(Math.random() * 60) }];
}

createServer({ keepAliveTimeout: 65000 }, (request, response) =>
  access(request, response, () => {
    request.resume();
    const [status, body] = answer(request.url.split('/'));
    const send = () =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    setTimeout(send, 25 + Math.random() * 110);
  }),
).listen(7000, () => process.stdout.write('toolbox listening on port 7000\n'));
