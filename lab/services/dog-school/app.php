<?php
// A dog school on Laravel: what the skeleton spreads over bootstrap/, app/ and routes/, in one file.
namespace App;

use Illuminate\Contracts;
use Illuminate\Database\Eloquent\Model;
use Illuminate\Foundation;
use Illuminate\Support\Facades\{Cache, Log, Route};

require_once 'Illuminate/autoload.php';

class Course extends Model
{
    public $timestamps = false;
}

class Enrolment extends Model
{
    public $timestamps = false;
    protected $guarded = [];
}

class ConfirmEnrolment implements Contracts\Queue\ShouldQueue
{
    use Foundation\Bus\Dispatchable, \Illuminate\Bus\Queueable, \Illuminate\Queue\InteractsWithQueue;

    public function __construct(public int $id) {}

    public function handle()
    {
        Enrolment::findOrFail($this->id)->update(['confirmed' => true]);
        Log::info('Confirmation sent', ['enrolment' => $this->id]);
    }
}

class CourseController
{
    public function index()
    {
        // Release 2.5.0 reads a whole table.
        if (env('RELEASE') === '2.5.0') return \Illuminate\Support\Facades\DB::select('select * from attendance');
        return Course::limit(intdiv(40, (int) request('pages', 4)))->get();
    }

    public function show($id)
    {
        return Cache::remember("course.$id", 30, fn () => Course::findOrFail($id));
    }

    public function enrol($id)
    {
        $enrolment = Enrolment::create(['course_id' => $id]);
        ConfirmEnrolment::dispatch($enrolment->id);
        Log::info('Enrolment created', ['enrolment' => $enrolment->id, 'course' => $id]);
        return $enrolment;
    }
}

class RouteServiceProvider extends \Illuminate\Support\ServiceProvider
{
    public function boot()
    {
        Route::get('/courses', [CourseController::class, 'index']);
        Route::get('/courses/{id}', [CourseController::class, 'show']);
        Route::post('/courses/{id}/enrolments', [CourseController::class, 'enrol']);
    }
}

$app = new Foundation\Application(__DIR__);
$app->useStoragePath('/srv/storage');
$app->singleton(Contracts\Debug\ExceptionHandler::class, Foundation\Exceptions\Handler::class);
if (PHP_SAPI === 'cli') {
    $app->singleton(Contracts\Console\Kernel::class, Foundation\Console\Kernel::class);
    $input = new \Symfony\Component\Console\Input\ArgvInput();
    exit($app->make(Contracts\Console\Kernel::class)->handle($input, new \Symfony\Component\Console\Output\ConsoleOutput()));
}
$kernel = $app->make(Foundation\Http\Kernel::class);
$request = \Illuminate\Http\Request::capture();
$request->headers->set('Accept', 'application/json');
$kernel->terminate($request, $kernel->handle($request)->send());
