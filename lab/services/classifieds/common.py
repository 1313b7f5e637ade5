"""Logging and connections of the classifieds' services."""
import json
import logging
import os

import redis

SERVICE = os.environ["SERVICE"]
VERSION = os.environ["VERSION"]

logging.basicConfig(level=logging.INFO, format="%(asctime)s - %(name)s - %(levelname)s - %(message)s")
broker = redis.Redis("redis", socket_timeout=5, socket_connect_timeout=3, decode_responses=True)


def structured():
    import structlog

    structlog.configure(
        processors=[
            structlog.processors.add_log_level,
            structlog.processors.TimeStamper(fmt="iso"),
            structlog.dev.ConsoleRenderer(colors=False, exception_formatter=structlog.dev.plain_traceback),
        ]
    )
    return structlog.get_logger()


def emit(stream, ad):
    return broker.xadd(stream, {"body": json.dumps(ad)}, maxlen=50_000)


class Database:
    """One connection, made anew when it has been lost."""

    connection = None

    def run(self, statement, *values):
        import psycopg2

        if self.connection is None or self.connection.closed:
            self.connection = psycopg2.connect(
                host="db", user="classifieds", password=os.environ["PASSWORD"], connect_timeout=3
            )
            self.connection.autocommit = True
        with self.connection.cursor() as cursor:
            cursor.execute(statement, values)
            return cursor.fetchall() if cursor.description else None
