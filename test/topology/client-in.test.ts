import { expect, it } from 'vitest';
import { clientIn } from '../../src/topology/mentions.ts';

it.each([
  'Mar 11 10:15:24 lb1 haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] redis redis/<NOSRV> -1/-1/0 0 SC',
  'WARNING: Exception happened during processing of request from 10.0.0.9:40628',
  "Exception occurred during processing of request from ('10.0.0.9', 40628)",
  'error processing WRITE_BLOCK operation  src: /10.0.0.9:46298 dst: /10.0.0.5:50010',
])('finds who asked in: %s', (text) => expect(clientIn(text)).toBe('10.0.0.9'));

it.each([
  'Mar 11 10:15:24 lb1 haproxy[56]: 10.0.0.9:59358 [11/Mar/2024:10:15:24.225] front/1: SSL handshake failure',
  'no answer to a request from the store at 10.0.0.9:6379',
  'Exception occurred during processing of the answer from 10.0.0.9:6379',
  'copy failed, src: /10.0.0.9/blocks dst: /tmp',
])('finds nobody who asked in: %s', (text) => expect(clientIn(text)).toBeUndefined());
