package dev.holdfast.server.translation.plan;

import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.sources.SoaUpdates;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.SourceZone;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says how the SOA record of a zone differs from the one in its zone file.
public final class SoaTexts {

  /// @param name is also the option of `holdfast zone set-soa`
  private record Part(String name, Function<Soa, Object> value) {
    String in(Soa soa) {
      return value.apply(soa).toString();
    }
  }

  private static final List<Part> PARTS =
      List.of(
          new Part("ttl", Soa::ttlSeconds),
          new Part("primary", Soa::primary),
          new Part("mailbox", Soa::mailbox),
          new Part("refresh", Soa::refreshSeconds),
          new Part("retry", Soa::retrySeconds),
          new Part("expire", Soa::expireSeconds),
          new Part("minimum", Soa::minimumSeconds));

  private SoaTexts() {}

  /// The record as in a zone file, without its owner.
  public static String record(FileSoa soa) {
    Soa it = soa.fields();
    return "%d SOA %s %s %s %d %d %d %d"
        .formatted(
            it.ttlSeconds(),
            it.primary(),
            it.mailbox(),
            soa.serial(),
            it.refreshSeconds(),
            it.retrySeconds(),
            it.expireSeconds(),
            it.minimumSeconds());
  }

  /// The fields that differ, as in "The SOA has minimum 60, and the file has minimum 45".
  public static String difference(Soa live, Soa file) {
    Function<Soa, String> values =
        soa ->
            differing(live, file)
                .map(it -> it.name() + " " + it.in(soa))
                .collect(Collectors.joining(", "));
    return "The SOA has %s, and the file has %s".formatted(values.apply(live), values.apply(file));
  }

  /// The sentence with the command that gives the zone the fields of the file.
  public static String command(DomainName zone, Soa live, Soa file) {
    List<Part> parts = differing(live, file).toList();
    String options =
        parts.stream().map(it -> " --" + it.name() + " %s").collect(Collectors.joining());
    Object[] values =
        Stream.concat(Stream.of(zone), parts.stream().map(it -> it.in(file))).toArray();
    return "To take the file's values, run: "
        + Advice.command("holdfast zone set-soa %s" + options, values);
  }

  /// Why the zone lacks the SOA of a head, with the next step. The result is empty if the zone has
  /// it, or if the SOA only waits with the names of its file, which have entries of their own.
  public static Optional<String> ofHead(State state, SourceZone stored) {
    Optional<Zone> zone = state.zones().find(stored.zone());
    Optional<FileSoa> stated = stored.head().version().soa();
    if (zone.isEmpty() || stated.isEmpty()) {
      return Optional.empty();
    }
    Soa live = zone.get().soa();
    Soa file = stated.get().fields();
    if (!SoaUpdates.isPending(stored)) {
      return live.equals(file)
          ? Optional.empty()
          : Optional.of(notEdited(stored.zone(), live, file));
    }
    if (live.equals(file) && !stated.get().serial().isAfter(zone.get().serial())) {
      return Optional.empty();
    }
    String difference =
        live.equals(file)
            ? "The SOA has serial %s, and the file has serial %s"
                .formatted(zone.get().serial(), stated.get().serial())
            : difference(live, file);
    return SoaUpdates.obstacle(state, stored)
        .flatMap(it -> text(it, stored))
        .map(it -> difference + ". " + it);
  }

  /// For fields that stay because the file has not changed them.
  public static String notEdited(DomainName zone, Soa live, Soa file) {
    return "%s. The zone takes only the fields that you edit in the file. %s"
        .formatted(difference(live, file), command(zone, live, file));
  }

  private static Optional<String> text(SoaUpdates.Obstacle obstacle, SourceZone stored) {
    return switch (obstacle) {
      case NO_ZONE, PLAN_WAITS -> Optional.empty();
      case NO_ROLE ->
          Optional.of(
              "The principal %s lacks the role planner at the apex. Grant it with 'holdfast access grant', or remove the SOA from the file"
                  .formatted(stored.head().soa().orElseThrow().caller()));
      case OTHER_SOURCE ->
          Optional.of(
              "Another source has had the apex first. Remove the apex and its SOA from the files of one of the two sources");
      case SIGNED_ELSEWHERE ->
          Optional.of(
              "The zone was imported with signatures, which cover its SOA. Sign the file, and run 'holdfast zone import'");
      case FROZEN -> Optional.of(FreezeText.SOA_WAITS);
    };
  }

  private static Stream<Part> differing(Soa one, Soa other) {
    return PARTS.stream().filter(it -> !it.in(one).equals(it.in(other)));
  }
}
