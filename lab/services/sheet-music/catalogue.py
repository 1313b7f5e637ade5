"""Publishes the list of engraved scores, and counts the day's work."""
import json

import peewee
from apscheduler.schedulers.blocking import BlockingScheduler
from common import Score, db, log, store

files = store()


def publish_catalogue():
    with db.connection_context():
        numbers = [score.id for score in Score.select().where(Score.state == "engraved")]
    files.put_object(Bucket="scores", Key="catalogue.json", Body=json.dumps(numbers))


def count_scores():
    with db.connection_context():
        counts = Score.select(Score.state, peewee.fn.count(Score.id)).group_by(Score.state).tuples()
        log.info("scores by state: %s", dict(counts))


scheduler = BlockingScheduler(timezone="UTC")
scheduler.add_job(publish_catalogue, "interval", seconds=5)
scheduler.add_job(count_scores, "interval", seconds=12)
scheduler.start()
