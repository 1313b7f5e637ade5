"""Says whether a work may be arranged."""
from common import Work, db, serve


class Works:
    def on_get(self, _request, response, number):
        with db.connection_context():
            response.media = {"free": Work.get_by_id(number).free}


serve({"/works/{number:int}": Works()})
