"""What the bureau's Python programs share: settings, logs, JSON over HTTP."""
import json
import os
import select
import signal
import socket
import sys
import threading
import time
from datetime import datetime, timezone
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

HOST = socket.gethostname()
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


class HttpError(OSError):
    def __init__(self, status, message):
        super().__init__(message)
        self.status = status


def setting(name, default=None):
    with open('/srv/settings.json') as file:
        return json.load(file).get(name, default)


def iso(seconds):
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec='milliseconds')[:-6] + 'Z'


def log_json(level, msg, **fields):
    sys.stdout.write(json.dumps({'timestamp': iso(time.time()), 'level': level, 'event': msg, **fields}) + '\n')


def logfmt(level, msg, **fields):
    pairs = {'ts': iso(time.time()), 'level': level, 'msg': msg, **fields}.items()
    sys.stdout.write(' '.join(f'{k}={json.dumps(v) if " " in str(v) else v}' for k, v in pairs) + '\n')


def ms_since(start):
    return round((time.monotonic() - start) * 1000)


def rss_mb():
    with open('/proc/self/statm') as file:
        return int(file.read().split()[1]) // 256


def shard_of(project):
    return f'projects{int(project[4:]) % 2 + 1}'


def sleep(seconds):
    """Unlike time.sleep, this works under libfaketime."""
    select.select([], [], [], seconds)


def spawn(work, *args):
    threading.Thread(target=work, args=args, daemon=True).start()


def every(seconds, work):
    def loop():
        while not stopping.is_set():
            sleep(seconds)
            work()
    spawn(loop)


def call(host, path, body, timeout=3, method='POST'):
    connection = HTTPConnection(host, 8080, timeout=timeout)
    try:
        connection.request(method, path, json.dumps(body))
        response = connection.getresponse()
        answer = json.load(response)
    except OSError as error:
        raise HttpError(502, f'{method} http://{host}:8080{path}: {error}') from None
    finally:
        connection.close()
    if response.status >= 400:
        raise HttpError(response.status, f'{host} returned {response.status}: {answer["error"]}')
    return answer


def serve(handle, say):
    """Answers with `handle(operation, body)` until SIGTERM, then finishes what is under way."""
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
            try:
                status, answer = 200, handle(self.path[1:], body)
            except HttpError as error:
                status, answer = error.status, {'error': str(error)}
            try:
                self.send_response_only(status)
                self.end_headers()
                self.wfile.write(json.dumps(answer).encode())
            except OSError:
                pass  # The caller has gone.

    class Server(ThreadingHTTPServer):
        request_queue_size = 128
        daemon_threads = False

    with Server(('', 8080), Handler) as server:
        say(f'listening on :8080, version 2.8.1, pid {os.getpid()}')
        spawn(server.serve_forever)
        stopping.wait()
        say('SIGTERM received, draining')
        server.shutdown()
    say('shutdown complete')
