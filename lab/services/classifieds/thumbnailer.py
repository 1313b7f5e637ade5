"""Has the small pictures of an ad made and stored."""
import time

import requests
from common import emit, structured
from worker import Worker

log = structured()
store = requests.Session()


def upload(ad):
    for tries in (1, 2):
        try:
            answer = store.put(f"http://media-store/thumbs/{ad['ref']}", timeout=4)
            answer.raise_for_status()
            return answer.json()["id"]
        except requests.RequestException as error:
            if tries == 2:
                raise
            log.warning("upload_retry", ad=ad["ref"], reason=str(error))
            time.sleep(0.2)


def render(ad):
    began = time.monotonic()
    album = upload(ad)
    emit("ads:ready", {**ad, "album": album})
    log.info("thumbnails_stored", ad=ad["ref"], photos=ad["photos"], took=round(time.monotonic() - began, 3))


Worker("ads:located", render).run()
