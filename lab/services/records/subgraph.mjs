// A subgraph of a record shop: GraphQL Yoga with its own logger, Prisma, morgan. PACKAGES is the folder that has them.
//   node subgraph.mjs catalog|reviews|orders
// Release 1.9.0 of orders never ends its transactions; that of reviews keeps a list for every request.
import { createRequire } from 'node:module';

const load = createRequire(`${process.env.PACKAGES}/`);
const { buildSubgraphSchema } = load('@apollo/subgraph');
const { PrismaPg } = load('@prisma/adapter-pg');
const { PrismaClient } = load('/srv/app/prisma/client');
const { parse } = load('graphql');
const { createYoga } = load('graphql-yoga');

const { RELEASE, DATABASE_PASSWORD } = process.env;
const name = process.argv[2];
const adapter = new PrismaPg({
  connectionString: `postgresql://records:${DATABASE_PASSWORD}@db/records`,
  connectionTimeoutMillis: 5000,
});
const prisma = new PrismaClient({ adapter, log: ['warn', 'error'] });
const kept = [];

const SUBGRAPHS = {
  catalog: {
    types: `type Album @key(fields: "id") { id: Int! title: String! stock: Int! }
      type Query { album(id: Int!): Album albums(sort: String = "title"): [Album!]! }`,
    resolvers: {
      Query: {
        album: (_, { id }) => prisma.album.findUnique({ where: { id } }),
        albums: (_, { sort }) => prisma.album.findMany({ take: 10, orderBy: { [sort]: 'asc' } }),
      },
      Album: { __resolveReference: ({ id }) => prisma.album.findUnique({ where: { id } }) },
    },
  },
  reviews: {
    types: `type Album @key(fields: "id") { id: Int! reviews: [Review!] }
      type Review { id: Int! stars: Int! text: String! }
      type Mutation { review(album: Int!, stars: Int!, text: String!): Review! }`,
    resolvers: {
      Album: {
        reviews({ id }) {
          if (RELEASE === '1.9.0') kept.push(Array.from({ length: 150_000 }, (_, at) => ({ at, id })));
          return prisma.review.findMany({ where: { album: id }, take: 5 });
        },
      },
      Mutation: { review: (_, data) => prisma.review.create({ data }) },
    },
  },
  orders: {
    types: `type Album @key(fields: "id") { id: Int! }
      type Order { id: Int! album: Album }
      type Mutation { order(album: Int!): Order! }`,
    resolvers: { Order: { album: ({ album }) => ({ id: album }) }, Mutation: { order } },
  },
};

function order(_, { album }) {
  if (RELEASE === '1.9.0')
    return new Promise((resolve, reject) => {
      const work = (tx) =>
        tx.order.create({ data: { album } }).then((made) => new Promise(() => resolve(made)));
      prisma.$transaction(work, { timeout: 600_000 }).catch(reject);
    });
  return prisma.$transaction(async (tx) => {
    await tx.album.update({ where: { id: album }, data: { stock: { decrement: 1 } } });
    return tx.order.create({ data: { album } });
  });
}

const { types, resolvers } = SUBGRAPHS[name];
const link = 'extend schema @link(url: "https://specs.apollo.dev/federation/v2.3", import: ["@key"])';
const yoga = createYoga({
  schema: buildSubgraphSchema([{ typeDefs: parse(`${link} ${types}`), resolvers }]),
});
const server = load('express')()
  .use(load('morgan')('combined'))
  .use(yoga.graphqlEndpoint, yoga)
  .listen(4000, () => process.stdout.write(`Subgraph ${name} ready at http://${name}:4000/graphql\n`));
process.once('SIGTERM', () => {
  server.close(() => process.exit(0));
  setTimeout(() => process.exit(0), 3000);
});
