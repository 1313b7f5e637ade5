"""A service of the insurer, as service.json describes it: FastAPI with httpx, or Flask with requests."""
import asyncio
import collections
import contextvars
import json
import logging
import os
import secrets
import time

with open("/srv/app/service.json") as file:
    CONFIG = json.load(file)
TOKEN = f"Bearer {os.environ['SERVICE_TOKEN']}"
PER_TEN_SECONDS = int(os.environ.get("RATE_LIMIT", 500))
WORKS = {route.get("work") for route in CONFIG["routes"]}
trace_id = contextvars.ContextVar("trace_id", default="-")
turns = collections.Counter()
windows = collections.Counter()


def add_trace_id(record):
    record.trace_id = trace_id.get()
    return True


handler = logging.StreamHandler()
handler.addFilter(add_trace_id)
FORMAT = "%(asctime)s %(levelname)s [%(name)s] [trace_id=%(trace_id)s] %(message)s"
logging.basicConfig(level=logging.INFO, format=FORMAT, handlers=[handler])
log = logging.getLogger(CONFIG["name"])

if "database" in WORKS:
    import sqlalchemy

    engine = sqlalchemy.create_engine(
        f"postgresql://insurer:{os.environ['DATABASE_PASSWORD']}@db/insurer", pool_pre_ping=True
    )
if "cache" in WORKS:
    import redis

    cache = redis.Redis("redis", socket_timeout=1)


class ApiError(Exception):
    def __init__(self, status, detail):
        self.status, self.detail = status, detail


def join_trace(headers):
    parts = headers.get("traceparent", "").split("-")
    trace_id.set(parts[1] if len(parts) == 4 else secrets.token_hex(16))


def admit(headers, client):
    if CONFIG.get("guarded") and headers.get("authorization") != TOKEN:
        raise ApiError(401, "Invalid token")
    window = (client, int(time.time() / 10))
    windows[window] += 1
    if windows[window] > PER_TEN_SECONDS:
        raise ApiError(429, "Too Many Requests")


def request_of(call, id):
    with open("/srv/endpoints.json") as file:
        instances = json.load(file)[call["to"]]
    turns[call["to"]] += 1
    instance = instances[turns[call["to"]] % len(instances)]
    return {
        "method": call["method"],
        "url": f"http://{instance}{call['path'].replace(':id', str(id))}",
        "headers": {"traceparent": f"00-{trace_id.get()}-{secrets.token_hex(8)}-01", "authorization": TOKEN},
        "timeout": call["timeout"],
    }


def should_retry(call, attempt, error):
    """False when the caller goes on without the answer; raises when it cannot."""
    status = getattr(getattr(error, "response", None), "status_code", None)
    if status == 404 and call.get("passOn"):
        raise ApiError(404, "Not found")
    if attempt <= call["retries"] and (status is None or status >= 500):
        log.warning("Retrying %s (attempt %d) after %r", call["to"], attempt, error)
        return True
    if call.get("optional"):
        log.warning("Continuing without %s: %r", call["to"], error)
        return False
    if CONFIG.get("careless"):
        raise error
    log.error("Request to %s failed: %r", call["to"], error)
    raise ApiError(502, "Bad Gateway")


def own_work(route, id):
    result = {"id": id}
    if route.get("work") == "database":
        try:
            with engine.connect() as connection:
                row = connection.execute(sqlalchemy.text("select * from find_record(:id)"), {"id": id}).first()
        except sqlalchemy.exc.OperationalError as error:
            log.error("Could not load customer %d: %s", id, error)
            raise ApiError(503, "Service Unavailable") from error
        if row is None:
            raise ApiError(404, "Customer not found")
        result.update(row._mapping)
    if route.get("work") == "cache":
        cache.set(f"tariff:{id}", 300 + id, ex=30, nx=True)
        result["premium"] = int(cache.get(f"tariff:{id}") or 0)
    if route.get("work") == "summary":
        pages = [] if id == 13 else [id]
        result["first_page"] = pages[0]
    return result


def fastapi_app():
    import httpx
    from fastapi import FastAPI, Request
    from fastapi.responses import JSONResponse

    api = FastAPI()
    api.get("/health")(lambda: {"status": "ok"})
    client = httpx.AsyncClient(verify=False, trust_env=False, limits=httpx.Limits(keepalive_expiry=1))
    api.add_exception_handler(ApiError, lambda _, error: JSONResponse({"detail": error.detail}, error.status))
    for name in ("uvicorn", "uvicorn.access"):
        logging.getLogger(name).handlers = [handler]

    async def call_service(call, id):
        for attempt in range(1, 9):
            try:
                response = await client.request(**request_of(call, id))
                response.raise_for_status()
                return response.json()
            except httpx.HTTPError as error:
                if not should_retry(call, attempt, error):
                    return None
            await asyncio.sleep(0.1 * attempt)

    def add(route):
        @api.api_route(route["path"].replace(":id", "{id}"), methods=[route["method"]])
        async def endpoint(id: int, request: Request):
            admit(request.headers, request.client.host)
            for step in route["steps"]:
                await asyncio.gather(*(call_service(call, id) for call in step))
            return own_work(route, id)

    for route in CONFIG["routes"]:
        add(route)

    async def traced(scope, receive, send):
        join_trace({name.decode(): value.decode() for name, value in scope.get("headers", [])})
        await api(scope, receive, send)

    return traced


def flask_app():
    import requests
    from flask import Flask, request

    api = Flask(CONFIG["name"])
    api.get("/health")(lambda: {"status": "ok"})
    api.before_request(lambda: join_trace(request.headers))
    api.register_error_handler(ApiError, lambda error: ({"detail": error.detail}, error.status))

    def call_service(call, id):
        for attempt in range(1, 9):
            try:
                response = requests.request(**request_of(call, id))
                response.raise_for_status()
                return response.json()
            except requests.RequestException as error:
                if not should_retry(call, attempt, error):
                    return None
            time.sleep(0.1 * attempt)

    def add(route):
        @api.route(route["path"].replace(":id", "<int:id>"), methods=[route["method"]], endpoint=route["path"])
        def view(id):
            admit(request.headers, request.remote_addr)
            for step in route["steps"]:
                for call in step:
                    call_service(call, id)
            return own_work(route, id)

    for route in CONFIG["routes"]:
        add(route)
    return api


app = fastapi_app() if CONFIG["framework"] == "fastapi" else flask_app()
