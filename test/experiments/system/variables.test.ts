import { expect, it } from 'vitest';
import { exporterVariables, exporterWarnings, instanceVariable } from '#experiments/system/variables';

const ENDPOINT = 'http://127.0.0.1:4318';

it('adds only the variables that are not set', () => {
  const added = exporterVariables(ENDPOINT, {
    OTEL_METRIC_EXPORT_INTERVAL: '9',
    OTEL_BSP_SCHEDULE_DELAY: '',
  });
  expect(added).toMatchObject({ OTEL_EXPORTER_OTLP_ENDPOINT: ENDPOINT, OTEL_BSP_SCHEDULE_DELAY: '200' });
  expect(Object.keys(added).filter((name) => name.startsWith('OTEL_METRIC_'))).toEqual([]);
});

it.each([
  ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://collector:4318', 'nothing will arrive'],
  ['OTEL_EXPORTER_OTLP_LOGS_ENDPOINT', 'localhost', 'no logs will arrive'],

  ['OTEL_TRACES_EXPORTER', 'console', 'no traces will arrive'],
  ['OTEL_SDK_DISABLED', 'true', 'nothing will arrive'],
])('warns of %s=%s', (name, value, expected) => {
  expect(exporterWarnings(ENDPOINT, { [name]: value })).toEqual([
    expect.stringMatching(`^${name} .*${expected}`),
  ]);
});

it.each([
  ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://localhost:4318/'],
  ['OTEL_EXPORTER_OTLP_LOGS_ENDPOINT', `${ENDPOINT}/v1/logs`],
  ['OTEL_EXPORTER_OTLP_PROTOCOL', 'http/json'],
  ['OTEL_EXPORTER_OTLP_PROTOCOL', 'grpc'],
  ['OTEL_TRACES_EXPORTER', 'console,otlp'],
  ['OTEL_SDK_DISABLED', 'false'],
])('stays quiet for %s=%s', (name, value) => {
  expect(exporterWarnings(ENDPOINT, { [name]: value })).toEqual([]);
});

it("replaces the instance among the user's resource attributes, and keeps the others", () => {
  const env = { OTEL_RESOURCE_ATTRIBUTES: 'team=shop, service.instance.id=laptop' };
  expect(instanceVariable('api-1', env)).toEqual({
    OTEL_RESOURCE_ATTRIBUTES: 'team=shop,service.instance.id=api-1',
  });
  expect(instanceVariable('db', {})).toEqual({ OTEL_RESOURCE_ATTRIBUTES: 'service.instance.id=db' });
});
