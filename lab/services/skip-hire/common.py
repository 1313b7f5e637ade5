"""What the services of the skip hire firm share: loguru, aio-pika's robust connection, asyncpg, aiohttp."""
import asyncio
import json
import logging
import os
import signal
import socket
import sys
import uuid

import aio_pika
import aiohttp
import asyncpg
from aiohttp import web
from loguru import logger

HOST = socket.gethostname()
QUEUES = {
    "permits": ["hire.booked"],
    "planning": ["permit.cleared"],
    "invoices": ["drop.planned"],
    "texts": ["drop.planned", "invoice.issued"],
}


class InterceptHandler(logging.Handler):
    """Hands the libraries' records to loguru, as its manual shows."""

    def emit(self, record):
        frame, depth = sys._getframe(), 0
        while frame and (depth == 0 or frame.f_code.co_filename == logging.__file__):
            frame, depth = frame.f_back, depth + 1
        logger.opt(depth=depth, exception=record.exc_info).log(record.levelname, record.getMessage())


def outside(name, usual):
    """How the world outside behaves at present: the lab writes it into a file."""
    try:
        with open(f"/srv/{name}") as file:
            return float(file.read())
    except (OSError, ValueError):
        return usual


class Service:
    def __init__(self):
        self.consumer = None
        self.runner = None
        self.connection = None
        self.busy = 0

    async def database(self):
        self.db = await asyncpg.create_pool(
            host="db", user="skips", database="skips", password=os.environ["DB_PASSWORD"],
            min_size=1, max_size=5, timeout=5, command_timeout=5, ssl=False,
        )

    async def broker(self):
        url = f"amqp://skips:{os.environ['AMQP_PASSWORD']}@rabbit/?heartbeat=10"
        self.connection = await aio_pika.connect_robust(url, timeout=5)
        self.channel = await self.connection.channel()
        await self.channel.set_qos(prefetch_count=4)
        self.exchange = await self.channel.declare_exchange("hires", "topic", durable=True)
        await self.channel.declare_queue("dead-letters", durable=True)
        self.queues = {}
        dead = {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dead-letters"}
        for name, keys in QUEUES.items():
            self.queues[name] = await self.channel.declare_queue(name, durable=True, arguments=dead)
            for key in keys:
                await self.queues[name].bind(self.exchange, key)
        logger.info("Connected to the broker")

    async def publish(self, key, event):
        message = aio_pika.Message(json.dumps(event).encode(), delivery_mode=2, message_id=uuid.uuid4().hex[:12])
        await asyncio.wait_for(self.exchange.publish(message, key), 5)

    async def consume(self, name, handle):
        async def on_message(message):
            self.busy += 1
            try:
                await handle(json.loads(message.body))
            except Exception:
                fate = "dead-lettering" if message.redelivered else "requeueing"
                logger.exception("Handling of {} {} failed, {}", message.routing_key, message.message_id, fate)
                await asyncio.sleep(1)
                await message.reject(requeue=not message.redelivered)
            else:
                await message.ack()
            finally:
                self.busy -= 1

        self.consumer = (self.queues[name], await self.queues[name].consume(on_message))
        logger.info("Consuming from {}", name)

    async def serve(self, routes):
        app = web.Application()
        app.add_routes(routes)
        self.runner = web.AppRunner(app)
        await self.runner.setup()
        await web.TCPSite(self.runner, "0.0.0.0", 8080).start()
        logger.info("Listening on port 8080")

    async def distance(self, postcode):
        """Asks the service `zones`; None for a postcode that it does not know."""
        async with self.http.get(f"http://zones:8080/postcodes/{postcode}") as answer:
            if answer.status == 404:
                return None
            answer.raise_for_status()
            return await answer.json()

    async def run(self, start):
        stopping = asyncio.Event()
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)
        logger.info("Starting {} {}", HOST, os.environ["BUILD"])
        async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=3)) as self.http:
            await start(self)
            await stopping.wait()
            logger.info("SIGTERM received, shutting down")
            if self.runner:
                await self.runner.cleanup()
            if self.consumer:
                await self.consumer[0].cancel(self.consumer[1])
            while self.busy:
                await asyncio.sleep(0.1)
            if self.connection:
                await self.connection.close()


def main(start):
    logger.remove()
    logger.add(sys.stderr, level="INFO", diagnose=False, backtrace=False)
    logging.basicConfig(handlers=[InterceptHandler()], level=logging.INFO)
    asyncio.run(Service().run(start))
