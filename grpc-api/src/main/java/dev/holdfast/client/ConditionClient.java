package dev.holdfast.client;

import dev.holdfast.v1.ConditionServiceGrpc;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListConditionsResponse;

/// Calls of the condition service.
public final class ConditionClient {

  private final Calls calls;

  ConditionClient(Calls calls) {
    this.calls = calls;
  }

  /// One page of the conditions of names. The first page has the counts.
  public ListConditionsResponse list(ListConditionsRequest request) {
    return calls.read(ConditionServiceGrpc.getListConditionsMethod(), request);
  }
}
