"""A session of psycopg 3: values in binary, a canceled statement, or the statements on standard input."""

import json
import sys
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from ipaddress import ip_address
from threading import Timer
from uuid import UUID

import psycopg

VALUES = [
    4711,
    -(2**40),
    1.5,
    True,
    Decimal("-12345.006700"),
    Decimal("0.00001"),
    UUID("3f2b8c1e-9d4a-4f6b-8a57-2c1d0e9b7a64"),
    date(1999, 12, 31),
    time(7, 5, 1, 250000),
    datetime(2026, 11, 3, 10, 0, 0, 120000, UTC),
    timedelta(days=2, minutes=3),
    ip_address("10.0.0.7"),
    b"\x00\xff",
    [1, None, 300],
]

address, task = sys.argv[1:]
with psycopg.connect(address, autocommit=True, sslmode="disable", options="-c timezone=UTC") as database:
    if task == "values":
        for value in VALUES:
            [[text]] = database.execute("SELECT format('%%s', %b)", [value]).fetchall()
            database.execute("SELECT %b AS sent", [value], binary=True).fetchall()
            print(text)
    elif task == "cancel":
        Timer(0.5, database.cancel_safe).start()
        try:
            database.execute("SELECT pg_sleep(600)")
        except psycopg.errors.QueryCanceled:
            print("canceled")
    else:
        for statement, parameters in json.load(sys.stdin):
            try:
                if statement.startswith("COPY"):
                    with database.cursor().copy(statement) as copy:
                        if parameters:
                            copy.write_row(parameters)
                        else:
                            list(copy)
                else:
                    database.execute(statement.replace("$1", "%s"), parameters, prepare=bool(parameters) or None, binary=True)
            except psycopg.DatabaseError:
                pass
