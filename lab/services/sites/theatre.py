"""A theatre's box office as a Django project in one file. The RELEASE "subtitles" needs a new column."""
import os
from urllib.request import urlopen

from django.conf import settings
from django.core.wsgi import get_wsgi_application

settings.configure(
    DEBUG=False,
    SECRET_KEY='of-the-lab',
    ALLOWED_HOSTS=['www'],
    ROOT_URLCONF=__name__,
    TIME_ZONE='UTC',
    DEFAULT_AUTO_FIELD='django.db.models.AutoField',
    MIDDLEWARE=['django.middleware.common.CommonMiddleware'],
    DATABASES={'default': {
        'ENGINE': 'django.db.backends.postgresql',
        'HOST': 'db', 'NAME': 'theatre', 'USER': 'theatre', 'PASSWORD': os.environ['DATABASE_PASSWORD'],
    }},
    CACHES={'default': {
        'BACKEND': 'django.core.cache.backends.memcached.PyMemcacheCache', 'LOCATION': 'cache:11211',
    }},
    # The format is that of the example in Django's documentation.
    LOGGING={
        'version': 1,
        'disable_existing_loggers': False,
        'formatters': {'verbose': {
            'format': '{levelname} {asctime} {module} {process:d} {thread:d} {message}', 'style': '{',
        }},
        'handlers': {'file': {
            'class': 'logging.FileHandler', 'filename': '/srv/log/django.log', 'formatter': 'verbose',
        }},
        'root': {'handlers': ['file'], 'level': 'WARNING'},
    },
)
application = get_wsgi_application()

from django.core.cache import cache
from django.db import models
from django.http import JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path


class Play(models.Model):
    title = models.TextField()
    if os.environ.get('RELEASE') == 'subtitles':
        subtitle = models.TextField(null=True)

    class Meta:
        app_label = 'boxoffice'


class Ticket(models.Model):
    play = models.ForeignKey(Play, models.CASCADE)
    barcode = models.TextField()

    class Meta:
        app_label = 'boxoffice'


def programme(request):
    first = 10 * int(request.GET.get('page', 0))
    titles = cache.get_or_set('programme', lambda: [play.title for play in Play.objects.all()], 60)
    return JsonResponse({'plays': titles[first:first + 10]})


def detail(request, number):
    return JsonResponse({'title': get_object_or_404(Play, pk=number).title})


def buy(request, number):
    play = get_object_or_404(Play, pk=number)
    with urlopen('http://payments:8000/charges', b'amount=24') as answer:
        answer.read()
    return JsonResponse({'ticket': Ticket.objects.create(play=play, barcode=os.urandom(3000).hex()).pk}, status=201)


urlpatterns = [path('plays/', programme), path('plays/<int:number>/', detail), path('plays/<int:number>/buy/', buy)]
