// Compiled by `npm run test:full`, not run. Each wrong use follows its correct twin and must not compile.
import { type AnalyzeLogsAnswer, analyzeLogs, race } from '#index';

declare function use<Value>(value: Value): void;

const paths = ['logs'];
const fields = await analyzeLogs({ paths, check: ['consensus'] }, { timeBudgetMs: 1000 });
const page = await analyzeLogs({ paths, format: 'text' });

use<AnalyzeLogsAnswer>(fields);
use(fields.findings);
// @ts-expect-error: a page has no findings
use(page.findings);

use<string>(page.page);
// @ts-expect-error: fields have no page
use(fields.page);

use(fields.findings?.[0]?.severity === 'critical');
// @ts-expect-error: not a severity
use(fields.findings?.[0]?.severity === 'fatal');

// @ts-expect-error: not a category
await analyzeLogs({ paths, check: ['consensos'] });

await race({
  setup: async () => ({ id: 7 }),
  operations: { ada: async ({ id }) => id > 0, ben: (state) => String(state.id) },
  observe: ({ id }) => [id],
  allow: (error) => error.code === '23505',
  check({ results, observed }) {
    use<boolean | undefined>(results.ada.value);
    use<number[]>(observed);
    // @ts-expect-error: no such operation
    use(results.cid);
  },
});
await race({ operations: { a() {}, b() {} } });
// @ts-expect-error: an operation is a function
await race({ operations: { a: Promise.resolve(), b() {} } });
