"""Writes, reads and deletes a record set in the cluster that `holdfast up` starts, or watches a zone.

Generate the modules of the API once, then run this file:

    pip install grpcio grpcio-tools
    mkdir api
    python3 -m grpc_tools.protoc -I grpc-api/src/main/protobuf --python_out=api --grpc_python_out=api \\
      grpc-api/src/main/protobuf/holdfast/v1/*.proto grpc-api/src/main/protobuf/google/rpc/*.proto
    PYTHONPATH=api python3 docs/examples/records.py holdfast-data/certs 127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203

With a zone as the third argument, it prints the records of that zone, and then each change until you stop it.

Debian has `protoc` and its plugin `grpc_python_plugin` in protobuf-compiler-grpc, and the library in python3-grpcio.
"""

import json
import sys
import time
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

# A retry keeps its request id, which makes the change idempotent.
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
    }, {
        # This entry exempts the watch from the timeout above.
        "name": [{"service": "holdfast.v1.RecordSetService", "method": "WatchRecordSets"}],
    }],
    "loadBalancingConfig": [{"round_robin": {}}],
}

# After these errors, a watch can resume at any node.
TRANSIENT = {
    grpc.StatusCode.UNAVAILABLE,
    grpc.StatusCode.DEADLINE_EXCEEDED,
    grpc.StatusCode.RESOURCE_EXHAUSTED,
    grpc.StatusCode.CANCELLED,
    grpc.StatusCode.INTERNAL,
    grpc.StatusCode.UNKNOWN,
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
        ("grpc.max_reconnect_backoff_ms", 5_000),
        # Without keepalive pings, a watch would wait forever for a node that hangs or has lost its network.
        ("grpc.keepalive_time_ms", 10_000),
        ("grpc.keepalive_timeout_ms", 10_000),
        ("grpc.http2.ping_timeout_ms", 10_000),
        ("grpc.http2.max_pings_without_data", 0),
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


def write_read_delete(records):
    name = "python.eu.example."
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


def watch(records, zone):
    """Yields each name of a zone with its record sets, and again after each change. A deleted name has none."""
    names = set()
    revision = None  # The last revision that has arrived completely.
    has_failed = False
    while True:
        start = {"current_first": True} if revision is None else {"after_revision": revision}
        request = record_set_service_pb2.WatchRecordSetsRequest(selection={"zone": zone}, **start)
        # A known name that the current records lack was deleted while the watch was interrupted.
        changed = {name: [] for name in names} if revision is None else {}
        try:
            # The first attempt reports why it cannot connect. Later attempts wait for a connection.
            for message in records.WatchRecordSets(request, wait_for_ready=has_failed):
                changed.update((endpoint.name, endpoint.record_sets) for endpoint in message.endpoints)
                if message.current or message.more:
                    continue
                for name, record_sets in changed.items():
                    if record_sets:
                        names.add(name)
                    else:
                        names.discard(name)
                    yield name, record_sets
                changed = {}
                revision = message.revision
        except grpc.RpcError as error:
            if error.code() == grpc.StatusCode.OUT_OF_RANGE:
                revision = None  # The node no longer has the missed changes, so read all records again.
            elif error.code() not in TRANSIENT:
                raise
            has_failed = True
            print(f"Watching again after {error.code().name}: {error.details()}", file=sys.stderr)
        time.sleep(1)


def main(certificates, addresses, zone=None):
    with connect(Path(certificates), addresses) as channel:
        records = record_set_service_pb2_grpc.RecordSetServiceStub(channel)
        if zone is None:
            write_read_delete(records)
            return
        for name, record_sets in watch(records, zone):
            values = [f"{record_set.type} {value}" for record_set in record_sets for value in record_set.values]
            print(name, ", ".join(values) or "deleted", flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        print("usage: records.py CERTIFICATE_DIR HOST:PORT[,HOST:PORT...] [ZONE_TO_WATCH]", file=sys.stderr)
        sys.exit(2)
    try:
        main(*sys.argv[1:])
    except KeyboardInterrupt:
        sys.exit(130)
