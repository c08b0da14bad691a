package dev.holdfast.server.translation.zone;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.AlgorithmRollover;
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
import dev.holdfast.zone.Zone;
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

  private final State state;
  private final Zone zone;
  private final DomainName apex;
  private final Signing signing;
  private final KeySteps steps;

  /// The same if all servers had the last step at this moment, for the earliest time of the next.
  private final KeySteps earliest;

  private final List<SigningStep> next = new ArrayList<>();

  private SigningMessages(State state, Zone zone, Instant now) {
    this.state = state;
    this.zone = zone;
    this.apex = zone.name();
    this.signing = zone.signing().orElseThrow();
    this.steps = dev.holdfast.protocol.write.ParentDs.steps(state, apex, signing);
    this.earliest = steps.noting(new KeySteps.Observation(true, Optional.empty()), now);
  }

  public static dev.holdfast.v1.Signing signing(State state, DomainName apex, Instant now) {
    return state
        .zones()
        .find(apex)
        .filter(zone -> zone.signing().isPresent())
        .map(zone -> new SigningMessages(state, zone, now).message())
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
            .setProblem(problem())
            .addAllWarnings(warnings())
            .setSignaturesExpireAt(TimeMessages.message(signing.times().firstExpiration()));
    signing.keys().forEach(key -> message.addKeys(key(key.dnskey(), role(key), state(key))));
    for (Dnskey key : signing.stage().otherKeys()) {
      message.addKeys(key(key, key.isKsk() ? "KSK" : "ZSK", KeyState.KEY_STATE_OTHER_SIGNER));
    }
    signing.parent().map(SigningMessages::parent).ifPresent(message::setParent);
    if (kind == Stage.Kind.SHARED && signing.keysForParent().size() > 1) {
      signing.keysForParent().forEach(key -> message.addCommonCds(ds(key.ds(apex))));
    }
    return message;
  }

  /// The leader stores a problem only in its next round, which is too late for the response to the
  /// request that signs the zone.
  private String problem() {
    return steps.isRejected()
        ? REJECTED
        : UnsignedServers.withoutSignatures(state, zone).orElse(signing.problem());
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    long lasting = signing.times().shortestLife().toSeconds();
    if (zone.soa().expireSeconds() > lasting) {
      warnings.add(
          "A secondary that cannot reach the nodes answers for %d s (the SOA's expire), but its signatures may end after %d s. If the zone has secondaries, lower the expire."
              .formatted(zone.soa().expireSeconds(), lasting));
    }
    if (zone.contents(apex).has(Signing.ZONEMD)) {
      warnings.add(
          "The nodes do not compute the zone's ZONEMD record, so servers that check it reject the zone. Delete it.");
    }
    if (steps.needsParent() && steps.assumesDsTtl()) {
      warnings.add(
          "The TTL of the DS is not known, so it counts as %d days. You can state it with --ds-ttl."
              .formatted(steps.unknownDsTtl().toDays()));
    }
    signing
        .repeatedTag()
        .ifPresent(tag ->
            warnings.add(
                "Two keys have the tag %d, and some resolvers try only one of them. Roll one of them."
                    .formatted(tag)));
    unusedDs()
        .forEach(tag ->
            warnings.add(
                "The parent has a DS of key %d, which the zone does not have. Whoever has that key can forge answers; delete the DS."
                    .formatted(tag)));
    return warnings;
  }

  private List<Integer> unusedDs() {
    return Dnskey.tagsIn(signing.parent().map(ParentView::atSome).orElse(List.of())).stream()
        .filter(_ -> signing.stage().kind() == Stage.Kind.SIGNED && !steps.isRejected())
        .filter(tag -> signing.allKeys().noneMatch(key -> key.tag() == tag))
        .toList();
  }

  private static SigningSettings settings(SigningPolicy policy) {
    SigningSettings.Builder message = SigningSettings.newBuilder();
    policy.dsTtl().map(TimeMessages::message).ifPresent(message::setDsTtl);
    return message
        .setIgnoreTargets(policy.ignoresTargets())
        .setNxdomain(policy.nxdomain())
        .setValidity(TimeMessages.message(policy.validity()))
        .setPropagation(TimeMessages.message(policy.propagation()))
        .setZskLifetime(TimeMessages.message(policy.zskLifetime()))
        .setKskLifetime(TimeMessages.message(policy.kskLifetime()))
        .setNsec3(policy.nsec3())
        .setParentServers(ParentServers.newBuilder().addAllAddresses(policy.parentServers()))
        .build();
  }

  private static String ds(Rdata value) {
    return RdataText.print(RecordType.DS, value);
  }

  private static ParentDs parent(ParentView view) {
    ParentDs.Builder message = ParentDs.newBuilder().setConfirmed(view.confirmed());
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
        .setAtParent(signing.parent().filter(view -> key.isTrusted(apex, view.atAll())).isPresent())
        .build();
  }

  private String role(SigningKey key) {
    boolean signsRecords =
        signing
            .algorithmRollover()
            .filter(it -> it.ksk().equals(key))
            .map(it -> it.zsk().equals(key))
            .orElse(signing.hasOneKey());
    if (key.dnskey().isKsk() && signsRecords) {
      return "CSK";
    }
    return key.dnskey().isKsk() ? "KSK" : "ZSK";
  }

  private KeyState state(SigningKey key) {
    if (key.equals(signing.zsk().active()) || key.equals(signing.ksk().active())) {
      return KeyState.KEY_STATE_ACTIVE;
    }
    if (signing.algorithmRollover().isPresent()) {
      return switch (signing.algorithmRollover().get().phase()) {
        case SIGNING, WITHDRAWN -> KeyState.KEY_STATE_SIGNING_ONLY;
        case PUBLISHED -> KeyState.KEY_STATE_PUBLISHED;
        case REPLACED -> KeyState.KEY_STATE_RETIRED;
      };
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
        signing.algorithmRollover().ifPresent(it -> add(text(it), KeySteps::algorithmStep));
        zskSteps(signing.zsk());
        kskSteps(signing.ksk());
      }
    }
    next.sort(Comparator.comparingLong(step -> step.getAt().getSeconds()));
    return next;
  }

  private String text(AlgorithmRollover second) {
    int tag = tag(second.ksk());
    return switch (second.phase()) {
      case SIGNING ->
          "the keys of algorithm %d are published".formatted(second.ksk().dnskey().algorithm());
      case PUBLISHED -> "the CDS names key %d".formatted(tag);
      case REPLACED ->
          second.seenAt().isEmpty()
              ? "the parent publishes the DS of key %d".formatted(tag(signing.ksk().key()))
              : "the DS of key %d has left all caches".formatted(tag);
      case WITHDRAWN -> "the withdrawn keys have left all caches, and stop signing";
    };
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
      if (signing.algorithmRollover().isEmpty()
          && signing
              .parent()
              .filter(it -> !role.key().dnskey().isTrusted(apex, it.atAll()))
              .isPresent()) {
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
    time.apply(earliest).map(TimeMessages::message).ifPresent(step::setAt);
    next.add(step.build());
  }
}
