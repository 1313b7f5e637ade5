"""A translation agency on Django and Django Q: its site (`agency:application`), its task, and `manage.py`.

Release 1.9.0 keeps a Redis connection for each request.
"""
import os
import random
import sys
import time

import django
from django.conf import settings

REDIS = {"host": "redis", "socket_timeout": 5}
if not settings.configured:
    settings.configure(
        SECRET_KEY="of-the-lab",
        ALLOWED_HOSTS=["www"],
        ROOT_URLCONF="agency",
        TIME_ZONE="UTC",
        USE_TZ=True,
        INSTALLED_APPS=["django_q"],
        DATABASES={
            "default": {
                "ENGINE": "django.db.backends.postgresql",
                "HOST": "db",
                "NAME": "agency",
                "USER": "agency",
                "PASSWORD": os.environ["DATABASE_PASSWORD"],
                "OPTIONS": {"connect_timeout": 5},
            }
        },
        Q_CLUSTER={"name": "agency", "workers": 2, "timeout": 10, "retry": 60, "redis": REDIS},
        LOGGING={
            "version": 1,
            "disable_existing_loggers": False,
            "formatters": {"verbose": {"format": "{levelname} {asctime} {module} {process:d} {thread:d} {message}", "style": "{"}},
            "handlers": {"console": {"class": "logging.StreamHandler", "formatter": "verbose"}},
            "loggers": {"django": {"handlers": ["console"], "level": "INFO"}},
        },
    )
    django.setup()

import redis
from django.core.management import execute_from_command_line
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import JsonResponse
from django.urls import path
from django_q.tasks import async_task

counters = []


def query(text, *values):
    with connection.cursor() as cursor:
        cursor.execute(text, values)
        return cursor.fetchone()


def translate(job):
    words, = query("select count(*) from glossary")
    time.sleep(random.uniform(0.1, 0.5))
    return query("update jobs set words = %s where id = %s returning id", words, job)[0]


def term(request, number):
    if os.environ["RELEASE"] == "1.9.0":
        counters.append(redis.Redis(**REDIS))
        counters[-1].incr(f"views:{number}")
    return JsonResponse({"term": query("select term from terms where id = %s", number)[0]})


def submit(request):
    job, = query("insert into jobs (source) values (%s) returning id", os.urandom(800).hex())
    return JsonResponse({"task": async_task("agency.translate", job)}, status=202)


urlpatterns = [path("terms/<int:number>", term), path("jobs", submit)]
application = get_wsgi_application()

if __name__ == "__main__":
    execute_from_command_line(sys.argv)
