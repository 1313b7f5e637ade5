"""Submits a job in SQL to a Flink session cluster: the views of a shop's pages, from generated clicks.

Takes the job manager's host and, to resume, a savepoint.
"""
import sys

from pyflink.common import Configuration
from pyflink.table import EnvironmentSettings, TableEnvironment

STATEMENTS = [
    """CREATE TABLE clicks (page INT, millis INT) WITH (
        'connector' = 'datagen', 'rows-per-second' = '30',
        'fields.page.min' = '1', 'fields.page.max' = '500',
        'fields.millis.min' = '5', 'fields.millis.max' = '900')""",
    "CREATE TABLE page_views (page INT, total BIGINT, slowest INT) WITH ('connector' = 'blackhole')",
    "INSERT INTO page_views SELECT page, COUNT(*), MAX(millis) FROM clicks GROUP BY page",
]


def main(manager, savepoint=None):
    settings = Configuration()
    settings.set_string("execution.target", "remote")
    settings.set_string("rest.address", manager)
    settings.set_string("pipeline.name", "page-views")
    settings.set_string("parallelism.default", "3")
    settings.set_string("execution.checkpointing.interval", "4 s")
    settings.set_string("execution.checkpointing.timeout", "30 s")
    if savepoint:
        settings.set_string("execution.state-recovery.path", savepoint)
    tables = TableEnvironment.create(EnvironmentSettings.new_instance().with_configuration(settings).build())
    for statement in STATEMENTS:
        tables.execute_sql(statement)


main(*sys.argv[1:])
