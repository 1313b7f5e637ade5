import { expect, it } from 'vitest';
import { failureCodes } from '#formats/logs/failure-codes';

it.each([
  ['worker 7 exited with code 137 after 20 s', '137'],
  ['exit status 2', '2'],
  ['job ended exitCode=-9 pid=4711', '-9'],
  ['killed by signal 11', '11'],
  ['[Errno 28] No space left on device', '28'],
  ['cannot write (os error 13)', '13'],
  ['Error 1062 (23000): duplicate', '1062'],
  ['SQLSTATE[40P01] deadlock', '40P01'],
  ['ORA-00060: deadlock', 'ORA-00060'],
  ['{"status_code":502,"bytes":404}', '502'],
  ['HTTP/1.1 429', '429'],
  ['upstream returned 502', '502'],
  ['call failed: 503 Service Unavailable', '503'],
  ['expected status 200, got 503', '200 503'],
  ['expected exit code 0 but was 3', '0 3'],
  ['assert 503 == 200', '503 200'],
  ['expected:<200> but was:<401>', '200 401'],
])('finds the codes of %j', (text, codes) => {
  expect(failureCodes(text).join(' ')).toBe(codes);
});

it.each([
  'job 503 failed after 401 ms',
  'expected 200 rows, got 404',
  'expected 17, got 12',
  'query returned 500 rows',
  'status: 3 of 5 replicas',
  'error: 12 requests failed',
  'exited 12 seconds ago',
  'unknown zip code 94110',
  'cannot decode 512',
  'src 10.0.0.7 status 10.0.0.8',
  'at status.go:137',
  'GET http://10.0.0.7:8080/orders/404',
  'status 2026-12-01T09:00:00Z',
  'status=95%',
])('finds no code in %j', (text) => {
  expect(failureCodes(text)).toEqual([]);
});
