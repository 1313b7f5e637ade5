// Shoppers of a record shop: about four operations a second, whether or not earlier ones were answered. They log nothing.
import { setTimeout as sleep } from 'node:timers/promises';

const PAGE = 'query AlbumPage { album(id: #) { title stock reviews { stars text } } }';
const OPERATIONS = [
  PAGE,
  PAGE,
  'query Shelf { albums { id title } }',
  'mutation Order { order(album: #) { id album { title } } }',
  `mutation Review { review(album: #, stars: 4, text: "${'A fine pressing. '.repeat(60)}") { id } }`,
];
const below = (count) => Math.floor(Math.random() * count);

for (let i = 0; i < 3000; i += 1) {
  const query = OPERATIONS[below(OPERATIONS.length)].replace('#', 1 + below(40));
  const headers = { 'content-type': 'application/json' };
  fetch('http://www/graphql', { method: 'POST', headers, body: JSON.stringify({ query }) })
    .then((answer) => answer.text())
    .catch(() => {});
  await sleep(80 + below(340));
}
