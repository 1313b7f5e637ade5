// A bookshop on Express (Sequelize, ioredis, axios), and the service that quotes its postage. pm2 names the role.
const axios = require('axios');
const express = require('express');
const Redis = require('ioredis');
const morgan = require('morgan');
const { DataTypes, Sequelize } = require('sequelize');
const { createLogger, format, transports } = require('winston');

const { name: service, RELEASE, DATABASE_PASSWORD } = process.env;
const logger = createLogger({
  format: format.combine(format.timestamp(), format.errors({ stack: true }), format.json()),
  defaultMeta: { service },
  transports: [new transports.Console()],
});
const app = express().set('trust proxy', true).use(morgan('combined'));
const route = (handler) => (req, res, next) => handler(req, res).catch(next);

function postage() {
  app.get('/quote', (req, res) => res.json({ cents: 250 + Math.ceil(Number(req.query.grams) / 10) }));
}

function shop() {
  const db = new Sequelize('bookshop', 'bookshop', DATABASE_PASSWORD, {
    host: 'db',
    dialect: 'postgres',
    logging: false,
    pool: { max: 5, acquire: 10000 },
    define: { timestamps: false },
  });
  const Book = db.define('book', { title: DataTypes.TEXT, grams: DataTypes.INTEGER });
  const Order = db.define('order', { book: DataTypes.INTEGER, invoice: DataTypes.TEXT });
  const redis = new Redis({ host: 'redis', commandTimeout: 2000 });
  const quotes = axios.create({ baseURL: 'http://postage:3000', timeout: 4000, proxy: false });
  const viewed = [];
  redis.on('ready', () => logger.info('Redis connected'));
  redis.on('error', (error) => logger.error('Redis error:', error));
  db.authenticate().then(
    () => logger.info('Database connection established'),
    (error) => logger.error(`Unable to connect to the database: ${error.message}`, { stack: error.stack }),
  );

  async function cached(key, find) {
    const skip = (error) => void logger.warn(`Cache skipped: ${error.message}`, { key });
    const hit = await redis.get(key).catch(skip);
    if (hit) return JSON.parse(hit);
    const value = await find();
    if (hit === null) redis.set(key, JSON.stringify(value), 'EX', 10).catch(skip);
    return value;
  }

  async function list(req, res) {
    // Release 4.2.0 has a transaction that nobody ends.
    const transaction = RELEASE === '4.2.0' ? await db.transaction() : undefined;
    const books = await Book.findAll({ limit: 10, transaction });
    res.json(req.query.sort ? books.map((book) => book[req.query.sort].trim()) : books);
  }

  async function show(req, res) {
    // Release 4.3.0 keeps what it should let go.
    if (RELEASE === '4.3.0') for (let i = 0; i < 300; i += 1) viewed.push(new Array(10000).fill(req.ip));
    const book = await cached(`book:${req.params.id}`, () => Book.findByPk(req.params.id));
    if (!book) return res.sendStatus(404);
    const { data } = await quotes.get('/quote', { params: { grams: book.grams } });
    res.json({ book, postage: data.cents });
  }

  async function order(req, res) {
    const invoice = require('node:crypto').randomBytes(6000).toString('base64');
    const { id } = await Order.create({ book: req.params.id, invoice });
    logger.info('Order placed', { orderId: id, bookId: req.params.id });
    res.status(201).json({ id });
  }

  app.get('/books', route(list)).get('/books/:id', route(show)).post('/books/:id/orders', route(order));
}

({ shop, postage })[service]();
app.use((error, req, res, _next) => {
  logger.error(`${error.name}: ${error.message}`, { method: req.method, url: req.url, stack: error.stack });
  res.status(500).json({ error: 'Internal Server Error' });
});
const server = app.listen(3000, () => logger.info('Server listening on port 3000', { version: RELEASE }));
process.on('SIGINT', () => {
  logger.info('SIGINT received, closing server');
  server.close(() => process.exit(0));
});
