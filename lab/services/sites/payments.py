"""The theatre's payment service; it answers only when the file /srv/slow is gone, or after 50 s."""
import os
import time


def application(environ, start_response):
    environ['wsgi.input'].read()
    for _ in range(250):
        if not os.path.exists('/srv/slow'):
            break
        time.sleep(0.2)
    start_response('201 Created', [('Content-Type', 'application/json')])
    return [b'{"paid": true}']
