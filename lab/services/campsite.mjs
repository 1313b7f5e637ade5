// A campsite's reservations as NestJS microservices over TCP, with Nest's own logger.
//   ROLE=... node campsite.mjs      ROLE one of
//     gateway        HTTP: POST /reservations, GET /pitches, POST /seasons
//     reservations   holds a pitch, has the deposit charged, announces the reservation
//     pitches        knows what is free and what it costs
//     payments       charges deposits for callers that have its API_KEY, and keeps a journal
//     mailer         confirms reservations
//     client         the guests: asks the gateway, EVERY_MS apart
// PACKAGES is the folder that has Nest. Decorators are applied by hand, as plain JavaScript has none.
import { appendFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const load = createRequire(join(process.env.PACKAGES, 'package.json'));
load('reflect-metadata');
const { Body, Controller, Get, Logger, Module, Post } = load('@nestjs/common');
const { NestFactory } = load('@nestjs/core');
const { ClientProxyFactory, EventPattern, MessagePattern, RpcException, Transport } =
  load('@nestjs/microservices');
const { firstValueFrom, timeout } = load('rxjs');

const PORT = 3001;
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const upTo = (high) => Math.ceil(Math.random() * high);
const clientOf = (host) =>
  ClientProxyFactory.create({ transport: Transport.TCP, options: { host, port: PORT } });
const call = (client, pattern, data, ms = 3000) =>
  firstValueFrom(client.send(pattern, data).pipe(timeout(ms)));

function required(name) {
  if (!process.env[name]) throw new TypeError(`Configuration key "${name}" does not exist`);
  return process.env[name];
}

class GatewayController {
  static routes = { reserve: Post('reservations'), free: Get('pitches'), plan: Post('seasons') };
  static bodies = ['reserve', 'plan'];
  logger = new Logger(GatewayController.name);
  reservations = clientOf('reservations');
  pitches = clientOf('pitches');

  async reserve(stay) {
    const reservation = await call(this.reservations, 'reservation.create', stay, 5000);
    this.logger.log(`Reservation ${reservation.id} accepted for ${stay.guest}`);
    return reservation;
  }

  free() {
    return call(this.pitches, 'pitch.list', {});
  }

  plan(season) {
    return call(this.pitches, 'season.plan', season, 20000);
  }
}

class ReservationsController {
  static routes = { create: MessagePattern('reservation.create') };
  logger = new Logger(ReservationsController.name);
  apiKey = required('API_KEY');
  pitches = clientOf('pitches');
  payments = clientOf('payments');
  mailer = clientOf('mailer');

  async create({ guest, nights }) {
    const id = crypto.randomUUID().slice(0, 8);
    try {
      const { pitch, price } = await call(this.pitches, 'pitch.hold', { id, nights });
      await call(this.payments, 'deposit.charge', { id, amount: price, apiKey: this.apiKey });
      this.mailer.emit('reservation.created', { id, guest }).subscribe({
        error: (error) =>
          this.logger.warn(`Could not publish reservation.created for ${id}: ${error.message}`),
      });
      this.logger.log(`Created reservation ${id}: pitch ${pitch}, ${nights} nights`);
      return { id, pitch };
    } catch (error) {
      this.logger.error(`Failed to create reservation ${id}: ${error.message}`);
      throw new RpcException(error.message);
    }
  }
}

class PitchesController {
  static routes = {
    hold: MessagePattern('pitch.hold'),
    list: MessagePattern('pitch.list'),
    plan: MessagePattern('season.plan'),
  };
  logger = new Logger(PitchesController.name);
  calendar = [];

  hold({ id, nights }) {
    const pitch = upTo(240);
    this.logger.log(`Holding pitch ${pitch} for reservation ${id}`);
    return { pitch, price: nights * 28 };
  }

  list() {
    return [upTo(240), upTo(240)];
  }

  async plan({ days }) {
    this.logger.log(`Building the rate calendar for ${days} days`);
    for (let day = 0; day < days; day += 1) {
      this.calendar.push(
        Array.from({ length: 240 }, (_, pitch) => ({ day, pitch, rate: `EUR ${upTo(60)}` })),
      );
      if (day % 50 === 0) await sleep(5);
    }
    return { days };
  }
}

class PaymentsController {
  static routes = { charge: MessagePattern('deposit.charge') };
  logger = new Logger(PaymentsController.name);
  apiKey = required('API_KEY');

  async charge({ id, amount, apiKey }) {
    if (apiKey !== this.apiKey) {
      this.logger.warn(`Rejected charge for ${id}: invalid API key`);
      throw new RpcException('Unauthorized');
    }
    await sleep(20 + upTo(60));
    appendFileSync(
      '/srv/journal/deposits.jsonl',
      `${JSON.stringify({ id, amount, at: new Date() }).padEnd(511)}\n`,
    );
    this.logger.log(`Charged ${amount} EUR for reservation ${id}`);
    return { id };
  }
}

class MailerController {
  static routes = { confirm: EventPattern('reservation.created') };
  logger = new Logger(MailerController.name);

  async confirm({ id, guest }) {
    await sleep(upTo(100));
    this.logger.log(`Confirmation of ${id} sent to ${guest}`);
  }
}

function moduleOf(controller) {
  const { prototype, routes, bodies = [] } = controller;
  for (const name of bodies) Body()(prototype, name, 0);
  for (const [name, decorate] of Object.entries(routes))
    decorate(prototype, name, Object.getOwnPropertyDescriptor(prototype, name));
  Controller()(controller);
  class AppModule {}
  Module({ controllers: [controller] })(AppModule);
  return AppModule;
}

async function serve(controller) {
  const options = { transport: Transport.TCP, options: { host: '0.0.0.0', port: PORT } };
  const app = await NestFactory.createMicroservice(moduleOf(controller), options);
  app.enableShutdownHooks();
  await app.listen();
}

async function gateway() {
  const app = await NestFactory.create(moduleOf(GatewayController));
  app.enableShutdownHooks();
  await app.listen(3000);
}

function guests() {
  const logger = new Logger('Client');
  const ask = async (method, path, body) => {
    const began = Date.now();
    try {
      const options = {
        method,
        body,
        headers: { 'content-type': 'application/json' },
        signal: AbortSignal.timeout(8000),
      };
      const response = await fetch(`http://gateway:3000${path}`, options);
      await response.text();
      logger[response.ok ? 'log' : 'error'](`${method} ${path} ${response.status} ${Date.now() - began}ms`);
    } catch (error) {
      logger.error(`${method} ${path} failed: ${error.cause?.message ?? error.message}`);
    }
  };
  const stay = () => JSON.stringify({ guest: `guest${upTo(900)}@example.org`, nights: upTo(14) });
  setInterval(
    () => (Math.random() < 0.7 ? ask('POST', '/reservations', stay()) : ask('GET', '/pitches')),
    Number(process.env.EVERY_MS ?? 500),
  );
}

const roles = {
  gateway,
  client: guests,
  reservations: () => serve(ReservationsController),
  pitches: () => serve(PitchesController),
  payments: () => serve(PaymentsController),
  mailer: () => serve(MailerController),
};
await roles[process.env.ROLE]();
