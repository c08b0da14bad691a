package dev.holdfast.replica;

import dev.holdfast.access.Principal;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Rdata;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.SteadyTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] for format 5 and later: every change of keys.
final class FormatFiveStory {

  static final Instant TIME = Instant.parse("2026-01-02T03:04:05Z");
  private static final DomainName INNER = FormatStory.name("inner");

  private final FormatStory story;

  FormatFiveStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    Duration day = Duration.ofDays(1);
    SigningPolicy policy = new SigningPolicy(day, day, day, day, true, List.of("192.0.2.53:53"));
    long version = sign(FormatStory.ZONE, policy, List.of()).revision();
    List<Rdata> ds = List.of(key(Dnskey.KSK, 1).dnskey().ds(FormatStory.ZONE));
    KeySteps.Observation seen =
        new KeySteps.Observation(true, Optional.of(new ParentView(ds, ds, 3600)));
    change(
        new KeyChange.AdvanceSigning(
            FormatStory.ZONE,
            TIME.plus(day),
            new SteadyTime(TIME, TIME.plus(day)),
            version,
            seen,
            List.of(key(Dnskey.ZSK, 3)),
            "late"));
    story.refused(
        new Command.ChangeKeys(new KeyChange.RollKey(FormatStory.ZONE, key(Dnskey.ZSK, 3), false)),
        "keys-in-use");
    SigningKey again = new SigningKey(key(Dnskey.ZSK, 2).dnskey(), encrypted("second"));
    change(new KeyChange.EncryptKeys(FormatStory.ZONE, List.of(again)));

    List<Dnskey> others = List.of(key(Dnskey.ZSK, 4).dnskey());
    if (story.has(Feature.FORMER_KEYS)) {
      sign(INNER, SigningPolicy.DEFAULT, List.of());
      story.submit(new Command.Unfreeze(new Command.Held.WholeStore()));
      change(new KeyChange.UnsignZone(INNER, true, Optional.empty(), List.of()));
      story.submit(new Command.Freeze(new Command.Held.WholeStore()));
    }
    sign(INNER, SigningPolicy.DEFAULT, others);
    change(
        new KeyChange.SetSigning(
            INNER, SigningPolicy.DEFAULT, Optional.of(others), List.of(), Optional.empty()));
    Command unsign =
        new Command.ChangeKeys(new KeyChange.UnsignZone(INNER, false, Optional.empty(), List.of()));
    if (story.has(Feature.SIGNER_MIGRATION)) {
      story.refused(unsign, "keys-in-use");
    } else {
      story.submit(unsign);
    }

    Digest hash = Digest.ofContent(new byte[] {5});
    story.submit(
        new Command.AddToken(
            "encrypted",
            new Principal("secondary"),
            hash,
            Optional.of(TsigAlgorithm.HMAC_SHA256),
            Optional.empty(),
            Optional.of(encrypted("first")),
            Optional.empty(),
            Optional.empty()));
    change(new KeyChange.EncryptToken("encrypted", hash, encrypted("second")));
  }

  private Reply sign(DomainName zone, SigningPolicy policy, List<Dnskey> others) {
    return change(
        new KeyChange.SignZone(
            zone,
            policy,
            key(Dnskey.KSK, 1),
            key(Dnskey.ZSK, 2),
            !others.isEmpty(),
            others,
            TIME,
            List.of()));
  }

  private Reply change(KeyChange change) {
    return story.submit(new Command.ChangeKeys(change));
  }

  static SigningKey key(int flags, int number) {
    return new SigningKey(Dnskey.of(flags, 15, new byte[] {(byte) number}), encrypted("first"));
  }

  private static Encrypted encrypted(String secret) {
    return new Encrypted(secret, "AAAA");
  }
}
