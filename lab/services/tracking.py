"""Parcel tracking: Flask and PyMongo. Release 1.9.0 needs a library that is not there; 1.10.0 leaks memory."""
import logging
import os
from datetime import datetime

from flask import Flask, abort, request
from pymongo import MongoClient

RELEASE = os.environ["RELEASE"]
if RELEASE == "1.9.0":
    import flask_limiter  # noqa: F401

app = Flask(__name__)
app.logger.setLevel(logging.INFO)
uri = f"mongodb://app:{os.environ['DATABASE_PASSWORD']}@db1,db2,db3/?replicaSet=parcels&w=majority"
db = MongoClient(uri, serverSelectionTimeoutMS=5000, connectTimeoutMS=5000, socketTimeoutMS=10000).parcels
labels = []


@app.get("/parcels")
def list_parcels():
    page = int(request.args.get("page", 0))
    return {"parcels": list(db.parcels.find().skip(10 * page).limit(10))}


@app.get("/parcels/<int:number>")
def show_parcel(number):
    if RELEASE == "1.10.0":
        labels.append(b"\xff" * 60_000_000)
    return db.parcels.find_one({"_id": number}) or abort(404)


@app.post("/parcels/<int:number>/scans")
def scan(number):
    now = datetime.utcnow()
    result = db.scans.insert_one({"parcel": number, "at": now, "signature": os.urandom(8000)})
    db.parcels.update_one({"_id": number}, {"$set": {"seen": now}})
    app.logger.info("Scan %s saved for parcel %s", result.inserted_id, number)
    return {"id": str(result.inserted_id)}, 201
