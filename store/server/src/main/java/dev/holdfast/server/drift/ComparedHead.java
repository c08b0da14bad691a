package dev.holdfast.server.drift;

import dev.holdfast.protocol.state.State;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the version to show beside a refused one.
public final class ComparedHead {

  private ComparedHead() {}

  /// Usually the zone's own head. But the zone may have none, or one that is older than the refused
  /// version. The later head of another zone then explains the refusal.
  public static Optional<Version> of(State state, SourceZone stored, Checkout refused) {
    Source source = state.sources().byName().get(stored.source());
    Optional<Version> own =
        Optional.of(stored.head()).filter(it -> !it.isPlaceholder()).map(Head::version);
    if (own.filter(it -> source.ancestorsOf(it.checkout()).contains(refused.key())).isPresent()) {
      return own;
    }
    return source
        .successorOf(refused)
        .flatMap(key -> anyHead(state, source, it -> it.key().equals(key)))
        .or(() -> own)
        .or(() -> anyHead(state, source, Checkout::isOrdered));
  }

  private static Optional<Version> anyHead(State state, Source source, Predicate<Checkout> test) {
    return state
        .sources()
        .of(source.name())
        .map(it -> it.head().version())
        .filter(it -> test.test(it.checkout()))
        .findFirst();
  }
}
