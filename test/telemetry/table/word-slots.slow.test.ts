import { describe, expect, it } from 'vitest';
import { findDifferences, queryLogs, querySql } from '#index';
import { readRequestColumn } from '#telemetry/table/requests/request-column';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { ask } from '../spans/agents/fixtures.ts';
import { at, logOf } from './compare-readings.ts';
import { expectAgreement } from './expect-agreement.ts';
import { readTable } from './read-table.ts';

const COUNT = 4_000;
const word = (i: number) =>
  [...(50_000 + i * 7_919).toString(20)].map((c) => 'bcdfghjlmnqrstvxzaou'[Number.parseInt(c, 20)]).join('');
const access = (i: number, path: string, status = 200, agent = 'Mozilla') =>
  `10.0.0.${i % 9} - - [01/Mar/2026:${at(i).slice(11, 19)} +0000] "GET ${path} HTTP/1.1" ${status} 512 "-" "${agent}"`;
const json = (i: number, members: object) => JSON.stringify({ time: at(i), level: 'info', ...members });
const signIn = (i: number, name = word(i)) => `${at(i)} INFO auth - ${name} signed in from 10.0.0.${i % 9}`;
const pageOf = async (log: string) => (await ask('analyze_logs', { 'app.log': log })).text;
const pathsOf = (log: string) => [temporaryFolder({ 'app.log': log })];

const SHAPES = {
  paths: (i) => access(i, `/shop/${word(i)}/item`),
  'two parts of a path': (i) => access(i, `/${word(i % 1_009)}/${word(i)}`),
  'user names': (i) => signIn(i),
  'names in another script': (i) =>
    signIn(
      i,
      word(i).replace(/./g, (c) => String.fromCharCode(c.charCodeAt(0) + 975)),
    ),
  'the names of services': (i) => `${at(i).replace('Z', '+00:00')} ${word(i % 900)} cron[7]: job ${i} done`,
  'JSON messages': (i) => json(i, { msg: `cart of ${word(i)} saved` }),
  'JSON keys': (i) => json(i, { msg: 'stock changed', stock: { [word(i)]: i } }),
  'logfmt keys': (i) => `time=${at(i)} level=info msg=counted ${word(i)}=${i}`,
  'the rows of a table': (i) => (i ? `${at(i)},INFO,cart of ${word(i)} saved` : 'time,level,message'),
  'the first line of a stack trace': (i) =>
    `${at(i)} ERROR no cart for ${word(i)}\na.OddException: x\n\tat a.B.c(B.java:1)`,
};

describe('words that make too many forms', () => {
  it.each(Object.entries(SHAPES))('become slots in %s, and each record stays as it is', async (_, line) => {
    const { table } = await expectAgreement(logOf(COUNT, line));
    expect(table.forms.length).toBeLessThan(COUNT / 4);
    expect(table.forms.some(({ slots }) => slots.some(({ word }) => word))).toBe(true);
  });

  it('stay in a log with few forms', async () => {
    const { table } = await readTable({ 'app.log': logOf(COUNT, (i) => signIn(i, word(i % 300))) });
    expect(table.forms.flatMap(({ slots }) => slots.filter(({ word }) => word))).toEqual([]);
  });

  it('leave the few words beside them fixed', async () => {
    const verbs = ['opened', 'saved', 'shared', 'printed'];
    const log = logOf(COUNT, (i) => `${at(i)} INFO app - user ${word(i)} ${verbs[i % 4]} a report`);
    const { groups } = await queryLogs({ paths: pathsOf(log), group_by: 'template' });
    expect(groups.map(({ count }) => count)).toEqual(verbs.map(() => COUNT / 4));
  });

  it('are found, counted and read as fields', async () => {
    const name = (i: number) => (i % 1_000 === 907 ? 'zora' : word(i));
    const paths = pathsOf(logOf(COUNT, (i) => `${at(i)} INFO app - saved user=${name(i)}`));
    const total = 4;
    expect((await queryLogs({ paths, text: 'zora' })).total).toBe(total);
    expect((await queryLogs({ paths, where: [`user=${word(3_500)}`] })).total).toBe(1);
    const { rows } = await querySql({
      paths,
      sql: "SELECT count(DISTINCT attr(attrs, 'user')), count(DISTINCT message) FROM logs",
    });
    const distinct = new Set(Array.from({ length: COUNT }, (_, i) => name(i))).size;
    expect(rows).toEqual([[distinct, distinct]]);
  });

  it.each([
    ['JSON keys', `stock.${word(3_500)}`],
    ['logfmt keys', word(3_500)],
  ])('are fields of their own as %s', async (shape, field) => {
    const paths = pathsOf(logOf(COUNT, SHAPES[shape]));
    expect((await queryLogs({ paths, where: [`${field}>0`] })).total).toBe(1);
    const { rows } = await querySql({ paths, sql: `SELECT sum(attr(attrs, '${field}')) FROM logs` });
    expect(rows).toEqual([[3_500]]);
  });
});

