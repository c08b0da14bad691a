package dev.holdfast.spec.conformance.machine;

import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.Head;
import dev.holdfast.source.Offer;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The state machine in the terms of `FileSoas.tla`. The module's field is the SOA's minimum.
final class FileSoasMachine implements Counterpart<Sender> {

  private static final int MANUAL_FIELD = 3;
  private static final int MANUAL_ADDRESS = 9;

  private record File(int number, int records, int serial, int field) {
    static File of(Object value) {
      Map<?, ?> file = (Map<?, ?>) value;
      return new File(
          (Integer) file.get("number"),
          (Integer) file.get("records"),
          (Integer) file.get("serial"),
          (Integer) file.get("field"));
    }
  }

  private final boolean hasCommits;

  FileSoasMachine(Map<String, Object> constants) {
    hasCommits = (Boolean) constants.get("HasCommits");
  }

  @Override
  public Sender start() {
    Sender empty =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    return sealing(empty, new File(1, 1, 10, 1)).enactingNewestPlan();
  }

  @Override
  public Sender after(Sender before, String action, List<Object> arguments) {
    Command.Held zone = new Command.Held.WholeZone(Numbers.APEX);
    return switch (action) {
      case "OfferVersions" ->
          before.with(new Command.OfferVersions(offer(before, File.of(arguments.getFirst()))));
      case "SealPlan" -> sealing(before, File.of(arguments.getFirst()));
      case "EnactPlan" ->
          before.trying(
              Sender.ROOT,
              new Command.EnactPlan(
                  head(before).plan(),
                  new Command.Scope.Named(List.of(name((String) arguments.getFirst()))),
                  Command.Mode.INDEPENDENT,
                  List.of()));
      case "AbandonPlan" -> before.with(new Command.AbandonPlan(head(before).plan()));
      case "Put" -> before.putting(List.of(name("a")), List.of(MANUAL_ADDRESS));
      case "SetSoa" -> withManualSoa(before);
      case "Freeze" -> before.with(new Command.Freeze(zone));
      case "Unfreeze" -> before.with(new Command.Unfreeze(zone));
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private Sender sealing(Sender before, File file) {
    Sender opened = before.with(SourceCommands.open(file.number(), checkout(file)));
    return SourceCommands.sealing(
        opened,
        opened.state().lastGeneration(),
        Stream.of("a", "b")
            .map(it -> new Command.Desired(name(it), Sender.contents(List.of(file.records()))))
            .toList(),
        offer(before, file));
  }

  /// The clone is shallow, so the times of the commits order them.
  private Offer offer(Sender store, File file) {
    return new Offer(
        SourceCommands.SOURCE,
        "",
        store.state().revision(),
        checkout(file),
        List.of(),
        List.of(
            new Offer.OfZone(
                Numbers.APEX,
                file.records(),
                false,
                Checkout.Ancestry.UNKNOWN,
                false,
                Optional.of(SourceCommands.SAME_NAMES),
                Optional.of(new FileSoa(soa(file.field()), Serial.of(file.serial()))))));
  }

  private Checkout checkout(File file) {
    return hasCommits ? SourceCommands.commit(file.number()) : Checkout.NONE;
  }

  /// `zone set-soa` imports the apex as it is, with another SOA.
  private static Sender withManualSoa(Sender before) {
    Sender sealed =
        before.withSealedPlan(
            PlanOrigin.Source.OTHER,
            List.of(new Command.Desired(Numbers.APEX, InitialState.APEX_CONTENTS)));
    return sealed.with(
        new Command.ImportZone(
            Numbers.APEX,
            soa(MANUAL_FIELD),
            zone(before).serial(),
            sealed.state().lastGeneration(),
            List.of()));
  }

  private static Soa soa(int field) {
    return new Soa(60, InitialState.SOA.primary(), InitialState.SOA.mailbox(), 60, 60, 60, field);
  }

  private static DomainName name(String label) {
    return DomainName.of(label + "." + Numbers.APEX);
  }

  private static Head head(Sender store) {
    return SourceCommands.stored(store.state()).head();
  }

  private static Zone zone(Sender store) {
    return store.state().zones().find(Numbers.APEX).orElseThrow();
  }

  @Override
  public Object compared(Sender store) {
    Head head = head(store);
    FileSoa stated = head.version().soa().orElseThrow();
    return Map.of(
        "records", (int) head.version().digest(),
        "stated", compared(stated.fields(), stated.serial()),
        "live", compared(zone(store).soa(), zone(store).serial()),
        "isPending", head.pendingSoa().isPresent());
  }

  private static Object compared(Soa fields, Serial serial) {
    return Map.of("serial", serial.bits(), "field", fields.minimumSeconds());
  }
}
