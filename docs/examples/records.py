"""Writes, reads and deletes a record set in the cluster that `holdfast up` starts.

Generate the modules of the API once, then run this file:

    pip install grpcio grpcio-tools
    mkdir api
    python3 -m grpc_tools.protoc -I grpc-api/src/main/protobuf --python_out=api --grpc_python_out=api \\
      grpc-api/src/main/protobuf/holdfast/v1/*.proto grpc-api/src/main/protobuf/google/rpc/*.proto
    PYTHONPATH=api python3 docs/examples/records.py holdfast-data/certs 127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203

Debian has `protoc` and its plugin `grpc_python_plugin` in protobuf-compiler-grpc, and the library in python3-grpcio.
"""

import json
import sys
import uuid
from pathlib import Path

import grpc
from google.rpc import status_pb2
from holdfast.v1 import (
    record_set_pb2,
    record_set_service_pb2,
    record_set_service_pb2_grpc,
    refusal_pb2,
    request_pb2,
)

# Every node certificate of the cluster `local` has this name, so one client can use all nodes.
NODE_NAME = "local.holdfast.internal"

# A repetition keeps its request id, so the store makes the change once.
RETRIES = {
    "methodConfig": [{
        "name": [{}],
        "timeout": "30s",
        "retryPolicy": {
            "maxAttempts": 5,
            "initialBackoff": "0.2s",
            "maxBackoff": "2s",
            "backoffMultiplier": 2,
            "retryableStatusCodes": ["UNAVAILABLE"],
        },
    }],
    "loadBalancingConfig": [{"round_robin": {}}],
}


def connect(certificates, addresses):
    credentials = grpc.ssl_channel_credentials(
        (certificates / "ca.crt").read_bytes(),
        (certificates / "operator.key").read_bytes(),
        (certificates / "operator.crt").read_bytes(),
    )
    options = [
        ("grpc.ssl_target_name_override", NODE_NAME),
        ("grpc.service_config", json.dumps(RETRIES)),
        ("grpc.max_receive_message_length", 8 << 20),
    ]
    return grpc.secure_channel("ipv4:" + addresses, credentials, options)


def change(reason):
    return request_pb2.RequestHeader(request_id=str(uuid.uuid4()), reason=reason)


def refusals(error):
    """The rules that refused a call."""
    details = dict(error.trailing_metadata()).get("grpc-status-details-bin", b"")
    found = refusal_pb2.Refusals()
    for detail in status_pb2.Status.FromString(details).details:
        if detail.Unpack(found):
            return list(found.refusals)
    return []


def main(certificates, addresses):
    name = "python.eu.example."
    with connect(Path(certificates), addresses) as channel:
        records = record_set_service_pb2_grpc.RecordSetServiceStub(channel)
        records.PutRecordSets(record_set_service_pb2.PutRecordSetsRequest(
            header=change("trying the API"),
            record_sets=[record_set_pb2.RecordSet(name=name, type="A", ttl_seconds=60, values=["192.0.2.1"])],
        ))
        live = records.GetRecordSets(record_set_service_pb2.GetRecordSetsRequest(names=[name]))
        print(name, *live.endpoints[0].record_sets[0].values)
        try:
            records.DeleteRecordSets(record_set_service_pb2.DeleteRecordSetsRequest(
                header=change("trying a guard"),
                keys=[record_set_pb2.RecordSetKey(name=name, type="A")],
            ))
        except grpc.RpcError as error:
            print(error.code().name, *(refusal.rule for refusal in refusals(error)))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        print("usage: records.py CERTIFICATE_FOLDER HOST:PORT[,HOST:PORT...]", file=sys.stderr)
        sys.exit(2)
    main(*sys.argv[1:])
