// A fish market's cold rooms on MQTT.js.
//   node cold-rooms.mjs sensor BROKER    publishes its room's temperature
//   node cold-rooms.mjs monitor BROKER   takes the readings of all rooms and notes those that are overdue
// PACKAGES is the folder that has MQTT.js; MQTT_PASSWORD is the password of the user "market".
import { createRequire } from 'node:module';
import { hostname } from 'node:os';
import { join } from 'node:path';

const mqtt = createRequire(join(process.env.PACKAGES, 'package.json'))('mqtt');
const [role, broker] = process.argv.slice(2);
const log = (level, text) => process.stdout.write(`[${new Date().toISOString()}] [${level}] ${text}\n`);

const client = mqtt.connect(`mqtt://${broker}`, {
  clientId: hostname(),
  username: 'market',
  password: process.env.MQTT_PASSWORD,
  keepalive: 10,
  connectTimeout: 8000,
  reconnectPeriod: 3000,
  reconnectOnConnackError: true,
});
client.on('connect', () => log('INFO', `connected to mqtt://${broker}`));
client.on('reconnect', () => log('INFO', 'reconnecting'));
client.on('offline', () => log('WARN', 'client offline'));
client.on('error', (error) => log('ERROR', `mqtt error: ${error.message}`));

if (role === 'sensor') setInterval(measure, 3000);
else monitor();

function measure() {
  const celsius = (1 + Math.random()).toFixed(1);
  client.publish(`rooms/${hostname()}`, celsius, { qos: 1 }, (error) => {
    if (error) log('ERROR', `publish failed: ${error.message}`);
    else log('INFO', `published ${celsius} C`);
  });
}

function monitor() {
  const seen = new Map();
  client.subscribe('rooms/+', { qos: 1 });
  client.on('message', (topic, payload) => {
    seen.set(topic, Date.now());
    log('INFO', `${topic} ${payload} C`);
  });
  setInterval(() => {
    for (const [topic, at] of seen) {
      const seconds = Math.round((Date.now() - at) / 1000);
      if (seconds > 15) log('WARN', `no reading on ${topic} for ${seconds}s`);
    }
  }, 10000);
}
