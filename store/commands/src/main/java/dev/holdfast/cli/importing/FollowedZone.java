package dev.holdfast.cli.importing;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.agents.primary.TransferredZone;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.zonefile.FileSignatures;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.v1.FreezePurpose;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.UnfreezeRequest;
import dev.holdfast.v1.Zone;
import dev.holdfast.v1.ZoneKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A zone of the store that is a copy of another primary's. A freeze protects it from all other
/// changes, and the purpose of the freeze marks it as followed.
///
/// An import needs the zone unfrozen for a moment.
///
/// @param header of each import
public record FollowedZone(HoldfastClient client, DomainName name, RequestHeader header) {

  private static final Logger log = LoggerFactory.getLogger(FollowedZone.class);

  private static final String NEVER_EMPTY = "never-empty";
  private static final Duration OVERRIDE = Duration.ofMinutes(1);

  public FollowedZone(HoldfastClient client, DomainName name) {
    this(client, name, RequestHeader.getDefaultInstance());
  }

  public Optional<Zone> find() {
    return client.zones().find(name.toString());
  }

  public static boolean isFollowed(Zone zone) {
    return zone.hasFreeze()
        && ImportFreeze.purposeOf(zone.getFreeze()) == FreezePurpose.FREEZE_PURPOSE_FOLLOWING;
  }

  /// Returns whether the zone was still frozen.
  public boolean unfreeze(String reason) {
    try {
      client
          .freezes()
          .unfreeze(
              UnfreezeRequest.newBuilder()
                  .setHeader(ChangeOptions.header(reason, ""))
                  .setZone(name.toString())
                  .build());
      return true;
    } catch (RefusedException refused) {
      if (refused.names("not-frozen")) {
        return false;
      }
      throw refused;
    }
  }

  /// Makes the zone equal to `source`, which comes from `primary`.
  ///
  /// @param frozen whether this zone follows the primary already; it is not changed if it no longer
  ///   does
  public void copy(TransferredZone source, PrimaryServer primary, boolean frozen) {
    FoundZone received = new FoundZone(primary.toString(), source.toFile(primary.toString()));
    FoundZone found = received.asStored(client);
    if (found != received) {
      publishKeysOf(received.zone(), primary);
    }
    FileSignatures.problem(found.zone())
        .ifPresent(problem -> {
          throw CommandException.refused(
              "Resolvers would reject serial %d of %s: %s. %s Sign the zone again there."
                  .formatted(
                      found.zone().serial(),
                      primary,
                      problem,
                      frozen ? "The last valid copy stays live." : "Nothing was copied."));
        });
    ImportFreeze.ofFollower(client, name.toString(), primary).around(frozen, () -> replace(found));
  }

  /// Lets the nodes publish the new keys of a primary that shares the zone with them. A resolver
  /// that has the DNSKEY records of the nodes would otherwise reject what the primary signs.
  private void publishKeysOf(ZoneFile file, PrimaryServer primary) {
    Signing signing =
        client
            .signing()
            .read(GetSigningRequest.newBuilder().setZone(name.toString()).build())
            .getSigning();
    Set<String> published =
        signing.getKeysList().stream().map(ZoneKey::getDnskey).collect(Collectors.toSet());
    List<Rdata> theirs =
        file.endpoints()
            .getOrDefault(name, RecordSets.NONE)
            .find(RecordType.DNSKEY)
            .map(RecordSet::rdata)
            .orElse(List.of());
    List<Integer> missing =
        theirs.stream()
            .filter(key -> Dnskey.isOne(key) && !published.contains(text(key)))
            .map(key -> new Dnskey(key).tag())
            .toList();
    if (missing.isEmpty()) {
      return;
    }
    if (signing.getStage() != SigningStage.SIGNING_STAGE_SHARED) {
      log.warn(
          "Zone {} has the DNSKEY records {} at {}, which the nodes do not publish. Stop the rollover there, or run 'holdfast zone sign --other-keys'",
          name,
          missing,
          primary);
      return;
    }
    try {
      client
          .signing()
          .sign(
              SignZoneRequest.newBuilder()
                  .setHeader(ChangeOptions.header("keys of " + primary, ""))
                  .setZone(name.toString())
                  .addAllOtherKeys(theirs.stream().map(FollowedZone::text).toList())
                  .build());
      log.info("Zone {} publishes the new DNSKEY records {} of {}", name, missing, primary);
    } catch (RefusedException | InvalidInputException refused) {
      log.warn(
          "Zone {} cannot publish the DNSKEY records {} of {}. {}",
          name,
          missing,
          primary,
          refused.getMessage());
    }
  }

  private static String text(Rdata key) {
    return RdataText.print(RecordType.DNSKEY, key);
  }

  /// What the primary deleted is deleted here too, with overrides of never-empty for these names
  /// alone; all other guards apply.
  private ZoneResult replace(FoundZone found) {
    try {
      return replace(found, List.of());
    } catch (RefusedException refused) {
      if (!refused.names(NEVER_EMPTY)) {
        throw refused;
      }
      return replace(found, overrides(found, refused));
    }
  }

  /// Whether a copy of `file` would change the live zone.
  public boolean differsFrom(ZoneFile file) {
    return difference(file).isAny(true);
  }

  private Difference difference(ZoneFile file) {
    return Difference.of(client, new FoundZone("", file).asStored(client).zone(), false);
  }

  private ZoneResult replace(FoundZone found, List<Long> overrides) {
    ZoneImport load = new ZoneImport(client, header, overrides);
    return new ZoneUpdate(load, ImportOptions.REPLACE, KnownZones.UNKNOWN)
        .run(found, "copy of " + found.file());
  }

  private List<Long> overrides(FoundZone found, RefusedException refused) {
    Difference difference = difference(found.zone());
    List<String> names =
        Stream.of(
                difference.missing().stream().map(LiveEndpoint::getName),
                difference.changed().stream().map(DomainName::toString),
                refused.refusals().stream().map(refusal -> refusal.getSubject()))
            .flatMap(one -> one)
            .distinct()
            .toList();
    List<Long> ids = new ArrayList<>();
    for (int from = 0; from < names.size(); from += Limits.NAMES_PER_CALL) {
      ids.add(
          grant(names.subList(from, Math.min(names.size(), from + Limits.NAMES_PER_CALL)), found));
    }
    return ids;
  }

  private long grant(List<String> names, FoundZone found) {
    return client
        .overrides()
        .grant(
            GrantOverrideRequest.newBuilder()
                .setHeader(ChangeOptions.header("deleted at " + found.file(), ""))
                .addRules(NEVER_EMPTY)
                .addAllEndpoints(names)
                .setExpiresIn(TimeMessages.message(OVERRIDE))
                .build())
        .getOverride()
        .getId();
  }
}
