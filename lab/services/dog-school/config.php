<?php
// The files of Laravel's config/, by name.
$providers = ['Bus\Bus', 'Cache\Cache', 'Database\Database', 'Filesystem\Filesystem', 'Queue\Queue', 'Redis\Redis',
    'Foundation\Providers\ConsoleSupport', 'Translation\Translation', 'View\View'];

return [
    'app' => [
        'name' => 'Dog school',
        'env' => 'production',
        'debug' => false,
        'timezone' => 'UTC',
        'locale' => 'en',
        'providers' => [
            ...array_map(fn ($name) => "Illuminate\\{$name}ServiceProvider", $providers),
            App\RouteServiceProvider::class,
        ],
    ],
    'cache' => ['default' => 'redis', 'stores' => ['redis' => ['driver' => 'redis']], 'prefix' => 'cache'],
    'database' => [
        'default' => 'mysql',
        'connections' => ['mysql' => [
            'driver' => 'mysql',
            'host' => 'db',
            'database' => 'school',
            'username' => 'school',
            'password' => env('DATABASE_PASSWORD'),
        ]],
        'redis' => ['client' => 'phpredis', 'default' => ['host' => 'redis', 'port' => 6379, 'timeout' => 5, 'read_timeout' => 10]],
    ],
    'logging' => [
        'default' => 'single',
        'channels' => ['single' => ['driver' => 'single', 'path' => '/srv/log/laravel.log']],
    ],
    'queue' => [
        'default' => 'redis',
        'connections' => ['redis' => ['driver' => 'redis', 'queue' => 'default', 'retry_after' => 90]],
        'failed' => ['driver' => 'null'],
    ],
    'view' => ['paths' => [], 'compiled' => '/srv/storage'],
];
