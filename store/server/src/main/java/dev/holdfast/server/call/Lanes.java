package dev.holdfast.server.call;

import dev.holdfast.v1.BackendServiceGrpc;
import io.grpc.MethodDescriptor;
import java.util.Set;

/// The lanes of all methods.
///
/// @param changing full names of the methods that change something, which only the leader can carry
///   out
/// @param fast full names of the methods of the fast lane
public record Lanes(Set<String> changing, Set<String> fast) {

  public Lanes {
    changing = Set.copyOf(changing);
    fast = Set.copyOf(fast);
  }

  Lane of(MethodDescriptor<?, ?> method) {
    if (fast.contains(method.getFullMethodName())) {
      return Lane.FAST;
    }
    if (!isChanging(method)) {
      return Lane.READS;
    }
    return BackendServiceGrpc.SERVICE_NAME.equals(method.getServiceName())
        ? Lane.REPORTS
        : Lane.BULK;
  }

  boolean isChanging(MethodDescriptor<?, ?> method) {
    return changing.contains(method.getFullMethodName());
  }
}
