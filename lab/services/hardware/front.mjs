// The front of a hardware shop, on @grpc/grpc-js and pino.
//   node front.mjs web        Express: passes requests on to checkout
//   node front.mjs checkout   a gRPC service that asks the replicas of pricing (PRICING) in turn
// PACKAGES is the folder that has the npm packages.
import { createRequire } from 'node:module';
import { join } from 'node:path';

const load = createRequire(join(process.env.PACKAGES, 'package.json'));
const grpc = load('@grpc/grpc-js');
const { shop } = grpc.loadPackageDefinition(load('@grpc/proto-loader').loadSync('/srv/app/shop.proto'));
const log = load('pino')({ name: process.argv[2] });
const RECONNECT = { 'grpc.max_reconnect_backoff_ms': 5000 };

const call = (client, method, item, ms) =>
  new Promise((resolve, reject) =>
    client[method](item, { deadline: Date.now() + ms }, (error, answer) =>
      error ? reject(error) : resolve(answer),
    ),
  );

function web() {
  const checkout = new shop.Checkout('checkout:50051', grpc.credentials.createInsecure(), RECONNECT);
  const app = load('express')();
  const route = (method) => async (request, response) => {
    const item = { article: Number(request.params.id), quantity: Number(request.query.quantity ?? 1) };
    try {
      response.json(await call(checkout, method, item, 5000));
    } catch (error) {
      if (error.code === grpc.status.NOT_FOUND) return response.sendStatus(404);
      response.err = error;
      response.sendStatus(500);
    }
  };
  const customLogLevel = (_request, response) => (response.statusCode >= 500 ? 'error' : 'info');
  app.use(load('pino-http')({ logger: log, customLogLevel }));
  app.get('/articles/:id/quote', route('GetQuote'));
  app.post('/articles/:id/orders', route('PlaceOrder'));
  app.listen(80, () => log.info('Server listening on port 80'));
}

function checkout() {
  const pricing = new shop.Pricing(process.env.PRICING, grpc.credentials.createInsecure(), {
    ...RECONNECT,
    'grpc.service_config': JSON.stringify({ loadBalancingConfig: [{ round_robin: {} }] }),
  });
  const handler = (name, method) => async (incoming, answer) => {
    try {
      const price = await call(pricing, method, incoming.request, 3000);
      log.info({ method: name, ...incoming.request, ...price }, 'request handled');
      answer(null, price);
    } catch (err) {
      if (err.code !== grpc.status.NOT_FOUND) log.error({ err, method: name }, 'request failed');
      answer({ code: err.code, details: err.details });
    }
  };
  const server = new grpc.Server();
  server.addService(shop.Checkout.service, {
    GetQuote: handler('GetQuote', 'Quote'),
    PlaceOrder: handler('PlaceOrder', 'Commit'),
  });
  server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), (error, port) => {
    if (error) throw error;
    log.info(`gRPC server listening on port ${port}`);
  });
}

({ web, checkout })[process.argv[2]]();
