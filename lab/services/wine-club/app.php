<?php
// A wine club on Symfony: the site under PHP-FPM, or the console (`messenger:consume`). Release 1.9.0 keeps what it
// has printed; 1.9.1 sends a class of message that older releases lack.
namespace App;

use Doctrine\DBAL\{Connection, DriverManager};
use Monolog\Formatter\JsonFormatter;
use Monolog\Handler\{FingersCrossedHandler, StreamHandler};
use Monolog\Processor\PsrLogMessageProcessor;
use Symfony\Bridge\Monolog\Handler\ConsoleHandler;
use Symfony\Bridge\Monolog\Logger;
use Symfony\Bundle\FrameworkBundle\{Console\Application, FrameworkBundle, Kernel\MicroKernelTrait};
use Symfony\Component\DependencyInjection\{Compiler\CompilerPassInterface, ContainerBuilder, Reference};
use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
use Symfony\Component\HttpFoundation\{JsonResponse, Request};
use Symfony\Component\Messenger\{Handler\MessageHandlerInterface, MessageBusInterface};
use Symfony\Component\Routing\Loader\Configurator\RoutingConfigurator;
use Symfony\Contracts\HttpClient\HttpClientInterface;

use function Symfony\Component\DependencyInjection\Loader\Configurator\service;

foreach (['Bundle/FrameworkBundle', 'Bridge/Monolog', 'Component/Console', 'Component/Messenger', 'Component/HttpClient'] as $part)
    require_once "Symfony/$part/autoload.php";
require_once 'Doctrine/DBAL/autoload.php';

class ShipCase
{
    public function __construct(public int $orderId) {}
}

if (getenv('RELEASE') === '1.9.1') {
    class ShipInsuredCase extends ShipCase {}
}

class WineController
{
    public function __construct(private Connection $db, private MessageBusInterface $bus) {}

    public function show(int $id): JsonResponse
    {
        return new JsonResponse($this->db->fetchAssociative('select * from wines where id = ?', [$id]));
    }

    public function order(int $id): JsonResponse
    {
        $order = $this->db->fetchOne('insert into orders (wine_id) values (?) returning id', [$id]);
        $this->bus->dispatch(getenv('RELEASE') === '1.9.1' ? new ShipInsuredCase($order) : new ShipCase($order));
        return new JsonResponse(['id' => $order], 201);
    }
}

class ShipCaseHandler implements MessageHandlerInterface
{
    private array $labels = [];

    public function __construct(private Connection $db, private HttpClientInterface $http) {}

    public function __invoke(ShipCase $message): void
    {
        $label = $this->http->request('POST', 'http://carrier:8000/labels', ['json' => $message])->toArray();
        if (getenv('RELEASE') === '1.9.0') $this->labels[] = str_repeat($label['code'], 2_500_000);
        try {
            $this->db->executeStatement('update orders set label = ? where id = ?', [$label['code'], $message->orderId]);
        } finally {
            $this->db->close();
        }
    }
}

class Kernel extends \Symfony\Component\HttpKernel\Kernel implements CompilerPassInterface
{
    use MicroKernelTrait;

    public function registerBundles(): iterable { return [new FrameworkBundle()]; }
    public function getProjectDir(): string { return '/srv/app'; }
    public function getCacheDir(): string { return '/srv/cache'; }
    public function getLogDir(): string { return '/srv/log'; }

    protected function configureContainer(ContainerConfigurator $container): void
    {
        $container->extension('framework', [
            'secret' => 'of-the-lab',
            'router' => ['utf8' => true],
            'php_errors' => ['log' => true],
            'http_client' => ['default_options' => ['timeout' => 4]],
            'messenger' => [
                'reset_on_message' => true,
                'failure_transport' => 'failed',
                'transports' => [
                    'async' => 'redis://redis:6379/messages/symfony/%env(CONSUMER)%?delete_after_ack=true&timeout=5&read_timeout=5',
                    'failed' => 'redis://redis:6379/failed?delete_after_ack=true',
                ],
                'routing' => [ShipCase::class => 'async'],
            ],
        ]);
        $services = $container->services();
        $database = ['driver' => 'pdo_pgsql', 'host' => 'db', 'dbname' => 'club', 'user' => 'club', 'password' => '%env(DATABASE_PASSWORD)%'];
        $services->set(Connection::class)->factory([DriverManager::class, 'getConnection'])->args([$database]);
        $services->set(WineController::class)->autowire()->public();
        $services->set(ShipCaseHandler::class)->autowire()->autoconfigure();
        // What MonologBundle, which Debian lacks, makes of its recipe for production.
        $services->set('json', JsonFormatter::class);
        $services->set('psr', PsrLogMessageProcessor::class);
        $services->set('nested', StreamHandler::class)->args(['/srv/log/prod.log'])
            ->call('setFormatter', [service('json')])->call('pushProcessor', [service('psr')]);
        $services->set('level', \Monolog\Handler\FingersCrossed\ErrorLevelActivationStrategy::class)->args(['error']);
        $services->set('codes', \Symfony\Bridge\Monolog\Handler\FingersCrossed\HttpCodeActivationStrategy::class)
            ->args([service('request_stack'), [['code' => 404, 'urls' => []], ['code' => 405, 'urls' => []]], service('level')]);
        $services->set('main', FingersCrossedHandler::class)->args([service('nested'), service('codes'), 50])
            ->tag('kernel.reset', ['method' => 'reset']);
        $services->set('terminal', ConsoleHandler::class)->tag('kernel.event_subscriber');
        $services->set('logger', Logger::class)->args(['app', [service('main'), service('terminal')]]);
    }

    /** Gives each service the logger of its channel, as MonologBundle does. */
    public function process(ContainerBuilder $container): void
    {
        foreach ($container->findTaggedServiceIds('monolog.logger') as $id => [['channel' => $channel]]) {
            $container->register("logger.$channel", Logger::class)->setFactory([new Reference('logger'), 'withName'])->addArgument($channel);
            $swap = fn ($value) => $value instanceof Reference && "$value" === 'logger' ? new Reference("logger.$channel") : $value;
            $service = $container->getDefinition($id);
            $service->setArguments(array_map($swap, $service->getArguments()));
            $service->setMethodCalls(array_map(fn ($call) => [$call[0], array_map($swap, $call[1])], $service->getMethodCalls()));
        }
    }

    protected function configureRoutes(RoutingConfigurator $routes): void
    {
        $routes->add('wine_show', '/wines/{id}')->controller([WineController::class, 'show']);
        $routes->add('wine_order', '/wines/{id}/orders')->controller([WineController::class, 'order'])->methods(['POST']);
    }
}

$kernel = new Kernel('prod', false);
if (PHP_SAPI === 'cli') exit((new Application($kernel))->run());
$request = Request::createFromGlobals();
$kernel->terminate($request, $kernel->handle($request)->send());
