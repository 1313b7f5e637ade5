"""The shop's front: passes requests on to the instances of uploads in turn."""
import itertools

from common import log
from tornado import httpclient, ioloop, web

UPLOADS = itertools.cycle(["uploads-1", "uploads-2"])
httpclient.AsyncHTTPClient.configure(None, max_clients=100)


class Scores(web.RequestHandler):
    async def get(self):
        for last in (False, True):
            url = f"http://{next(UPLOADS)}:8080{self.request.uri}"
            try:
                answer = await httpclient.AsyncHTTPClient().fetch(
                    url, method=self.request.method, body=self.request.body or None,
                    connect_timeout=3, request_timeout=10, raise_error=False,
                )
                break
            except ConnectionRefusedError as error:
                if last:
                    raise
                log.warning("%s: %s, trying the next", url, error)
        self.set_status(answer.code)
        self.write(answer.body)

    post = get


web.Application([(r"/scores.*", Scores)]).listen(8080)
ioloop.IOLoop.current().start()
