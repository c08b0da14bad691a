// Writes, reads and deletes a record set in the cluster that `holdfast up` starts.
//
//     npm install @grpc/grpc-js @grpc/proto-loader
//     node docs/examples/records.js holdfast-data/certs 127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203
const fs = require('node:fs');
const path = require('node:path');
const { randomUUID } = require('node:crypto');
const { promisify } = require('node:util');
const grpc = require('@grpc/grpc-js');
const protoLoader = require('@grpc/proto-loader');

const PROTOS = path.join(__dirname, '../../grpc-api/src/main/protobuf');

// Every node certificate of the cluster `local` has this name, so one client can use all nodes.
const NODE_NAME = 'local.holdfast.internal';

// A repetition keeps its request id, so the store makes the change once.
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
  }],
  loadBalancingConfig: [{ round_robin: {} }],
};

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

async function main(certificates, addresses) {
  const name = 'javascript.eu.example.';
  const records = connect(certificates, addresses);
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
  records.close();
}

if (process.argv.length !== 4) {
  console.error('usage: records.js CERTIFICATE_FOLDER HOST:PORT[,HOST:PORT...]');
  process.exit(2);
}
main(...process.argv.slice(2));
