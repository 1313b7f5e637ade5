"""Turns uploaded scores into pages."""
import time
from xml.etree import ElementTree

from common import Score, broker, db, log, store

files = store()


def engrave(number):
    with db.connection_context():
        score = Score.get_by_id(number)
    source = files.get_object(Bucket="scores", Key=score.source)["Body"].read()
    bars = len(ElementTree.fromstring(source))
    files.put_object(Bucket="scores", Key=f"pages/{number}.pdf", Body=source * 3)
    with db.connection_context():
        Score.update(state="engraved").where(Score.id == number).execute()
    return bars


def received(_client, _data, message):
    number, began = int(message.payload), time.monotonic()
    try:
        log.info("score %d engraved, %d bars in %.2fs", number, engrave(number), time.monotonic() - began)
    except ElementTree.ParseError as error:
        log.warning("score %d rejected: %s", number, error)
    except Exception:
        log.exception("score %d failed", number)


client = broker("$share/engravers/scores/uploaded")
client.on_message = received
client.loop_forever()
