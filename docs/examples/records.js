// Writes, reads and deletes a record set in the cluster that `holdfast up` starts, or watches a zone.
//
//     npm install @grpc/grpc-js @grpc/proto-loader
//     node docs/examples/records.js holdfast-data/certs 127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203
//
// With a zone as the third argument, it prints the records of that zone, and then each change until you stop it.
const fs = require('node:fs');
const path = require('node:path');
const { randomUUID } = require('node:crypto');
const { setTimeout: sleep } = require('node:timers/promises');
const { promisify } = require('node:util');
const grpc = require('@grpc/grpc-js');
const protoLoader = require('@grpc/proto-loader');

const PROTOS = path.join(__dirname, '../../grpc-api/src/main/protobuf');

// Every node certificate of the cluster `local` has this name, so one client can use all nodes.
const NODE_NAME = 'local.holdfast.internal';

// A retry keeps its request id, which makes the change idempotent.
const RETRIES = {
  methodConfig: [{
    name: [{}],
    timeout: '30s',
    retryPolicy: {
      maxAttempts: 5,
      initialBackoff: '0.2s',
      maxBackoff: '2s',
      backoffMultiplier: 2,
      retryableStatusCodes: ['UNAVAILABLE'],
    },
  }, {
    // This entry exempts the watch from the timeout above.
    name: [{ service: 'holdfast.v1.RecordSetService', method: 'WatchRecordSets' }],
  }],
  loadBalancingConfig: [{ round_robin: {} }],
};

// After these errors, a watch can resume at any node.
const TRANSIENT = ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'RESOURCE_EXHAUSTED', 'CANCELLED', 'INTERNAL', 'UNKNOWN'];

const api = grpc.loadPackageDefinition(protoLoader.loadSync(
  ['holdfast/v1/record_set_service.proto', 'holdfast/v1/refusal.proto', 'google/rpc/status.proto'],
  { includeDirs: [PROTOS], keepCase: true, longs: String, defaults: true },
));

function connect(certificates, addresses) {
  const read = (file) => fs.readFileSync(path.join(certificates, file));
  const credentials = grpc.credentials.createSsl(read('ca.crt'), read('operator.key'), read('operator.crt'));
  return new api.holdfast.v1.RecordSetService(`ipv4:${addresses}`, credentials, {
    'grpc.ssl_target_name_override': NODE_NAME,
    'grpc.default_authority': NODE_NAME,
    'grpc.service_config': JSON.stringify(RETRIES),
    'grpc.max_receive_message_length': 8 << 20,
    'grpc.max_reconnect_backoff_ms': 5_000,
    // Without keepalive pings, a watch would wait forever for a node that hangs or has lost its network.
    'grpc.keepalive_time_ms': 10_000,
    'grpc.keepalive_timeout_ms': 10_000,
  });
}

const change = (reason) => ({ request_id: randomUUID(), reason });

// The rules that refused a call.
function refusals(error) {
  const [details] = error.metadata.get('grpc-status-details-bin');
  const status = api.google.rpc.Status.deserialize(details);
  const found = status.details.find((detail) => detail.type_url.endsWith('/holdfast.v1.Refusals'));
  return found ? api.holdfast.v1.Refusals.deserialize(found.value).refusals : [];
}

async function writeReadDelete(records) {
  const name = 'javascript.eu.example.';
  const call = (method, request) => promisify(records[method]).call(records, request);
  await call('PutRecordSets', {
    header: change('trying the API'),
    record_sets: [{ name, type: 'A', ttl_seconds: 60, values: ['192.0.2.1'] }],
  });
  const live = await call('GetRecordSets', { names: [name] });
  console.log(name, ...live.endpoints[0].record_sets[0].values);
  try {
    await call('DeleteRecordSets', { header: change('trying a guard'), keys: [{ name, type: 'A' }] });
  } catch (error) {
    console.log(grpc.status[error.code], ...refusals(error).map((refusal) => refusal.rule));
  }
}

// Yields each name of a zone with its record sets, and again after each change. A deleted name has none.
async function* watch(records, zone) {
  const names = new Set();
  let revision = null; // The last revision that has arrived completely.
  for (;;) {
    const start = revision === null ? { current_first: true } : { after_revision: revision };
    const stream = records.WatchRecordSets({ selection: { zone }, ...start });
    // A known name that the current records lack was deleted while the watch was interrupted.
    const changed = new Map(revision === null ? [...names].map((name) => [name, []]) : []);
    try {
      for await (const message of stream) {
        message.endpoints.forEach((endpoint) => changed.set(endpoint.name, endpoint.record_sets));
        if (message.current || message.more) continue;
        for (const [name, recordSets] of changed) {
          if (recordSets.length > 0) names.add(name);
          else names.delete(name);
          yield [name, recordSets];
        }
        changed.clear();
        revision = message.revision;
      }
    } catch (error) {
      if (error.code === grpc.status.OUT_OF_RANGE) {
        revision = null; // The node no longer has the missed changes, so read all records again.
      } else if (!TRANSIENT.includes(grpc.status[error.code])) {
        throw error;
      }
      console.error(`Watching again after ${grpc.status[error.code]}: ${error.details}`);
    } finally {
      stream.cancel();
    }
    await sleep(1000);
  }
}

async function main(certificates, addresses, zone) {
  const records = connect(certificates, addresses);
  if (zone === undefined) {
    await writeReadDelete(records);
  } else {
    for await (const [name, recordSets] of watch(records, zone)) {
      const values = recordSets.flatMap((set) => set.values.map((value) => `${set.type} ${value}`));
      console.log(name, values.join(', ') || 'deleted');
    }
  }
  records.close();
}

if (![4, 5].includes(process.argv.length)) {
  console.error('usage: records.js CERTIFICATE_DIR HOST:PORT[,HOST:PORT...] [ZONE_TO_WATCH]');
  process.exit(2);
}
main(...process.argv.slice(2));
