// The gateway of a record shop: Apollo Gateway in Apollo Server, with pino. PACKAGES is the folder that has them.
import { createRequire } from 'node:module';

const load = createRequire(`${process.env.PACKAGES}/`);
const { ApolloGateway, IntrospectAndCompose, RemoteGraphQLDataSource } = load('@apollo/gateway');
const { ApolloServer } = load('@apollo/server');
const { startStandaloneServer } = load('@apollo/server/standalone');
const logger = load('pino')();

const fetcher = load('make-fetch-happen').defaults({ timeout: 8000, retry: false });
const subgraphs = ['catalog', 'reviews', 'orders'].map((name) => ({
  name,
  url: `http://${name}:4000/graphql`,
}));
const gateway = new ApolloGateway({
  logger,
  supergraphSdl: new IntrospectAndCompose({ subgraphs }),
  buildService: ({ url }) => new RemoteGraphQLDataSource({ url, fetcher }),
});
const logging = {
  async requestDidStart() {
    const began = Date.now();
    return {
      async willSendResponse({ operationName, response }) {
        const { errors = [] } = response.body.singleResult;
        for (const error of errors) logger.error({ operationName, error }, error.message);
        logger.info({ operationName, durationMs: Date.now() - began }, 'request completed');
      },
    };
  },
};
const server = new ApolloServer({ gateway, logger, plugins: [logging] });
const { url } = await startStandaloneServer(server, { listen: { port: 4000 } });
logger.info(`Gateway ready at ${url}`);
