// Everyday incidents of the system `laravel`.
import { run } from '../../network.mjs';
import { COPED, causing, everyday } from './shared.mjs';

const MIGRATION = 'alter table school.enrolments add reference varchar(8)';

export function everydayScenarios(release) {
  const { badRelease, rush } = everyday({
    file: 'index.php',
    restart: (_lab, host, isNew) => release(host, isNew ? { RELEASE: '2.6.0' } : {}),
    oddities: { 'GET /courses?pages=0': 1, 'GET /courses/undefined': 2, 'GET /courses/#/enrolments': 1 },
  });
  return {
    'healthy-rush': rush(
      6,
      { 'GET /courses': 15, 'GET /courses/#': 20, 'POST /courses/#/enrolments': 5 },
      COPED,
    ),
    'release-class-missing': badRelease('uses a class that it does not import: the list of courses throws', [
      ['return Course::limit(', "Log::withContext(['trace' => Str::uuid()]);\n        return Course::limit("],
    ]),
    'release-value-too-long': badRelease(
      'writes a reference that is too long for its new column for courses from 10 on: those enrolments throw',
      [["['course_id' => $id]", `['course_id' => $id, 'reference' => "COURSE-$id"]`]],
      {
        leadUp: (lab) =>
          run(lab.host('db'), ['mariadb', '--no-defaults', '-S', '/srv/db.sock', '-e', MIGRATION]),
      },
    ),
    'release-route-lost': badRelease('renames the route of a course, which its clients still ask for: 404', [
      ["Route::get('/courses/{id}'", "Route::get('/course/{id}'"],
    ]),
    'setting-redis-host': badRelease(
      'names a Redis host that does not exist',
      [["'host' => 'redis'", "'host' => 'redis-staging'"]],
      { file: 'config.php', ...causing('dns-failure') },
    ),
  };
}
