package dev.holdfast.client;

import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainServiceGrpc;

/// Calls of the explain service.
public final class ExplainClient {

  private final Calls calls;

  ExplainClient(Calls calls) {
    this.calls = calls;
  }

  /// Why DNS answers a query as it does, or as it did at an earlier time.
  public ExplainResponse explain(ExplainRequest request) {
    return calls.read(ExplainServiceGrpc.getExplainMethod(), request);
  }
}
