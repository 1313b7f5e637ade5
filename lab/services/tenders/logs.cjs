// The agents were written at different times, each with the logging library its author liked.
const { AGENT } = process.env;
const pairs = (fields = {}) =>
  Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${/\s/.test(value) ? JSON.stringify(value) : value}`);
const levels = (write) => Object.fromEntries(['info', 'warn', 'error'].map((level) => [level, write(level)]));

exports.pino = () => {
  const pino = require('pino');
  const logger = pino({ name: AGENT }, pino.destination({ sync: true }));
  return levels((level) => (text, fields) => logger[level](fields ?? {}, text));
};

exports.winston = () => {
  const { createLogger, format, transports } = require('winston');
  return createLogger({
    format: format.combine(format.timestamp(), format.json()),
    defaultMeta: { service: AGENT },
    transports: [new transports.Console()],
  });
};

exports.log4js = () => {
  const log4js = require('log4js');
  log4js.configure({
    appenders: { out: { type: 'stdout', layout: { type: 'basic' } } },
    categories: { default: { appenders: ['out'], level: 'info' } },
  });
  const logger = log4js.getLogger(AGENT);
  return levels((level) => (text, fields) => logger[level]([text, ...pairs(fields)].join(' ')));
};
