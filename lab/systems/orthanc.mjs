// Orthanc: two clinics take pictures from scanners and route each to an archive, one as its peer by HTTP, one by DICOM.
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const ARCHIVE = 'archive';
const ROUTES = { 'clinic-east': 'SendToPeer', 'clinic-west': 'SendToModality' };
const CLINICS = Object.keys(ROUTES);
const SERVERS = [ARCHIVE, ...CLINICS];
const CLIENT = 'scanners';
const SETTINGS = '/srv/orthanc.json';
const DATA = '/srv/data';
const SECRET = 'femur';
const TIMES = { seconds: 30, after: 18 };
const rest = (name, path) => `curl -sSf -m 4 -u staff:${SECRET} http://${name}:8042${path}`;
/** Sends a new picture of a patient (a word of the shell) to a clinic. */
const scan = (name, patient) =>
  `sed "s/PATIENT/${patient}/" /srv/picture.txt > /srv/$$.txt && dump2dcm -q +te +Ug /srv/$$.txt /srv/$$.dcm &&
storescu -to 4 -ta 4 -td 4 -aet SCANNER -aec ${name.toUpperCase()} ${name} 4242 /srv/$$.dcm`;

export const system = {
  name: 'orthanc',
  packages: ['orthanc', 'dcmtk', 'curl'],
  version: ['Orthanc', '--version'],
  logFormat:
    'Orthanc at its default level, warnings and errors: "Lmmdd HH:MM:SS.uuuuuu File.cpp:line] message"; the scanners: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, CLIENT], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, DATA, '64m');
      configure(host);
    }
    for (const [name, send] of Object.entries(ROUTES))
      writeFile(
        lab.host(name),
        '/srv/route.lua',
        `function OnStoredInstance(id) ${send}(id, '${ARCHIVE}') end\n`,
      );
    writeFile(lab.host(CLIENT), '/srv/picture.txt', PICTURE);
    writeFile(lab.host(CLIENT), '/srv/pixels', Buffer.alloc(128 * 128, 90));
  },
  startHost(lab, host) {
    if (host.name !== CLIENT) lab.start(host, ['Orthanc', SETTINGS]);
  },
  ready: (lab) => lab.until('all answer', () => SERVERS.every((name) => ask(lab, name, '/system'))),
  load(lab) {
    const scans = CLINICS.map((name) => [`send to ${name}`, scan(name, `${name}-$i`)]);
    const errands = { ...Object.fromEntries(scans), [`search ${ARCHIVE}`]: rest(ARCHIVE, '/studies') };
    runErrands(lab, lab.host(CLIENT), errands, { everySeconds: 2 });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: terminate }),
    'healthy-busy-morning': planned(
      '30 more pictures for each clinic, then studies exported and deleted',
      (lab) => {
        for (const name of CLINICS)
          for (let n = 0; n < 30; n += 1)
            run(lab.host(CLIENT), ['sh', '-c', scan(name, `${name}-screening-${n}`)]);
        for (const study of JSON.parse(ask(lab, ARCHIVE, '/studies')).slice(0, 10)) {
          ask(lab, ARCHIVE, `/studies/${study}/archive -o /srv/export.zip`);
          ask(lab, ARCHIVE, `/studies/${study} -X DELETE`);
        }
      },
    ),
    crash: crash(ARCHIVE, TIMES),
    pause: pause(ARCHIVE, TIMES),
    isolate: cutOff('clinic-east', TIMES),
    'cut-pair': cutPair('clinic-west', ARCHIVE, {
      also: ['network-partition'],
      culpritsAccepted: ['clinic-west', ARCHIVE],
      ...TIMES,
    }),
    'crash-loop': crashLoop('clinic-west', {
      times: 7,
      spoil: (_lab, host) => configure(host, { LuaScripts: ['/srv/routes.lua'] }),
      mend: (_lab, host) => configure(host),
    }),
    'disk-full': fillDisk(ARCHIVE, DATA, TIMES),
    'wrong-password': {
      fault: '{culprits} restarted with a wrong password for the archive, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'clinic-east',
      ...TIMES,
      inject: (lab, [host]) => restartWith(lab, host, { OrthancPeers: peers('tibia') }),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'unknown-title': {
      fault: '{culprits} restarted with a DICOM title that the archive does not admit, later with its own',
      pattern: 'tls-auth-failure',
      pick: 'clinic-west',
      ...TIMES,
      inject: (lab, [host]) => restartWith(lab, host, { DicomAet: 'ORTHANC' }),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'patients-at-maximum': {
      fault:
        '{culprits} has as many patients as it may keep, all protected from recycling; later they are released',
      pattern: 'limit-reached',
      pick: ARCHIVE,
      ...TIMES,
      setUp: (lab) => configure(lab.host(ARCHIVE), { MaximumPatientCount: 10 }),
      inject: (lab) => protect(lab, 1),
      heal: (lab) => protect(lab, 0),
    },
  },
};

const ask = (lab, name, path) => lab.ask(lab.host(CLIENT), ['sh', '-c', rest(name, path)]);
const peers = (password) => ({ [ARCHIVE]: [`http://${ARCHIVE}:8042/`, 'staff', password] });

/** Until no new patient is left: one may take the place of another meanwhile. */
function protect(lab, flag) {
  const done = new Set();
  const next = () => JSON.parse(ask(lab, ARCHIVE, '/patients')).find((patient) => !done.has(patient));
  for (let patient = next(); patient !== undefined; patient = next()) {
    ask(lab, ARCHIVE, `/patients/${patient}/protected -X PUT -d ${flag}`);
    done.add(patient);
  }
}

async function restartWith(lab, host, changes) {
  await terminate(lab, host);
  configure(host, changes);
  lab.startHost(host);
}

function configure(host, changes = {}) {
  const modalities = (names) =>
    Object.fromEntries(names.map((name) => [name, [name.toUpperCase(), name, 4242]]));
  const role =
    host.name === ARCHIVE
      ? { DicomModalities: modalities(CLINICS), DicomAlwaysAllowStore: false, DicomAlwaysAllowEcho: false }
      : {
          DicomModalities: modalities([ARCHIVE]),
          OrthancPeers: peers(SECRET),
          LuaScripts: ['/srv/route.lua'],
        };
  const settings = {
    Name: host.name,
    DicomAet: host.name.toUpperCase(),
    StorageDirectory: DATA,
    IndexDirectory: DATA,
    RemoteAccessAllowed: true,
    AuthenticationEnabled: true,
    RegisteredUsers: { staff: SECRET },
    HttpTimeout: 5,
    DicomScuTimeout: 5,
    // A broken association is used again and again until it has been idle for so long.
    DicomAssociationCloseDelay: 1,
    ...role,
    ...changes,
  };
  writeFile(host, SETTINGS, JSON.stringify(settings, null, 2));
}

/** A grey square, as `dump2dcm` reads it. */
const PICTURE = `(0008,0016) UI =SecondaryCaptureImageStorage
(0008,0060) CS [OT]
(0010,0010) PN [PATIENT]
(0010,0020) LO [PATIENT]
(0028,0002) US 1
(0028,0004) CS [MONOCHROME2]
(0028,0010) US 128
(0028,0011) US 128
(0028,0100) US 8
(0028,0101) US 8
(0028,0102) US 7
(0028,0103) US 0
(7fe0,0010) OB =/srv/pixels
`;
