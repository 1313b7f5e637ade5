<?php
// A carrier's API under PHP's own server. While /srv/busy is there, a label takes some seconds.
usleep(file_exists('/srv/busy') ? random_int(3_000_000, 7_000_000) : random_int(20_000, 90_000));
header('Content-Type: application/json');
echo json_encode(['code' => bin2hex(random_bytes(6))]);
