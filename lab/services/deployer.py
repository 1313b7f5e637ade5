"""Uses Consul (its own agent), Vault and Nomad (any of the servers) every two seconds: `deployer.py SERVER...`."""
import json, os, sys, time, urllib.request

JOB = {'ID': 'report', 'Type': 'batch', 'Datacenters': ['dc1'], 'ParameterizedJob': {}, 'TaskGroups': [
    {'Name': 'report', 'Tasks': [{'Name': 'run', 'Driver': 'exec', 'Config': {'command': 'true'}}]}]}
servers = {'consul': ['127.0.0.1'], 'vault': sys.argv[1:], 'nomad': sys.argv[1:]}


def put(name, port, path, body):
    url = f'http://{servers[name][0]}:{port}/v1/{path}'
    request = urllib.request.Request(url, json.dumps(body).encode(), {'X-Vault-Token': os.environ['VAULT_TOKEN']}, method='PUT')
    try:
        return urllib.request.urlopen(request, timeout=10).close() is None
    except OSError as error:
        print(f'level=error msg="{name} request failed" url={url} err="{error}"', flush=True)
        servers[name].append(servers[name].pop(0))


for release in range(1, 2000):
    done = [put('vault', 8200, 'secret/report', {'key': os.urandom(8).hex()}),
            put('consul', 8500, 'kv/report/release', release),
            put('nomad', 4646, 'jobs', {'Job': {**JOB, 'Meta': {'release': str(release)}}})]
    if all(done):
        print(f'level=info msg="release published" release={release}', flush=True)
    time.sleep(2)
