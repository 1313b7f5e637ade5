// Everyday incidents of the system `express`.
import { causing, edited, everyday, SWITCH } from './shared.mjs';

const ANSWER = 'res.json({ book, postage: data.cents });';
const PLACED = 'res.status(201).json({ id });';
const ROUTES = "app.get('/books', route(list))";
const QUOTE = "app.get('/quote',";

export function everydayScenarios(release) {
  const { badRelease, goodRelease, switched } = everyday({
    file: 'server.js',
    restart: (lab, host, isNew) => release(lab, host, isNew ? { RELEASE: '4.4.0' } : {}),
    oddities: { 'GET /books?sort=author': 2, 'GET /books/undefined': 1, 'POST /books': 2 },
  });
  return {
    'healthy-release-amid-errors': goodRelease([
      [ANSWER, "res.json({ book, postage: data.cents, currency: 'EUR' });"],
    ]),
    'release-throws': badRelease('reads the author of a book, which is not loaded: each book page throws', [
      [ANSWER, 'res.json({ book, author: book.author.name, postage: data.cents });'],
    ]),
    'release-unhandled-rejection': badRelease(
      'does not await a call that fails after each order: the rejection is unhandled, and the workers go on',
      [[PLACED, `${PLACED}\n    Book.decrement('stock', { where: { id: req.params.id } });`]],
      { also: ['version-skew'], notes: 'The call is for a column that the table lacks.' },
    ),
    'release-crashes-workers': badRelease(
      'throws in a timer after each order: the worker ends, and pm2 starts it again',
      [[PLACED, `${PLACED}\n    setTimeout(() => logger.info('Receipt sent', { to: req.user.email }), 50);`]],
      causing('crash-loop', 'node-crash'),
    ),
    'release-answers-401': badRelease(
      'puts a check for a login before the public pages, which answer 401',
      [
        [
          ROUTES,
          `app.use('/books/:id', (req, res, next) => (req.get('authorization') ? next() : res.sendStatus(401)));\n  ${ROUTES}`,
        ],
      ],
      { also: ['tls-auth-failure'] },
    ),
    'postage-throttles': switched({
      fault: '{culprits} lowers its rate limit to one quote in three seconds and answers the rest with 429',
      pattern: 'limit-reached',
      also: ['cascading-failure'],
      pick: 'postage',
      setUp: edited(['postage'], 'server.js', [
        [
          QUOTE,
          `let last = 0;
  app.use((req, res, next) => {
    if (require('fs').existsSync('${SWITCH}') && Date.now() - last < 3000) return res.set('Retry-After', '3').sendStatus(429);
    last = Date.now();
    next();
  });
  ${QUOTE}`,
        ],
      ]),
    }),
  };
}
