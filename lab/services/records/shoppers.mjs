// Shoppers of a record shop: about four operations a second, whether or not earlier ones were answered. They log nothing.
//   node shoppers.mjs [PACE [OPERATION …]]   (PACE times as many, with these operations; # is a number)
import { setTimeout as sleep } from 'node:timers/promises';

const PAGE = 'query AlbumPage { album(id: #) { title stock reviews { stars text } } }';
const OPERATIONS = [
  PAGE,
  PAGE,
  'query Shelf { albums { id title } }',
  'mutation Order { order(album: #) { id album { title } } }',
  `mutation Review { review(album: #, stars: 4, text: "${'A fine pressing. '.repeat(60)}") { id } }`,
];
const [pace = 1, ...given] = process.argv.slice(2);
const operations = given.length > 0 ? given : OPERATIONS;
const below = (count) => Math.floor(Math.random() * count);

for (let i = 0; i < 3000; i += 1) {
  const query = operations[below(operations.length)].replace('#', 1 + below(40));
  const headers = { 'content-type': 'application/json' };
  fetch('http://www/graphql', { method: 'POST', headers, body: JSON.stringify({ query }) })
    .then((answer) => answer.text())
    .catch(() => {});
  await sleep((80 + below(340)) / Number(pace));
}
