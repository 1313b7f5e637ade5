// Everyday incidents of the system `flask-mongo`.
import { run } from '../../network.mjs';
import { APPS } from '../sites/site.mjs';
import { edited, everyday, inMemory, reloadNginx } from './shared.mjs';

const FILE = 'tracking.py';
const SHOW = 'return db.parcels.find_one({"_id": number}) or abort(404)';
const showing = (more) => [
  [SHOW, `parcel = db.parcels.find_one({"_id": number}) or abort(404)\n    return {**parcel, ${more}}`],
];
const CONNECT = `from datetime import datetime
from pymongo import MongoClient
db = MongoClient("mongodb://app:parcels@db1,db2,db3/?replicaSet=parcels&w=majority").parcels`;
const INDEX = 'db.scans.create_index("parcel")';
const OLD_SCANS = `db.parcels.aggregate([
  {"$project": {"_id": 0, "parcel": {"$range": [1000, 1600]}}}, {"$unwind": "$parcel"}, {"$out": "scans"}])`;

const mongo = (lab, lines) =>
  run(lab.host('visitors'), ['/usr/bin/python3', '-c', `${CONNECT}\n${lines}`], { seconds: 120 });

export function everydayScenarios(stop, primary) {
  const { badRelease, rush, scaledDownAndUp, scenario } = everyday({
    file: FILE,
    restart: async (lab, host) => {
      await stop(lab, host);
      await lab.startHost(host);
    },
    oddities: { 'GET /parcels?page=last': 1, 'GET /parcels/undefined': 2, 'GET /parcels/#/scans': 1 },
  });
  const scenarios = {
    'healthy-scaled-down-and-up': scaledDownAndUp(stop),
    'release-cannot-serialize': badRelease(
      "adds a parcel's last scan to its page, with an id that JSON cannot hold: the pages of scanned parcels throw",
      showing('"scan": db.scans.find_one({"parcel": number}, {"signature": 0})'),
    ),
    'import-writes-texts': scenario({
      fault:
        'an import into {culprits} writes the dates of half of the parcels as texts, on which unchanged pages throw; later mended',
      pattern: 'poison-message',
      also: ['data-corruption'],
      pick: primary,
      culpritsAccepted: ['db1', 'db2', 'db3', ...APPS],
      setUp: edited(APPS, FILE, showing('"due": parcel.get("due", parcel["seen"]).isoformat()')),
      inject: (lab) =>
        mongo(lab, 'db.parcels.update_many({"_id": {"$mod": [2, 1]}}, {"$set": {"due": "03/01/2027"}})'),
      heal: (lab) => mongo(lab, 'db.parcels.update_many({}, {"$unset": {"due": 1}})'),
    }),
    'index-dropped': scenario({
      fault:
        "a clean-up on {culprits} drops an index that is in use: each parcel's page reads all scans, and most pass their time limit; later made again",
      pattern: 'latency-spike',
      pick: primary,
      setUp: (lab) => {
        edited(
          APPS,
          FILE,
          showing('"scans": db.scans.count_documents({"parcel": number}, maxTimeMS=100)'),
        )(lab);
        const { startLoad } = lab;
        lab.startLoad = () => {
          mongo(lab, `${OLD_SCANS}\n${INDEX}`);
          return startLoad();
        };
      },
      inject: (lab) => mongo(lab, 'db.scans.drop_index("parcel_1")'),
      heal: (lab) => mongo(lab, INDEX),
    }),
    'proxy-wrong-port': scenario({
      fault:
        'nginx on {culprits} is reloaded with a wrong port for both applications; later with the right one',
      pattern: 'faulty-release',
      pick: 'www',
      inject: (lab) => reloadNginx(lab, ':8000;', ':8080;'),
      heal: (lab) => reloadNginx(lab, ':8080;', ':8000;'),
    }),
    'rush-on-slow-page': rush(
      18,
      { 'GET /parcels/#/label': 40 },
      {
        fault:
          'a mailing sends a crowd to a page that takes three seconds: more than the threads of {culprits} can serve',
        pattern: 'throughput-collapse',
        also: ['latency-spike', 'thundering-herd', 'connection-exhaustion'],
        pick: APPS,
        culpritsAccepted: [...APPS, 'www'],
        after: 30,
        setUp: edited(APPS, FILE, [
          ['import os', 'import os\nimport time'],
          [
            SHOW,
            `${SHOW}\n\n\n@app.get("/parcels/<int:number>/label")\ndef label(number):\n    time.sleep(3)\n    return show_parcel(number)`,
          ],
        ]),
      },
    ),
  };
  return inMemory(scenarios);
}
