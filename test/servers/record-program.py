"""A service with the OpenTelemetry SDK that chooses its exporters in code. Usage: record-program.py grpc|http"""

import importlib
import logging
import sys

from opentelemetry.sdk._logs import LoggerProvider, LoggingHandler
from opentelemetry.sdk._logs.export import BatchLogRecordProcessor
from opentelemetry.sdk.metrics import MeterProvider
from opentelemetry.sdk.metrics.export import PeriodicExportingMetricReader
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor


def exporter(module, name):
    return getattr(importlib.import_module(f"opentelemetry.exporter.otlp.proto.{sys.argv[1]}.{module}"), name)()


resource = Resource.create({"service.name": "stock", "host.name": "laptop"})
traces = TracerProvider(resource=resource)
traces.add_span_processor(BatchSpanProcessor(exporter("trace_exporter", "OTLPSpanExporter")))
logs = LoggerProvider(resource=resource)
logs.add_log_record_processor(BatchLogRecordProcessor(exporter("_log_exporter", "OTLPLogExporter")))
reader = PeriodicExportingMetricReader(exporter("metric_exporter", "OTLPMetricExporter"))
metrics = MeterProvider(resource=resource, metric_readers=[reader])

logger = logging.getLogger("stock")
logger.addHandler(LoggingHandler(logger_provider=logs))
requests = metrics.get_meter("test").create_counter("requests")
for item in range(10):
    with traces.get_tracer("test").start_as_current_span("GET /stock"):
        logger.warning("item %d is low", item)
        requests.add(1)
for provider in (traces, logs, metrics):
    provider.shutdown()
print("exported")
