// The programs that the benchmark compares with. Each function returns rows of its table.
import { measureCommand, versionOf } from './measure-command.mjs';
import { medianCost } from './table.mjs';

export const ABSENT_TEXT = 'a text that is not there';
const ROUNDS = 3;

const PARSE_LOOP = `
  import { createReadStream } from 'node:fs';
  let rest = '';
  let count = 0;
  for await (const chunk of createReadStream(process.argv[1], { encoding: 'utf8', highWaterMark: 1 << 20 })) {
    const lines = (rest + chunk).split('\\n');
    rest = lines.pop();
    for (const line of lines) JSON.parse(line);
    count += lines.length;
  }
  console.log(count);`;

function measure(command, expectedStatus, rounds = ROUNDS) {
  const runs = Array.from({ length: rounds }, () => measureCommand(command, expectedStatus));
  return { ...medianCost(runs), output: runs[0].output };
}

export function parseLoopRow(jsonFile) {
  const cost = measure([process.execPath, '--input-type=module', '-e', PARSE_LOOP, jsonFile]);
  return {
    program: 'JSON.parse loop',
    task: 'parse each line, JSON',
    ...cost,
    result: `${cost.output} lines`,
  };
}

/** The rows of a program on the PATH, or one that says how to install it. */
function peerRows(name, program, install, measureRows) {
  const version = versionOf(program);
  if (version === undefined)
    return [{ program: name, task: `${program} is not on the PATH`, result: install }];
  return measureRows().map((row) => ({ program: `${name} ${version}`, ...row }));
}

const NO_MATCH_STATUS = 1;

export function ripgrepRows(file, kind) {
  return peerRows('ripgrep', 'rg', 'brew install ripgrep, or apt install ripgrep', () => {
    const command = ['rg', '--no-config', '--count', '--include-zero', '-F', ABSENT_TEXT, file];
    const cost = measure(command, NO_MATCH_STATUS);
    return [{ task: `search for absent text, ${kind}`, ...cost, result: `${cost.output} lines` }];
  });
}

/** What people type first: the lines that look like errors, without their numbers, counted. */
export function errorPipelineRows(path, kind) {
  const script = `rg --no-config -zIi 'error|fatal|exception' "$1" | rg --no-config --passthru -r '*' '(?-u)\\w*\\d\\w*' |
    sort | uniq -c | sort -rn | wc -l`;
  return peerRows('ripgrep', 'rg', 'brew install ripgrep, or apt install ripgrep', () => {
    const cost = measure(['sh', '-c', script, 'sh', path]);
    return [{ task: `count errors with sort and uniq, ${kind}`, ...cost, result: `${cost.output} groups` }];
  });
}

/** lnav indexes the file and counts its records by level. It keeps its settings in `home`. */
export function lnavRows(file, kind, home) {
  return peerRows('lnav', 'lnav', 'brew install lnav, or apt install lnav', () => {
    const sql = ';SELECT sum(records) FROM (SELECT count(*) AS records FROM all_logs GROUP BY log_level)';
    const command = ['env', `HOME=${home}`, `XDG_CONFIG_HOME=${home}`, 'lnav', '-n', '-r', '-c', sql, file];
    const cost = measure(command, 0, 1);
    return [
      { task: `count by level, ${kind}`, ...cost, result: `${/\d*$/.exec(cost.output)[0] || 0} records` },
    ];
  });
}

const quoted = (path) => `'${path.replaceAll("'", "''")}'`;

/** DuckDB groups the `line` of a query's rows, with the words that have digits masked. */
function duckDbRows(source, kind) {
  return peerRows(
    'DuckDB',
    'duckdb',
    'brew install duckdb, or conda install -c conda-forge duckdb-cli',
    () => {
      const sql = `SET autoinstall_known_extensions = false;
      SELECT count(*), sum(records) FROM (
        SELECT regexp_replace(line, '\\w*\\d\\w*', '<*>', 'g') AS template, count(*) AS records
        FROM (${source}) GROUP BY template)`;
      const cost = measure(['duckdb', '-init', '/dev/null', '-csv', '-noheader', '-c', sql]);
      const [groups, lines] = cost.output.split(',');
      return [{ task: `group by template, ${kind}`, ...cost, result: `${lines} lines in ${groups} groups` }];
    },
  );
}

export function duckDbMessageRows(jsonFile) {
  const columns = "{msg: 'VARCHAR', message: 'VARCHAR'}";
  return duckDbRows(
    `SELECT coalesce(msg, message) AS line FROM read_ndjson(${quoted(jsonFile)}, columns = ${columns})`,
    'JSON',
  );
}

export function duckDbLineRows(files, kind) {
  const source = `FROM read_csv([${files.map(quoted)}], columns = {line: 'VARCHAR'}, auto_detect = false, header = false,
    delim = '\x01', quote = '', escape = '', strict_mode = false, ignore_errors = true)`;
  return duckDbRows(source, kind);
}
