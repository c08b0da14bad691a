package dev.holdfast.chaos.signed;

import com.google.protobuf.Duration;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.SigningClient;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.v1.CancelRolloverRequest;
import dev.holdfast.v1.ConfirmDsRequest;
import dev.holdfast.v1.ExportKeysRequest;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.RollKeyRequest;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SigningSettings;
import dev.holdfast.v1.UnsignZoneRequest;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/// An operator who runs any signing command at any time. As in `Signing.tla`, the operator confirms
/// only what is true, and uses no override. The store has to refuse whatever else is unsafe.
final class KeyOperator {

  private static final String ACCEPTED = "commands accepted";
  private static final String REFUSED = "commands refused";

  /// About half of all commands are refused, so this many in a row are no coincidence.
  private static final int REFUSALS_WITHOUT_SUCCESS = 20;

  private final SigningClient signing;
  private final String zone;
  private final SigningSettings first;
  private final Parent parent;
  private final Random random;
  private final Map<String, Long> counts = new TreeMap<>();

  /// @param first the settings with which the zone is signed again after it was unsigned
  KeyOperator(SigningClient signing, String zone, SigningSettings first, Parent parent, long seed) {
    this.signing = signing;
    this.zone = zone;
    this.first = first;
    this.parent = parent;
    this.random = new Random(seed);
  }

  /// Most pauses are shorter than the steps of a rollover, and some let a rollover end.
  java.time.Duration nextPause() {
    return java.time.Duration.ofSeconds(random.nextInt(10) == 0 ? 40 : random.nextInt(1, 6));
  }

  void runCommand() {
    List<Runnable> commands =
        List.of(
            this::sign,
            this::sign,
            this::rollKey,
            this::rollAlgorithm,
            this::rollAlgorithm,
            this::cancel,
            this::confirm,
            this::unsign,
            this::exportKeys);
    try {
      commands.get(random.nextInt(commands.size())).run();
      count(ACCEPTED);
    } catch (RefusedException _) {
      count(REFUSED);
    } catch (InvalidInputException invalid) {
      // A zone with one key has no ZSK to roll.
      if (!invalid.field().equals("ksk")) {
        throw invalid;
      }
      count(REFUSED);
    } catch (UnreachableException | OutcomeUnknownException | ThrottledException _) {
      count("commands unanswered");
    }
  }

  private void count(String outcome) {
    counts.merge(outcome, 1L, Long::sum);
  }

  /// May be called once no command runs any more.
  Map<String, Long> counts() {
    return counts;
  }

  /// Whether the store seems to refuse everything, in which case a run shows nothing about the
  /// commands. May be called once no command runs any more.
  boolean wasAlwaysRefused() {
    return !counts.containsKey(ACCEPTED)
        && counts.getOrDefault(REFUSED, 0L) >= REFUSALS_WITHOUT_SUCCESS;
  }

  /// Changes the settings. It also cancels the end of signing, or signs the zone again.
  private void sign() {
    Duration lifetime = SignedRun.seconds(random.nextInt(3) == 0 ? 1 : 0);
    SigningSettings.Builder settings =
        first.toBuilder()
            .setValidity(SignedRun.seconds(random.nextBoolean() ? 60 : 80))
            .setZskLifetime(lifetime)
            .setKskLifetime(lifetime)
            .setNsec3(random.nextBoolean())
            .setNxdomain(random.nextBoolean());
    signing.sign(SignZoneRequest.newBuilder().setZone(zone).setSettings(settings).build());
  }

  private void rollKey() {
    signing.roll(roll().setKsk(random.nextBoolean()).setCompromised(random.nextBoolean()).build());
  }

  private void rollAlgorithm() {
    signing.roll(
        roll()
            .setAlgorithm(random.nextBoolean() ? 13 : 15)
            .setKeyCount(random.nextInt(1, 3))
            .build());
  }

  private RollKeyRequest.Builder roll() {
    return RollKeyRequest.newBuilder().setZone(zone);
  }

  private void cancel() {
    signing.cancelRollover(
        CancelRolloverRequest.newBuilder().setZone(zone).setKsk(random.nextBoolean()).build());
  }

  private void confirm() {
    ConfirmDsRequest.Builder request =
        ConfirmDsRequest.newBuilder()
            .setZone(zone)
            .setDsTtl(SignedRun.seconds(Parent.DS_TTL_SECONDS));
    parent.tag().ifPresentOrElse(request::setPublishedKey, () -> request.setGone(true));
    signing.confirmDs(request.build());
  }

  /// The store can refuse to unsign at once only if it has seen the DS.
  private void unsign() {
    GetSigningRequest read = GetSigningRequest.newBuilder().setZone(zone).build();
    boolean atOnce =
        random.nextBoolean()
            && signing.read(read).getSigning().getParent().getAtAllServersCount() > 0;
    signing.unsign(UnsignZoneRequest.newBuilder().setZone(zone).setAtOnce(atOnce).build());
  }

  private void exportKeys() {
    signing.exportKeys(ExportKeysRequest.newBuilder().setZone(zone).build());
  }
}
