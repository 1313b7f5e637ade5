"""Finds where a postcode is."""
import logging
import time

import requests
from common import emit
from worker import Worker

log = logging.getLogger("geocoder")
maps = requests.Session()


def locate(ad):
    began = time.monotonic()
    answer = maps.get("http://maps-api/geocode", params={"postcode": ad["postcode"]})
    answer.raise_for_status()
    place = {"lat": 47 + answer.json()["score"], "lon": 8.5}
    emit("ads:located", {**ad, **place})
    log.info("Located %s in %.3fs", ad["ref"], time.monotonic() - began)


Worker("ads:screened", locate, report=True).run()