describe('the page of a log with such words', () => {
  it('gives a plain all-clear', async () => {
    expect(await pageOf(logOf(COUNT, SHAPES.paths))).toMatch(/^No failure found in 4000 records/);
  });

  it('does not count the other names of an error that it has not read', async () => {
    const page = await pageOf(
      logOf(COUNT, (i) => `${at(i)} ERROR auth - no session for ${word(i)} on the gateway`),
    );
    expect(page).toMatch(/\(others have \w+, \w+, \w+ and more\)/);
  });

  it('names the one path that fails', async () => {
    const log = logOf(COUNT, (i) =>
      i > 3_000 && i % 5 === 0 ? access(i, '/shop/teapot/item', 500) : SHAPES.paths(i),
    );
    expect(await pageOf(log)).toMatch(/199x.*GET \/shop\/teapot\/item/);
  });

  it.each([
    ['path', (i, name) => access(i, `/shop/${name}/item`, 500), SHAPES.paths],
    ['user', (i, name) => `${at(i)} ERROR auth - no session for ${name} on the gateway`, signIn],
  ])('names the %s that fails most, among many that fail once', async (_, failure, usual) => {
    const line = (i: number) =>
      i % 2 ? usual(i) : failure(i, i > 3_000 && i % 4 === 0 ? 'teapot' : word(i));
    expect(await pageOf(logOf(COUNT, line))).toMatch(/teapot 249x from 00:50:04, other words 1,751x/);
  });

  it.each(['disk quota exceeded', 'connection was refused', 'out of memory'])(
    'shows "%s" among lines of any words',
    async (text) => {
      const line = (i: number) =>
        `${at(i)} INFO chat - ${i === 3_900 ? text : [i, i + 7, i * 3].map(word).join(' ')}`;
      expect(await pageOf(logOf(COUNT, line))).toContain(text);
    },
  );
});

describe('frequent and telling words among thousands', () => {
  const failure = (i: number, name: string) => `${at(i)} ERROR auth - no session for ${name} on the gateway`;

  it('are named, up to three', async () => {
    const name = (i: number) => (i > 2_000 && i % 10 < 2 ? ['alice', 'bobby'][i % 10] : word(i));
    expect(await pageOf(logOf(COUNT, (i) => failure(i, name(i))))).toMatch(
      /bobby 200x from [\d:]+, alice 199x from [\d:]+, other words 3,601x/,
    );
  });

  it('have a row for each failure', async () => {
    const states = ['unreachable', 'refused', 'crashed', 'deadlock'];
    const state = (i: number) => (i > 3_000 && i % 200 === 0 ? states[(i / 200) % 4] : word(i + 9));
    const page = await pageOf(
      logOf(COUNT, (i) => `${at(i)} INFO jobs - job ${word(i)} finished with state ${state(i)}`),
    );
    for (const name of states) expect(page).toMatch(new RegExp(`job \\w+ finished with state ${name}`));
    expect(page).not.toContain('(state: ');
  });

  it('set a run apart from its baseline, with the count that grep gives', async () => {
    const run = (isBad: boolean) =>
      pathsOf(
        logOf(COUNT, (i) => signIn(i, (isBad ? i > 2_000 && i % 5 === 0 : i === 100) ? 'fallback' : word(i))),
      );
    const answer = await findDifferences({ paths: run(true), baseline_paths: run(false) });
    expect(JSON.stringify(answer.differences[0])).toMatch(/fallback.*\b399\b.*\b1\b/);
  });
});

describe('a word that is a slot', () => {
  it('does not take requests from a route that has it fixed', async () => {
    // The second client has its own forms, in which the word is a slot before it first asks for the route.
    const line = (i: number) =>
      i % 100 === 0 ? access(i, '/checkout', 200, i < 3_000 ? 'curl' : 'Mozilla') : access(i, `/${word(i)}`);
    const { access: table, rows } = await readTable({ 'app.log': logOf(COUNT, line) });
    const { kindOf } = await readRequestColumn(table);
    const routes = rows.map((row) => kindOf(row)?.route);
    expect(routes.filter((route) => route === 'GET /checkout')).toHaveLength(COUNT / 100);
    expect(routes.at(-1)).toBe('GET /*');
  });

  it('is never the name of a secret', async () => {
    const line = (i: number) =>
      `${at(i)} INFO app - set ${i > 3_000 ? 'password' : word(i)}=${i > 3_000 ? 7_654_321 : i} now`;
    const paths = pathsOf(logOf(COUNT, line));
    expect((await queryLogs({ paths, where: ['password=7654321'] })).total).toBe(0);
    const { rows } = await querySql({
      paths,
      sql: "SELECT count(*) FROM logs WHERE message || attrs LIKE '%7654321%'",
    });
    expect(rows).toEqual([[0]]);
  });
});
