package dev.holdfast.server.translation;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.v1.KeyState;
import dev.holdfast.v1.ParentDs;
import dev.holdfast.v1.ParentServers;
import dev.holdfast.v1.SigningSettings;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.SigningStep;
import dev.holdfast.v1.ZoneKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The signing of a zone as a message.
public final class SigningMessages {

  private static final String REJECTED =
      "resolvers reject the answers of these nodes: the parent's DS names none of their keys";

  private final DomainName apex;
  private final Signing signing;
  private final KeySteps steps;

  /// The same if all servers had the last step at this moment, for the earliest time of the next.
  private final KeySteps earliest;

  private final List<SigningStep> next = new ArrayList<>();

  private SigningMessages(DomainName apex, Signing signing, Instant now) {
    this.apex = apex;
    this.signing = signing;
    this.steps = new KeySteps(apex, signing);
    this.earliest = steps.noting(new KeySteps.Observation(true, Optional.empty()), now);
  }

  public static dev.holdfast.v1.Signing signing(
      DomainName apex, Optional<Signing> signing, Instant now) {
    return signing
        .map(it -> new SigningMessages(apex, it, now).message())
        .orElseGet(() ->
            dev.holdfast.v1.Signing.newBuilder().setStage(SigningStage.SIGNING_STAGE_UNSIGNED))
        .setZone(apex.toString())
        .build();
  }

  private dev.holdfast.v1.Signing.Builder message() {
    Stage.Kind kind = signing.stage().kind();
    dev.holdfast.v1.Signing.Builder message =
        dev.holdfast.v1.Signing.newBuilder()
            .setStage(SigningStage.valueOf("SIGNING_STAGE_" + kind))
            .setSettings(settings(signing.policy()))
            .setDs(kind == Stage.Kind.ENDING ? "" : ds(signing.ksk().active().dnskey().ds(apex)))
            .addAllNextSteps(nextSteps())
            .setProblem(steps.isRejected() ? REJECTED : signing.problem())
            .setSignaturesExpireAt(Times.message(signing.times().firstExpiration()));
    signing.keys().forEach(key -> message.addKeys(key(key.dnskey(), role(key), state(key))));
    for (Dnskey key : signing.stage().otherKeys()) {
      message.addKeys(key(key, key.isKsk() ? "KSK" : "ZSK", KeyState.KEY_STATE_OTHER_SIGNER));
    }
    signing.parent().map(SigningMessages::parent).ifPresent(message::setParent);
    return message;
  }

  private static SigningSettings settings(SigningPolicy policy) {
    return SigningSettings.newBuilder()
        .setValidity(Times.message(policy.validity()))
        .setPropagation(Times.message(policy.propagation()))
        .setZskLifetime(Times.message(policy.zskLifetime()))
        .setKskLifetime(Times.message(policy.kskLifetime()))
        .setNsec3(policy.nsec3())
        .setParentServers(ParentServers.newBuilder().addAllAddresses(policy.parentServers()))
        .build();
  }

  private static String ds(Rdata value) {
    return RdataText.print(RecordType.DS, value);
  }

  private static ParentDs parent(ParentView view) {
    ParentDs.Builder message = ParentDs.newBuilder();
    for (Rdata value : view.atSome()) {
      if (view.atAll().contains(value)) {
        message.addAtAllServers(ds(value));
      } else {
        message.addAtSomeServersOnly(ds(value));
      }
    }
    return message.build();
  }

  private ZoneKey key(Dnskey key, String role, KeyState state) {
    return ZoneKey.newBuilder()
        .setTag(key.tag())
        .setAlgorithm(key.algorithm())
        .setRole(role)
        .setState(state)
        .setDnskey(RdataText.print(RecordType.DNSKEY, key.rdata()))
        .setAtParent(signing.parent().filter(view -> view.knows(apex, key)).isPresent())
        .build();
  }

  private String role(SigningKey key) {
    if (signing.hasOneKey()) {
      return "CSK";
    }
    return key.dnskey().isKsk() ? "KSK" : "ZSK";
  }

  private KeyState state(SigningKey key) {
    if (key.equals(signing.zsk().active()) || key.equals(signing.ksk().active())) {
      return KeyState.KEY_STATE_ACTIVE;
    }
    return key.equals(signing.zsk().key()) || key.equals(signing.ksk().key())
        ? KeyState.KEY_STATE_RETIRED
        : KeyState.KEY_STATE_PUBLISHED;
  }

  private List<SigningStep> nextSteps() {
    switch (signing.stage().kind()) {
      case STARTING -> add("the parent may publish the DS; the CDS appears", KeySteps::stageEnd);
      case SHARED -> {
        // The operator ends this stage.
      }
      case ENDING ->
          add(
              signing.stage().seenAt().isPresent()
                  ? "signatures and keys are removed"
                  : "the parent deletes the DS",
              KeySteps::stageEnd);
      case SIGNED -> {
        zskSteps(signing.zsk());
        kskSteps(signing.ksk());
      }
    }
    next.sort(Comparator.comparingLong(step -> step.getAt().getSeconds()));
    return next;
  }

  private void zskSteps(KeyRole role) {
    role.rollover()
        .ifPresent(it ->
            add(
                it.switched()
                    ? "signatures of key %d have left all caches".formatted(tag(role.key()))
                    : "key %d begins to sign the records".formatted(tag(it.next())),
                KeySteps::zskStep));
    if (steps.nextRollover(false).isPresent()) {
      add("key %d is rolled".formatted(tag(role.key())), it -> it.nextRollover(false));
    }
  }

  private void kskSteps(KeyRole role) {
    if (role.rollover().isEmpty()) {
      if (signing.parent().filter(it -> !it.knows(apex, role.key().dnskey())).isPresent()) {
        add("the parent publishes the DS", _ -> Optional.empty());
      }
      if (steps.nextRollover(true).isPresent()) {
        add("key %d is rolled".formatted(tag(role.key())), it -> it.nextRollover(true));
      }
      return;
    }
    KeyRole.Rollover rollover = role.rollover().get();
    String text;
    if (!rollover.switched()) {
      text = "the CDS names key %d".formatted(tag(rollover.next()));
    } else if (rollover.seenAt().isEmpty()) {
      text = "the parent publishes the DS of key %d".formatted(tag(rollover.next()));
    } else {
      text = "the DS of key %d has left all caches".formatted(tag(role.key()));
    }
    add(text, KeySteps::kskStep);
  }

  private static int tag(SigningKey key) {
    return key.dnskey().tag();
  }

  private void add(String text, Function<KeySteps, Optional<Instant>> time) {
    SigningStep.Builder step = SigningStep.newBuilder().setText(text);
    time.apply(earliest).map(Times::message).ifPresent(step::setAt);
    next.add(step.build());
  }
}
