"""More tasks for the Celery workers of pictures.py; started as a program it orders one of them, a number of times."""
import os
import sys
import time

from pictures import app, resize

if "VISIBILITY" in os.environ:
    app.conf.broker_transport_options = {"visibility_timeout": int(os.environ["VISIBILITY"])}


@app.task(name="albums.frame")
def frame(picture):
    return f"{picture}-framed.jpg"


@app.task(name="albums.bind")
def bind(album):
    time.sleep(2)
    return resize.delay(album).get(disable_sync_subtasks=False)


@app.task(name="albums.print_book", acks_late=True)
def print_book(album):
    time.sleep(25)
    return f"book-{album}.pdf"


if __name__ == "__main__":
    for number in range(int(sys.argv[2])):
        app.send_task(sys.argv[1], [9000 + number])
