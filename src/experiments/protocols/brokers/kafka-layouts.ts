/**
 * Where the requests and responses of Kafka's clients have their topics, offsets and errors.
 *
 * A layout lists fields as far as they matter. A number is a count of bytes to skip, `s` a string to skip, `[ … ]`
 * an array of structures and `( … )` an array of plain values. `kafka-fields.ts` reads the other names. After `@`
 * come the versions that have the field: `@3-` from 3 on, `@-3` up to 3.
 */

import type { Meaning } from '../../events/meaning.ts';

export interface Field {
  readonly type: string;
  readonly from: number;
  readonly to: number;
  /** For an array, the fields of each item. */
  readonly items: Field[];
}

export interface Api {
  readonly access: Meaning['access'];
  /** The first version with compact lengths and tagged fields. */
  readonly flexible: number;
  /** The last version whose layout is known. */
  readonly latest: number;
  readonly request: readonly Field[];
  readonly response: readonly Field[];
}

function parse(layout: string): Field[] {
  const top: Field[] = [];
  const open = [top];
  for (const word of layout.split(' ').filter(Boolean)) {
    const [type = '', range = '-'] = word.split('@');
    const [from, to] = range.split('-');
    const field: Field = { type, from: Number(from), to: to ? Number(to) : Infinity, items: [] };
    if (type === ']' || type === ')') open.pop();
    else open.at(-1)?.push(field);
    if (type === '[' || type === '(') open.push(field.items);
  }
  return top;
}

function api(
  access: Api['access'],
  flexible: number,
  latest: number,
  request: string,
  response: string,
): Api {
  return { access, flexible, latest, request: parse(request), response: parse(response) };
}

/** The layout of a topic that is given by name before `version`, and by id from then on. */
const topicIdFrom = (version: number): string => `topic@-${version - 1} topicId@${version}-`;

const TOPIC = topicIdFrom(13);
const COMMITTED = `${topicIdFrom(10)} [ partition offset 4@5- s error ]`;
const RESULTS = '[ partition error ]';

export const APIS: Readonly<Record<string, Api>> = {
  Produce: api(
    'write',
    9,
    13,
    `s@3- acks 4 [ ${TOPIC} [ partition records ] ]`,
    `[ ${TOPIC} [ partition error offset 8@2- 8@5- [@8- 4 s ] message@8- ] ]`,
  ),
  Fetch: api(
    'read',
    12,
    18,
    `4@-14 8 4@3- 1@4- 8@7- [ ${TOPIC} [ partition 4@9- offset 4@12- 8@5- 4 ] ]`,
    `4@1- error@7- 4@7- [ ${TOPIC} [ partition error 8 8@4- 8@5- [@4- 16 ] 4@11- records ] ]`,
  ),
  ListOffsets: api(
    'read',
    6,
    11,
    '4 1@2- [ topic [ partition 4@4- 8 4@-0 ] ]',
    '4@2- [ topic [ partition error (@-0 8 ) 8@1- offset@1- 4@4- ] ]',
  ),
  Metadata: api(
    'none',
    9,
    13,
    '[ 16@10- topic ]',
    '4@3- [ 4 s 4 s@1- ] s@2- 4@1- [ topicError topic newId@10- 1@1- [ error 8 4@7- ( 4 ) ( 4 ) (@5- 4 ) ] 4@8- ] error@13-',
  ),
  OffsetCommit: api(
    'write',
    8,
    10,
    `group 4@1- s@1- s@7- 8@2-4 [ ${topicIdFrom(10)} [ partition offset 4@6- 8@1-1 s ] ]`,
    `4@3- [ ${topicIdFrom(10)} ${RESULTS} ]`,
  ),
  OffsetFetch: api(
    'read',
    6,
    10,
    `group@-7 [@-7 topic ( 4 ) ] [@8- group s@9- 4@9- [ ${topicIdFrom(10)} ( 4 ) ] ]`,
    `4@3- [@-7 ${COMMITTED} ] error@2-7 [@8- s [ ${COMMITTED} ] error ]`,
  ),
  OffsetDelete: api('write', 1, 0, 'group [ topic [ partition ] ]', `error 4 [ topic ${RESULTS} ]`),
  FindCoordinator: api(
    'none',
    3,
    6,
    'name@-3 1@1- (@4- name )',
    '4@1- error@-3 message@1-3 [@4- s 4 s 4 error message ]',
  ),
  JoinGroup: api('write', 6, 9, 'group', '4@2- error generation'),
  Heartbeat: api('none', 4, 4, 'group generation', '4@1- error'),
  LeaveGroup: api('write', 4, 5, 'group', '4@1- error'),
  SyncGroup: api('write', 4, 5, 'group generation', '4@1- error'),
  ConsumerGroupHeartbeat: api('none', 0, 1, 'group', '4 error message'),
  SaslHandshake: api('none', Infinity, 1, 'name', 'error'),
  SaslAuthenticate: api('none', 2, 2, 'login', 'error message'),
  ApiVersions: api('none', 3, Infinity, '', 'error'),
  CreateTopics: api(
    'write',
    5,
    7,
    '[ topic 6 [ 4 ( 4 ) ] [ s s ] ]',
    '4@2- [ topic newId@7- error message@1- 6@5- [@5- s s 3 ] ]',
  ),
  DeleteTopics: api('write', 4, 6, '(@-5 topic ) [@6- topic 16 ]', '4@1- [ topic 16@6- error message@5- ]'),
  InitProducerId: api('none', 2, 5, 'name', '4 error'),
  AddPartitionsToTxn: api(
    'write',
    3,
    5,
    'transaction@-3 10@-3 [@-3 topic ( 4 ) ] [@4- transaction 11 [ topic ( 4 ) ] ]',
    `4 [@-3 topic ${RESULTS} ] error@4- [@4- s [ topic ${RESULTS} ] ]`,
  ),
  AddOffsetsToTxn: api('write', 3, 4, 'transaction 10 group', '4 error'),
  EndTxn: api('write', 3, 5, 'transaction 10 commit', '4 error'),
  TxnOffsetCommit: api(
    'write',
    3,
    6,
    `s group 10 4@3- s@3- s@3- [ ${topicIdFrom(6)} [ partition offset 4@2- s ] ]`,
    `4 [ ${topicIdFrom(6)} ${RESULTS} ]`,
  ),
};
