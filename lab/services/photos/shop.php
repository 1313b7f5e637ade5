<?php
// A photo shop: queues each upload at the job servers in turn, and at the other one when that fails.
//   php shop.php COUNT MILLISECONDS_BETWEEN
require __DIR__ . '/common.php';

$clients = [];
for ($i = 0; $i < $argv[1]; $i++) {
    usleep($argv[2] * 1000);
    $photo = bin2hex(random_bytes(4));
    foreach ($i % 2 ? array_reverse(SERVERS) : SERVERS as $server) {
        try {
            $client = $clients[$server] ??= connect($server);
            $handle = $client->doBackground('resize', $photo, $photo);
            if ($client->returnCode() !== GEARMAN_SUCCESS) throw new GearmanException($client->error() ?? '');
            say('INFO', 'Photo queued', ['photo' => $photo, 'job' => $handle]);
            continue 2;
        } catch (GearmanException $error) {
            unset($clients[$server]);
            say('ERROR', "Could not queue photo: {$error->getMessage()}", ['photo' => $photo, 'server' => $server]);
        }
    }
}

function connect(string $server): GearmanClient
{
    $client = new GearmanClient();
    $client->setTimeout(3000);
    $client->addServer($server, 4730, false);
    return $client;
}
