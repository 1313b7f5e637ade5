"""Students who save notebooks on their JupyterHub servers: seminar.py ROUNDS NAME... Each stops the server at the end."""
import logging
import os
import sys
import threading
import time

import requests

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(threadName)s: %(message)s")
HEADERS = {"Authorization": f"token {os.environ['SEMINAR_TOKEN']}"}


def call(method, path, body=None, timeout=8):
    answer = requests.request(method, f"http://proxy:8000{path}", json=body, headers=HEADERS, timeout=timeout)
    answer.raise_for_status()
    return answer


def work(name, number):
    user = call("GET", f"/hub/api/users/{name}").json()
    if user["pending"]:
        return
    if not user["server"]:
        logging.info("starting the server")
        call("POST", f"/hub/api/users/{name}/server", timeout=30)
        return
    cell = {"id": "a", "cell_type": "markdown", "metadata": {}, "source": "notes " * (500 + 100 * number)}
    notebook = {"cells": [cell], "metadata": {}, "nbformat": 4, "nbformat_minor": 5}
    call("PUT", f"/user/{name}/api/contents/notes.ipynb", {"type": "notebook", "content": notebook})
    logging.info("saved notes.ipynb")


def attend(name):
    for number in range(int(sys.argv[1])):
        try:
            work(name, number)
        except (requests.RequestException, ValueError) as error:
            logging.error("%s: %s", type(error).__name__, error)
        time.sleep(2.5)
    call("DELETE", f"/hub/api/users/{name}/server", timeout=30)
    logging.info("stopped the server")


for student in sys.argv[2:]:
    threading.Thread(target=attend, args=[student], name=student).start()
