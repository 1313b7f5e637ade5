"""Takes arrangements: asks for the rights, stores the file, and orders its engraving."""
import uuid

import falcon
import httpx
from common import Score, broker, db, log, serve, store

files, orders = store(), broker()
orders.loop_start()
rights = httpx.Client(base_url="http://rights:8080", timeout=4)


class Scores:
    def on_post(self, request, response):
        work = request.get_param_as_int("work", required=True)
        answer = rights.get(f"/works/{work}")
        answer.raise_for_status()
        if not answer.json()["free"]:
            raise falcon.HTTPForbidden(title="work is in copyright")
        key = f"sources/{uuid.uuid4().hex}.xml"
        files.put_object(Bucket="scores", Key=key, Body=request.bounded_stream.read())
        with db.connection_context():
            score = Score.create(work=work, source=key)
        sent = orders.publish("scores/uploaded", score.id, qos=1)
        if sent.rc:
            log.warning("publish of score %d returned rc=%d", score.id, sent.rc)
        response.status, response.media = 201, {"id": score.id}


class OneScore:
    def on_get(self, _request, response, number):
        with db.connection_context():
            score = Score.get_or_none(Score.id == number)
        if score is None:
            raise falcon.HTTPNotFound()
        response.media = {"state": score.state}


serve({"/scores": Scores(), "/scores/{number:int}": OneScore()})
