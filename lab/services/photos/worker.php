<?php
// Resizes the photos that one job server hands out; connects anew after an error. Ends after ten minutes.
//   php worker.php SERVER
require __DIR__ . '/common.php';

$server = $argv[1];
$end = time() + 600;
pcntl_async_signals(true);
pcntl_signal(SIGTERM, function () use (&$end) {
    $end = 0;
});
say('INFO', 'Worker started', ['server' => $server, 'pid' => getmypid()]);
while (time() < $end) {
    $worker = new GearmanWorker();
    $worker->setTimeout(4000);
    try {
        $worker->addServer($server, 4730);
        $worker->addFunction('resize', 'resize');
        // A wait without a job is no error, as long as the server still answers.
        while (time() < $end && ($worker->work() || ($worker->returnCode() === GEARMAN_TIMEOUT && answers($server))));
        if ($end > 0) throw new GearmanException($worker->error() ?: "return code {$worker->returnCode()}");
    } catch (GearmanException $error) {
        say('ERROR', "Gearman error, reconnecting: {$error->getMessage()}", ['server' => $server]);
        sleep(3);
    }
}
say('INFO', 'Worker stopped', ['server' => $server]);

function answers(string $server): bool
{
    $client = new GearmanClient();
    $client->setTimeout(3000);
    $client->addServer($server, 4730, false);
    return $client->ping('ping') ?: throw new GearmanException($client->error() ?? '');
}

function resize(GearmanJob $job): string
{
    $start = microtime(true);
    usleep(random_int(100_000, 400_000));
    $ms = (int) (1000 * (microtime(true) - $start));
    say('INFO', 'Photo resized', ['photo' => $job->workload(), 'job' => $job->handle(), 'ms' => $ms]);
    return 'done';
}
