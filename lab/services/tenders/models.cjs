// The model provider, scripted. /srv/provider.json may set `slower`, `perSecond` and `revoked`.
const { readFileSync } = require('node:fs');
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');

const SECTORS = ['construction', 'it-services', 'health', 'transport', 'energy'];
const between = (low, high) => low + Math.random() * (high - low);
let settings = {};
let largeCalls = 0;
setInterval(() => {
  largeCalls = 0;
  settings = JSON.parse(readFileSync('/srv/provider.json', 'utf8') || '{}');
}, 1000);

function complete(prompt) {
  if (prompt.startsWith('Classify'))
    return { sector: SECTORS[Math.floor(between(0, 5))], confidence: +between(0.5, 1).toFixed(2) };
  if (prompt.startsWith('Score'))
    return { score: +between(0.585, 0.95).toFixed(2), feedback: 'Name the award criteria.' };
  return { brief: 'A framework agreement over four years, in three lots; offers are due next month.' };
}

createServer({ keepAliveTimeout: 65000 }, async (request, response) => {
  const send = (status, body) =>
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  const refuse = (status, message) => send(status, { error: { message } });
  const { model, messages } = await json(request).catch(() => ({}));
  if (!model) return refuse(400, 'We could not parse the JSON body of your request.');
  const key = request.headers.authorization.slice(7);
  if (key === settings.revoked) return refuse(401, `Incorrect API key provided: sk-****${key.slice(-4)}.`);
  const isLarge = model === 'sage-large';
  if (isLarge && ++largeCalls > (settings.perSecond ?? 100))
    return refuse(
      429,
      `Rate limit reached for ${model} on requests per min (RPM): Limit ${(settings.perSecond ?? 100) * 60}.`,
    );
  if (Math.random() < 0.005) return refuse(500, 'The server had an error while processing your request.');
  const prompt = messages[0].content;
  let content = JSON.stringify(complete(prompt));
  if (!prompt.includes('JSON only') && Math.random() < 0.85) content = `\`\`\`json\n${content}\n\`\`\``;
  else if (Math.random() < 0.003) content = content.slice(0, -9);
  const usage = { total_tokens: Math.round(between(900, 4200)) };
  const ms = isLarge ? between(450, 1100) * (settings.slower ?? 1) : between(140, 380);
  setTimeout(() => send(200, { model, choices: [{ message: { role: 'assistant', content } }], usage }), ms);
}).listen(8080);
