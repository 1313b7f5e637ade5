"""The back of a hardware shop, on grpcio: `back.py pricing` asks `back.py stock`, which has PostgreSQL.

Release 1.9.0 of pricing calls a method that stock does not have yet.
"""
import logging
import os
import signal
import sys
from concurrent import futures

import grpc
import shop_pb2
import shop_pb2_grpc

ROLE = sys.argv[1]
RELEASE = os.environ["RELEASE"]
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
logger = logging.getLogger(ROLE)


class Pricing(shop_pb2_grpc.PricingServicer):
    def __init__(self):
        channel = grpc.insecure_channel("stock:50051", [("grpc.max_reconnect_backoff_ms", 5000)])
        self.stock = shop_pb2_grpc.StockStub(channel)

    def Quote(self, request, context):
        return self.price(self.stock.GetLevelV2 if RELEASE == "1.9.0" else self.stock.GetLevel, request, context)

    def Commit(self, request, context):
        return self.price(self.stock.Reserve, request, context)

    def price(self, method, request, context):
        try:
            level = method(request, timeout=2)
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.NOT_FOUND:
                raise
            context.abort(error.code(), error.details())
        each = level.cents + 100 // request.quantity
        logger.info("Priced article %s at %s cents", request.article, each)
        return shop_pb2.Price(cents=each * request.quantity)


class Stock(shop_pb2_grpc.StockServicer):
    def __init__(self):
        from sqlalchemy import create_engine

        url = f"postgresql://stock:{os.environ['DATABASE_PASSWORD']}@db/stock"
        self.engine = create_engine(url, pool_pre_ping=True)

    def GetLevel(self, request, context):
        with self.engine.connect() as db:
            row = db.exec_driver_sql("select on_hand, cents from articles where id = %s", (request.article,)).first()
        if row is None:
            context.abort(grpc.StatusCode.NOT_FOUND, "no such article")
        return shop_pb2.Level(on_hand=row.on_hand, cents=row.cents)

    def Reserve(self, request, context):
        level = self.GetLevel(request, context)
        with self.engine.begin() as db:
            values = (request.article, os.urandom(6000).hex())
            db.exec_driver_sql("insert into reservations (article, slip) values (%s, %s)", values)
        logger.info("Reserved %s of article %s", request.quantity, request.article)
        return level


def shut_down(*_):
    logger.info("Received SIGTERM, shutting down")
    server.stop(5)


server = grpc.server(futures.ThreadPoolExecutor(max_workers=10))
if ROLE == "pricing":
    shop_pb2_grpc.add_PricingServicer_to_server(Pricing(), server)
else:
    shop_pb2_grpc.add_StockServicer_to_server(Stock(), server)
server.add_insecure_port("0.0.0.0:50051")
server.start()
signal.signal(signal.SIGTERM, shut_down)
logger.info("Server %s started, listening on 50051", RELEASE)
server.wait_for_termination()
