package dev.holdfast.record;

import java.util.List;

/// The values that some clients get instead of a [RecordSet]'s own. The record set checks and
/// orders them as it does its own values.
public record Variant(Clients clients, List<Rdata> rdata, List<Integer> weights) {
  public Variant {
    rdata = List.copyOf(rdata);
    weights = List.copyOf(weights);
  }

  /// The values and weights of `answer` for these clients.
  public static Variant of(Clients clients, RecordSet answer) {
    return new Variant(clients, answer.rdata(), answer.weights());
  }
}
