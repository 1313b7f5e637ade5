// A hotel: Fastify with its pino, Mongoose. PACKAGES is the folder that has them.
//   node hotel.mjs bookings   takes bookings, and asks `rates` for the price with fetch
//   node hotel.mjs rates      knows the prices; release 1.9.0 keeps a calendar for every request
import { createRequire } from 'node:module';

const load = createRequire(`${process.env.PACKAGES}/`);
const mongoose = load('mongoose');
const app = load('fastify')({ logger: true, trustProxy: true });

const { RELEASE, DATABASE_PASSWORD } = process.env;
const Booking = mongoose.model(
  'Booking',
  new mongoose.Schema({ room: { type: Number, index: true }, cents: Number }, { timestamps: true }),
);
const Rate = mongoose.model('Rate', new mongoose.Schema({ room: Number, cents: Number }));
const calendars = [];

function bookings() {
  app.get('/rooms/:room/bookings', (request) => Booking.find({ room: request.params.room }).limit(20).lean());
  app.post('/rooms/:room/bookings', async (request, reply) => {
    const { room } = request.params;
    const answer = await fetch(`http://rates:8000/rates/${room}`, { signal: AbortSignal.timeout(4000) });
    if (!answer.ok) throw new Error(`Request failed with status code ${answer.status}`);
    const booking = await Booking.create({ room, cents: (await answer.json()).cents });
    request.log.info({ bookingId: booking.id }, 'booking created');
    return reply.code(201).send(booking);
  });
}

function rates() {
  app.get('/rates/:room', async (request) => {
    if (RELEASE === '1.9.0')
      calendars.push(Array.from({ length: 90_000 }, (_, day) => ({ day, free: true })));
    return (await Rate.findOne({ room: request.params.room }).lean()) ?? { cents: 8900 };
  });
}

({ bookings, rates })[process.argv[2]]();
mongoose.connection.on('connected', () => app.log.info('MongoDB connected'));
mongoose.connection.on('disconnected', () => app.log.warn('MongoDB disconnected'));
mongoose.connection.on('error', (error) => app.log.error(error));
process.once('SIGTERM', async () => {
  app.log.info('SIGTERM received, closing');
  await app.close();
  await mongoose.disconnect();
  process.exit(0);
});
try {
  await mongoose.connect(`mongodb://app:${DATABASE_PASSWORD}@db1,db2,db3/hotel?replicaSet=parcels`, {
    authSource: 'admin',
    serverSelectionTimeoutMS: 5000,
    socketTimeoutMS: 10_000,
  });
  await app.listen({ host: '0.0.0.0', port: 8000 });
} catch (error) {
  app.log.error(error);
  process.exit(1);
}
