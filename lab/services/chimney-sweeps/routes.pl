#!/usr/bin/perl
# How long a sweep needs to a district. The file /srv/delay holds how many seconds an answer takes.
use Mojolicious::Lite -signatures;
use Mojo::File 'path';

app->log->level('info');

get '/travel/:district' => sub ($c) {
  my $seconds = (-e '/srv/delay' ? path('/srv/delay')->slurp : 0.03) * (0.5 + rand);
  my $tx      = $c->render_later->tx;
  Mojo::IOLoop->timer($seconds => sub {
    $c->log->info(sprintf 'GET %s 200 %.0fms', $tx->req->url->path, 1000 * $seconds);
    $c->render(json => {minutes => 5 + $c->param('district') % 17});
  });
};

app->start;
