// Everyday incidents of the system `dotnet-services`.
import { deploy } from '../deploys.mjs';
import { APPS } from '../sites/site.mjs';
import { causing, compiled, everyday, SWITCH } from './shared.mjs';

const ANSWER = 'return new { id, perAxle';
const LEVELS = 'app.MapGet("/levels/{id:int}"';
const LEVEL = 'record Level(int Id, int Count);';
const IS_SWITCHED = `File.Exists("${SWITCH}")`;

export function everydayScenarios(folder, build) {
  const { badRelease, goodRelease, having, switched } = everyday({
    file: 'Program.cs',
    pack: compiled(folder, build),
    restart: (lab, host, isNew) => deploy(lab, host, isNew ? { RELEASE: '3.0.3' } : {}),
    oddities: { 'GET /tyres/#?axles=0': 1, 'GET /tyres/undefined': 2, 'GET /tyres/#?axles=two': 1 },
  });
  const stockWith = (line) =>
    having(
      ['stock'],
      [
        [
          LEVELS,
          `var last = DateTime.MinValue;
    app.Use(async (context, next) =>
    {
        ${line}
        last = DateTime.UtcNow;
        await next(context);
    });
    ${LEVELS}`,
        ],
      ],
    );
  return {
    'healthy-release-amid-errors': goodRelease([[ANSWER, 'return new { id, currency = "EUR", perAxle']]),
    'release-lacks-registration': badRelease('asks for a service that nobody registered: each order throws', [
      [
        'response.EnsureSuccessStatusCode();',
        'response.EnsureSuccessStatusCode();\n        app.Services.GetRequiredService<IReceipts>().Send(id);',
      ],
      [LEVEL, `${LEVEL}\ninterface IReceipts { void Send(int id); }`],
    ]),
    'stock-changes-type': badRelease(
      'makes an object of a number in its answers, which the unchanged order services cannot read',
      [['new Level(id, 4 * id)', 'new { id, count = new { free = 4 * id, reserved = 0 } }']],
      { only: 'stock', culpritsAccepted: ['stock', ...APPS], ...causing('version-skew') },
    ),
    'stock-throttles': switched({
      fault: '{culprits} lowers its rate limit to one request in two seconds and answers the rest with 429',
      pattern: 'limit-reached',
      also: ['cascading-failure'],
      pick: 'stock',
      setUp: stockWith(
        `if (${IS_SWITCHED} && DateTime.UtcNow - last < TimeSpan.FromSeconds(2)) { context.Response.StatusCode = 429; return; }`,
      ),
    }),
    'stock-slow': switched({
      fault: '{culprits} takes 2 to 7 s for each answer: two in five come after the timeout of its callers',
      pattern: 'latency-spike',
      also: ['cascading-failure'],
      pick: 'stock',
      setUp: stockWith(`if (${IS_SWITCHED}) await Task.Delay(Random.Shared.Next(2000, 7000));`),
    }),
    'flag-switched-on': switched({
      fault:
        'a feature flag is switched on at {culprits}, without a restart: the code behind it throws for half of the tyres; later off',
      pattern: 'faulty-release',
      pick: APPS,
      setUp: having(APPS, [
        [
          ANSWER,
          `if (${IS_SWITCHED}) level = level with { Count = Enumerable.Range(1, 20).First(size => size >= id) };\n        ${ANSWER}`,
        ],
      ]),
    }),
  };
}
