package dev.holdfast.server.update;

import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import java.time.Duration;

/// Carries out the transactions of updates.
@FunctionalInterface
public interface Leader {

  /// @throws io.grpc.StatusRuntimeException if the transaction fails
  TransactResponse transact(TransactRequest request, String caller, Duration timeout);
}
