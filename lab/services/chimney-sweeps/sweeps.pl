#!/usr/bin/perl
# Visits of chimney sweeps: the site (`prefork`) and its jobs (`minion worker`), one Mojolicious application.
use Mojolicious::Lite -signatures;
use Cache::Memcached::Fast;
use Mojo::Pg;

my $dsn = "postgresql://sweeps:$ENV{DB_PASSWORD}\@$ENV{DB_HOST}/sweeps?connect_timeout=4";
app->log->level('info');
app->secrets(['soot']);
app->ua->connect_timeout(2)->request_timeout(4);
plugin Minion => {Pg => $dsn};

helper pg    => sub { state $pg    = Mojo::Pg->new($dsn) };
helper cache => sub { state $cache = Cache::Memcached::Fast->new({servers => ['cache:11211'], io_timeout => 0.5}) };

hook before_dispatch => sub ($c) { $c->stash(started => Mojo::Util::steady_time) };
hook after_dispatch => sub ($c) {
  my $ms = 1000 * (Mojo::Util::steady_time - $c->stash('started'));
  $c->log->info(sprintf '%s %s %d %.0fms', $c->req->method, $c->req->url->path, $c->res->code // 200, $ms);
};

app->minion->backoff(sub ($retries) { 3 + 2 * $retries });
app->minion->on(worker => sub ($minion, $worker) {
  $worker->on(dequeue => sub ($worker, $job) {
    $job->on(failed => sub ($job, $error) { chomp $error; app->log->error("Job @{[$job->id]} (@{[$job->task]}) failed: $error") });
  });
});
app->minion->add_task(plan_visit => sub ($job, $id) {
  my $db    = app->pg->db;
  my $visit = $db->select('visits', '*', {id => $id})->hash;
  my $res   = app->ua->get("$ENV{ROUTES_URL}/travel/$visit->{district}")->result;
  die "routes answered @{[$res->code]} @{[$res->message]}" unless $res->is_success;
  $db->update('visits', {minutes => $res->json->{minutes}, state => 'planned'}, {id => $id});
  app->log->info("Planned visit $id in district $visit->{district}");
});

get '/districts/:id' => sub ($c) {
  my $id       = $c->param('id');
  my $district = $c->cache->get("district:$id");
  unless ($district) {
    $district = $c->pg->db->select('districts', ['id', 'name', 'fee'], {id => $id})->hash or return $c->reply->not_found;
    $c->cache->set("district:$id", $district, 20) or $c->log->warn("Could not store district:$id in memcached");
  }
  $c->render(json => $district);
};

get '/quotes/:id' => sub ($c) {
  $c->render_later;
  $c->ua->get_p("$ENV{ROUTES_URL}/travel/" . $c->param('id'))->then(sub ($tx) {
    $c->render(json => {fee => 60 + $tx->result->json->{minutes}});
  })->catch(sub ($error) {
    $c->log->error("GET $ENV{ROUTES_URL}/travel failed: $error");
    $c->render(json => {error => 'try again later'}, status => 502);
  });
};

get '/districts/:id/visits' => sub ($c) {
  my $visits = $c->pg->db->select('visits', '*', {district => $c->param('id')}, {limit => 20})->hashes;
  $c->render(json => $visits);
};

post '/districts/:id/visits' => sub ($c) {
  my $district = $c->param('id');
  if ($district > 37) {
    $c->log->warn("Validation failed: district $district is not served");
    return $c->render(json => {error => 'not served'}, status => 422);
  }
  my $id  = $c->pg->db->insert('visits', {district => $district}, {returning => 'id'})->hash->{id};
  my $job = $c->minion->enqueue(plan_visit => [$id], {attempts => 4});
  $c->log->info("Booked visit $id, job $job");
  $c->render(json => {id => $id}, status => 201);
};

get '/certificates/:id' => sub ($c) {
  my $fee = $c->pg->db->select('districts', ['fee'], {id => $c->param('id')})->hash->{fee};
  $c->render(json => {fee => $fee});
};

app->log->info("Starting sweeps $ENV{RELEASE}");
app->start;
