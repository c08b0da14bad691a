package dev.holdfast.client;

import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.TrafficServiceGrpc;
import io.grpc.Status;

/// Calls of the traffic service.
public final class TrafficClient {
  private final Calls calls;

  TrafficClient(Calls calls) {
    this.calls = calls;
  }

  /// Traffic statistics of the last minutes. This needs no leader. During an upgrade, one upgraded
  /// node is enough.
  public ReadTrafficResponse read(ReadTrafficRequest request) {
    for (int asked = 1; ; asked++) {
      try {
        return calls.read(TrafficServiceGrpc.getReadTrafficMethod(), request);
      } catch (BrokenException broken) {
        // The failure has made the next node the current one. Its status names the other members.
        if (broken.code() != Status.Code.UNIMPLEMENTED
            || asked
                > new ClusterClient(calls)
                    .status(StatusRequest.getDefaultInstance())
                    .getMembersCount()) {
          throw broken;
        }
      }
    }
  }
}
