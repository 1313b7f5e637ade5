// The older services log with winston, the newer with pino. Both are called as log.level(message, fields).
const { SERVICE } = process.env;
const LEVELS = ['info', 'warn', 'error'];

function withPino() {
  const logger = require('pino')({ name: SERVICE });
  return Object.fromEntries(
    LEVELS.map((level) => [level, (message, fields = {}) => logger[level](fields, message)]),
  );
}

function withWinston() {
  const { createLogger, format, transports } = require('winston');
  const flatten = format(({ err, ...info }) =>
    err ? { ...info, error: err.message, stack: err.stack } : info,
  );
  return createLogger({
    format: format.combine(flatten(), format.timestamp(), format.json()),
    defaultMeta: { service: SERVICE },
    transports: [new transports.Console()],
  });
}

module.exports = ['validator', 'billing', 'notifier'].includes(SERVICE) ? withWinston() : withPino();
