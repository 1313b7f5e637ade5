"""The site of an allotment society, on Pyramid."""
import json
import logging
import secrets

from common import LETTERS, RELEASE, Application, Plot, Session, broker
from kombu.pools import producers
from pymemcache.client.base import PooledClient
from pyramid.config import Configurator
from pyramid.httpexceptions import HTTPNotFound, HTTPServerError
from pyramid.view import exception_view_config, view_config

log = logging.getLogger('allotments.views')
cache = PooledClient(('cache', 11211), connect_timeout=1, timeout=1)


def database(request):
    session = Session()
    request.add_finished_callback(lambda _: session.close())
    return session


def find_plot(request):
    plot = request.db.get(Plot, int(request.matchdict['id']))
    if plot is None:
        raise HTTPNotFound()
    return plot


@view_config(route_name='plot', renderer='json')
def show_plot(request):
    key = f"plot:{request.matchdict['id']}"
    try:
        if cached := cache.get(key):
            return json.loads(cached)
    except Exception as error:
        log.warning('cache get failed for %s: %r', key, error)
        key = None
    plot = find_plot(request)
    page = {'site': plot.site, 'rods': plot.rods, 'waiting': plot.waiting}
    if key:
        cache.set(key, json.dumps(page), expire=8)
    return page


@view_config(route_name='rent', renderer='json')
def show_rent(request):
    plot = find_plot(request)
    return {'per_rod': round(120 / plot.rods, 2)}


@view_config(route_name='apply', request_method='POST', renderer='json')
def apply(request):
    plot = find_plot(request)
    entry = Application(plot_id=plot.id, notes=secrets.token_hex(700))
    plot.waiting = Plot.waiting + 1
    request.db.add(entry)
    request.db.commit()
    with producers[broker].acquire(block=True, timeout=3) as producer:
        producer.publish(
            {'application': entry.id},
            exchange=LETTERS.exchange,
            routing_key='letters',
            declare=[LETTERS],
            retry=True,
            retry_policy={'max_retries': 1, 'interval_start': 0.2},
        )
    log.info('application %s for plot %s received', entry.id, plot.id)
    request.response.status = 201
    return {'application': entry.id}


@view_config(route_name='health', renderer='string')
def health(_request):
    return 'ok'


@exception_view_config(Exception)
def failed(error, request):
    log.error('%s %s', request.method, request.url, exc_info=error)
    return HTTPServerError()


with Configurator() as config:
    config.add_request_method(database, 'db', reify=True)
    config.add_route('plot', '/plots/{id}')
    config.add_route('rent', '/plots/{id}/rent')
    config.add_route('apply', '/plots/{id}/applications')
    config.add_route('health', '/health')
    config.add_notfound_view(lambda _request: HTTPNotFound())
    config.scan(__name__)
    application = config.make_wsgi_app()
logging.getLogger('allotments').info('allotments %s loaded', RELEASE)
