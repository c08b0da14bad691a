package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Writes the commits that become heads, with what their clients have read from git. It leaves out
/// how the store has compared them, because the check does that again.
final class HeadsJson {

  private HeadsJson() {}

  /// Writes all heads of a state, as the member `heads` of an open object.
  static void write(JsonWriter json, State state) throws IOException {
    json.name("heads").beginArray();
    for (SourceZone stored : state.sources().all().toList()) {
      if (!stored.head().isPlaceholder()) {
        json.beginObject();
        json.name("source").value(stored.source());
        json.name("zone").value(stored.zone().toString());
        checkout(json, stored.head().version().checkout());
        json.endObject();
      }
    }
    json.endArray();
  }

  /// Writes the member `commit` if the store has accepted the files of a command for some zone.
  static void write(JsonWriter json, State before, Command command, Step step) throws IOException {
    Optional<Offer> stated =
        switch (command) {
          case Command.SealPlan seal -> seal.offer();
          case Command.OfferVersions(Offer offer) -> Optional.of(offer);
          default -> Optional.empty();
        };
    State after = step.state();
    if (stated.isEmpty() || after.revision() == before.revision()) {
      return;
    }
    Offer offer = stated.get();
    List<Offer.OfZone> accepted =
        offer.zones().stream()
            .filter(zone -> command instanceof Command.SealPlan || hasMoved(after, offer, zone))
            .toList();
    if (accepted.isEmpty()) {
      return;
    }
    json.name("commit").beginObject();
    json.name("source").value(offer.source());
    checkout(json, offer.checkout());
    CommandJson.texts(json.name("ancestors"), offer.ancestors());
    json.name("zones").beginArray();
    for (Offer.OfZone zone : accepted) {
      zone(json, before.at(after.clock()), offer, zone);
    }
    json.endArray();
    json.endObject();
  }

  private static boolean hasMoved(State after, Offer offer, Offer.OfZone zone) {
    SourceZone stored = after.sources().findOrPlaceholder(offer.source(), zone.zone());
    return stored.head().movedAt() == after.revision()
        && stored.extent() != HeadProgress.Extent.NO_FILES;
  }

  private static void checkout(JsonWriter json, Checkout checkout) throws IOException {
    json.name("key").value(checkout.key());
    if (checkout.commit().isPresent()) {
      json.name("time").value(checkout.commit().get().time().toString());
    } else if (checkout.number() > 0) {
      json.name("number").value(checkout.number());
    }
  }

  private static void zone(JsonWriter json, State before, Offer offer, Offer.OfZone zone)
      throws IOException {
    SourceZone stored = before.sources().findOrPlaceholder(offer.source(), zone.zone());
    Version version = offer.versionOf(zone);
    json.beginObject();
    json.name("zone").value(zone.zone().toString());
    json.name("first").value(stored.head().isPlaceholder());
    json.name("ancestry").value(zone.ancestry().name().toLowerCase(Locale.ROOT));
    json.name("on_branch").value(!zone.isEdited() && isOnProductionBranch(before, offer));
    json.name("accepted").value(stored.head().accepted().filter(version::isSameAs).isPresent());
    json.name("left_by_all").value(haveAllLeftTheHead(before, offer, zone, stored));
    json.endObject();
  }

  private static boolean isOnProductionBranch(State state, Offer offer) {
    return Optional.ofNullable(state.sources().byName().get(offer.source()))
        .flatMap(Source::branch)
        .filter(branch -> branch.name().equals(offer.checkout().branch()))
        .isPresent();
  }

  /// Whether the planner had the head, and every other reporting planner has its commit too.
  private static boolean haveAllLeftTheHead(
      State state, Offer offer, Offer.OfZone zone, SourceZone stored) {
    Head head = stored.head();
    boolean hadHead =
        zone.hadHead() || head.copyOf(offer.planner()).filter(Head.Copy::hadHead).isPresent();
    boolean isStrict = offer.branchCheck().filter(Offer.BranchCheck::isStrict).isPresent();
    return hadHead
        && !isStrict
        && !offer.planner().isEmpty()
        && state.planners().byKey().entrySet().stream()
            .filter(it -> !it.getKey().equals(offer.planner()))
            .filter(it -> !it.getValue().isSilent(state.clock()))
            .filter(it -> VersionOrder.isReporting(state, stored, it.getKey()))
            .allMatch(it ->
                head.copyOf(it.getKey())
                    .filter(copy -> copy.version().isSameAs(offer.versionOf(zone)))
                    .isPresent());
  }
}
