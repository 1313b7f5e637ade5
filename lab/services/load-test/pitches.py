"""The web service of a campsite: which pitches are free, and bookings of them."""
import logging
import random
import sqlite3
import time
from contextlib import closing

from flask import Flask, request

logging.basicConfig(level=logging.INFO, format="[%(asctime)s] %(levelname)s in %(module)s: %(message)s")
app = Flask(__name__)


def query(statement, *values):
    with closing(sqlite3.connect("/srv/data/bookings.db")) as database, database:
        return database.execute(statement, values).fetchall()


query("CREATE TABLE IF NOT EXISTS bookings (pitch INTEGER, nights INTEGER)")


@app.get("/pitches")
def pitches():
    time.sleep(random.uniform(0.01, 0.04))
    return {"taken": query("SELECT DISTINCT pitch FROM bookings")}


@app.post("/bookings")
def book():
    pitch, nights = request.json["pitch"], request.json["nights"]
    query("INSERT INTO bookings VALUES (?, ?)", pitch, nights)
    app.logger.info("pitch %d booked for %d nights from %s", pitch, nights, request.remote_addr)
    return {"pitch": pitch}, 201
