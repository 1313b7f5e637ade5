// Everyday incidents of the system `fastapi`.
import { deploy } from '../deploys.mjs';
import { APPS } from '../sites/site.mjs';
import { COPED, edited, everyday, SWITCH } from './shared.mjs';

const RATE = 'return {"currency": currency, "rate": 1.08}';
const TITLES = 'return [tour.title for tour in db.query(Tour).offset(int(page)).limit(10)]';
const { badRelease, rush, switched } = everyday({
  file: 'main.py',
  restart: (lab, host) => deploy(lab, host, {}),
  oddities: { 'GET /tours?page=last': 1, 'GET /tours/undefined/price': 2, 'GET /tours/#/bookings': 1 },
});

const ratesWith = (line) =>
  edited(['rates'], 'main.py', [
    ['from fastapi import FastAPI', 'import asyncio, os\nfrom fastapi import FastAPI, Response'],
    [RATE, `${line}\n    ${RATE}`],
  ]);

export const EVERYDAY = {
  'healthy-rush': rush(10, { 'GET /tours?page=#': 20, 'GET /tours/#/price': 20 }, COPED),
  'release-missing-setting': badRelease('reads a variable that production lacks: each booking throws', [
    ['voucher=os.urandom(20000).hex()', 'voucher=os.environ["VOUCHER_PREFIX"] + os.urandom(20000).hex()'],
  ]),
  'release-slow': badRelease(
    'asks for the exchange rate once for each of 40 tours: the list takes six seconds',
    [
      [
        TITLES,
        `prices = [(tour.title, 40 * rates.get("/rates/USD").json()["rate"]) for tour in db.query(Tour)]
    return prices[int(page):][:10]`,
      ],
    ],
    {
      pattern: 'latency-spike',
      also: ['faulty-release'],
      setUp: ratesWith('await asyncio.sleep(0.15)'),
    },
  ),
  'rates-answer-changed': switched({
    fault:
      '{culprits} renames a field of its answers, on which the unchanged applications throw; later undone',
    pattern: 'version-skew',
    pick: 'rates',
    culpritsAccepted: ['rates', ...APPS],
    setUp: ratesWith(`if os.path.exists("${SWITCH}"): return {"currency": currency, "mid": 1.08}`),
  }),
  'rates-answers-503': switched({
    fault: '{culprits} stays up and answers each request with 503',
    pattern: 'cascading-failure',
    also: ['zombie-process'],
    notes: 'The catalogue has no pattern for a third party that answers with errors.',
    pick: 'rates',
    setUp: ratesWith(`if os.path.exists("${SWITCH}"): return Response(status_code=503)`),
  }),
};
