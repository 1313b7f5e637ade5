<?php
// What the programs of the photo shop share: a log in Monolog's usual form, and the job servers.
const SERVERS = ['jobs1', 'jobs2'];

function say(string $level, string $message, array $context = []): void
{
    $time = (new DateTime())->format('Y-m-d\TH:i:s.uP');
    $channel = basename($_SERVER['SCRIPT_NAME'], '.php');
    echo "[$time] $channel.$level: $message " . json_encode($context, JSON_UNESCAPED_SLASHES) . " []\n";
}

// The programs log what libgearman has to say themselves: it need not come as a warning too.
error_reporting(E_ALL & ~E_WARNING);
