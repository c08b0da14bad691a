package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.cli.connect.SoaImport;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.server.translation.plan.SoaTexts;
import dev.holdfast.source.FileSoa;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SoaDiff;
import dev.holdfast.v1.SourceHead;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.TtlRange;
import dev.holdfast.v1.Zone;
import dev.holdfast.zone.Serial;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the SOA records of zone files with those of their zones, for `plan diff` and `plan
/// submit`. The store applies the SOA of a source by itself. Files without a source have no head,
/// so this class writes their SOA, as a manual change.
final class ZoneSoas {

  private final PlannedContents files;
  private final HoldfastClient client;

  /// The zones as they were before the command changed them. It lacks those that do not exist, and
  /// those that the client may not read.
  private final SortedMap<DomainName, Zone> before = new TreeMap<>();

  private final List<DomainName> unreadable = new ArrayList<>();

  ZoneSoas(PlannedContents files, HoldfastClient client) {
    this.files = files;
    this.client = client;
    for (DomainName name : files.soas().keySet()) {
      try {
        client.zones().find(name.toString()).ifPresent(zone -> before.put(name, zone));
      } catch (NotPermittedException _) {
        unreadable.add(name);
      }
    }
  }

  /// What the files would do as the next version of `source`, which is empty for a new one.
  ///
  /// @param hasSource false if the files would be submitted without any source
  List<SoaDiff> diff(String source, boolean hasSource) {
    Map<DomainName, SourceHead> heads = heads(source);
    boolean replacesDefaults =
        hasSource
            && !before.isEmpty()
            && Feature.DEFAULT_SOAS.isIn(
                client.cluster().status(StatusRequest.getDefaultInstance()).getFormatVersion());
    List<SoaDiff> diffs = new ArrayList<>();
    before.forEach((name, zone) -> {
      FileSoa file = files.soas().get(name);
      FileSoa live = soa(zone);
      Optional<FileSoa> last = Optional.ofNullable(heads.get(name)).flatMap(it -> taken(it, file));
      FileSoa planned =
          file.appliedTo(live, last, replacesDefaults && live.fields().isDefaultOf(name));
      String remark = "";
      if (!planned.fields().equals(file.fields())) {
        remark =
            last.isEmpty()
                ? behind(name, live, file)
                : SoaTexts.notEdited(name, planned.fields(), file.fields());
      } else if (zone.hasFreeze() && !planned.equals(live)) {
        remark = FreezeText.SOA_WOULD_WAIT;
      }
      remark =
          Stream.concat(Stream.of(remark), ttlWarning(name, live, planned).stream())
              .filter(it -> !it.isEmpty())
              .collect(Collectors.joining("\n"));
      if (!planned.equals(live) || !remark.isEmpty()) {
        Serial serial =
            planned.equals(live) ? live.serial() : planned.serial().orAfter(live.serial());
        diffs.add(
            SoaDiff.newBuilder()
                .setZone(name.toString())
                .setLive(SoaMessages.message(live))
                .setPlanned(SoaMessages.message(new FileSoa(planned.fields(), serial)))
                .setRemark(remark)
                .build());
      }
    });
    return diffs;
  }

  /// The guard `ttl-range` does not judge the SOA, which belongs to no plan.
  private Optional<String> ttlWarning(DomainName name, FileSoa live, FileSoa planned) {
    int seconds = negativeTtl(planned);
    if (seconds == negativeTtl(live)) {
      return Optional.empty();
    }
    GuardSettings guards =
        client
            .guards()
            .at(GetGuardsRequest.newBuilder().setName(name.toString()).build())
            .getZoneSettings();
    TtlRange range = guards.getTtlRange();
    if (!guards.hasTtlRange()
        || (seconds >= range.getMinSeconds() && seconds <= range.getMaxSeconds())) {
      return Optional.empty();
    }
    return Optional.of(
        "Warning: the negative TTL of zone %s would be %d seconds, and its ttl-range is %d to %d seconds. The guard does not refuse an SOA, so check the SOA's minimum and TTL in the file."
            .formatted(name, seconds, range.getMinSeconds(), range.getMaxSeconds()));
  }

  /// How long resolvers cache a negative answer (RFC 2308, section 3).
  private static int negativeTtl(FileSoa soa) {
    return Math.min(soa.fields().ttlSeconds(), soa.fields().minimumSeconds());
  }

  /// In a zone that an earlier release has planned, the first SOA counts as taken.
  private static Optional<FileSoa> taken(SourceHead head, FileSoa file) {
    if (!head.getFollowsSoa()) {
      return Optional.of(file);
    }
    return head.hasTakenSoa()
        ? Optional.of(SoaMessages.fileSoa(Field.FROM_NODE, head.getTakenSoa()))
        : Optional.empty();
  }

  /// Says what a submission as a version of `source` has done to each SOA.
  void reportSubmission(String source, Consumer<String> notes) {
    Map<DomainName, SourceHead> heads = heads(source);
    before.forEach((name, was) -> {
      FileSoa file = files.soas().get(name);
      FileSoa now = soa(current(was));
      if (!now.fields().equals(soa(was).fields())
          || (now.serial().equals(file.serial()) && !now.serial().equals(soa(was).serial()))) {
        notes.accept(changed(name, now));
      }
      SourceHead head = heads.getOrDefault(name, SourceHead.getDefaultInstance());
      if (!head.getSoaDifference().isEmpty()) {
        notes.accept(notTaken(name, head.getSoaDifference()));
      } else if (!now.fields().equals(file.fields())) {
        notes.accept(
            head.getFollowsSoa()
                ? "Zone %s takes the SOA of its file when the plan goes live.".formatted(name)
                : notTaken(
                    name,
                    "Sources have no SOA before format 9. "
                        + SoaTexts.command(name, now.fields(), file.fields())));
      }
    });
    reportUnreadable(notes);
  }

  /// Writes each SOA whose serial was not behind its zone's, and says which ones stay.
  ///
  /// @param isLive whether the plan of the files has gone live
  void write(boolean isLive, String reason, Consumer<String> notes) {
    before.forEach((name, was) -> {
      FileSoa file = files.soas().get(name);
      FileSoa live = soa(was);
      if (file.equals(live)) {
        return;
      }
      if (!file.appliedTo(live, Optional.empty(), false).equals(file)) {
        if (!file.fields().equals(live.fields())) {
          notes.accept(notTaken(name, behind(name, soa(current(was)), file)));
        }
      } else if (isLive) {
        write(name, was, reason).ifPresent(notes);
      } else {
        notes.accept(
            notTaken(
                name,
                "Without --source, the SOA changes only when --enact has made the whole plan live."));
      }
    });
    reportUnreadable(notes);
  }

  /// Returns the note for the user, unless the enactment has left nothing to do.
  private Optional<String> write(DomainName name, Zone was, String reason) {
    FileSoa file = files.soas().get(name);
    Zone zone = current(was);
    FileSoa now = soa(zone);
    if (now.fields().equals(file.fields()) && !file.serial().isAfter(now.serial())) {
      return Optional.empty();
    }
    if (!zone.getSoa().equals(was.getSoa())) {
      return Optional.of(
          notTaken(
              name,
              "Another client has changed the SOA meanwhile. Submit the files again if they are the newest."));
    }
    try {
      if (SoaImport.isSignedElsewhere(zone, client)) {
        return Optional.of(
            notTaken(
                name,
                "The zone was imported with signatures, which cover its SOA. Sign the file, and run 'holdfast zone import'."));
      }
      var request =
          SoaImport.request(zone, SoaMessages.message(file.fields()), file.serial().bits())
              .setHeader(RequestHeader.newBuilder().setReason(reason));
      return Optional.of(changed(name, soa(client.zones().importPlan(request.build()).getZone())));
    } catch (NotPermittedException | RefusedException refused) {
      return Optional.of(notTaken(name, refused.getMessage()));
    }
  }

  private void reportUnreadable(Consumer<String> notes) {
    unreadable.forEach(name ->
        notes.accept(
            "Warning: the SOA in the file of zone %s was not compared, because this principal may not read the zone."
                .formatted(name)));
  }

  private static String behind(DomainName name, FileSoa live, FileSoa file) {
    return "%s. The file's serial %s is behind the zone's, %s, so the file may be outdated. Raise the serial in the file if it is not. %s"
        .formatted(
            SoaTexts.difference(live.fields(), file.fields()),
            file.serial(),
            live.serial(),
            SoaTexts.command(name, live.fields(), file.fields()));
  }

  private static String changed(DomainName name, FileSoa now) {
    return "Zone %s has a new SOA: %s".formatted(name, SoaTexts.record(now));
  }

  private static String notTaken(DomainName name, String why) {
    return "Warning: zone %s does not have the SOA of its file. %s".formatted(name, why);
  }

  private Zone current(Zone was) {
    return client.zones().find(was.getName()).orElse(was);
  }

  private static FileSoa soa(Zone zone) {
    return new FileSoa(
        SoaMessages.soa(Field.FROM_NODE, zone.getSoa()), new Serial(zone.getSerial()));
  }

  private Map<DomainName, SourceHead> heads(String source) {
    Map<DomainName, SourceHead> heads = new HashMap<>();
    if (source.isEmpty() || before.isEmpty()) {
      return heads;
    }
    var request = ListHeadsRequest.newBuilder().setSource(source);
    do {
      request.getPageBuilder().setPageSize(Limits.PAGE_SIZE_MAX);
      ListHeadsResponse page = client.sources().list(request.build());
      page.getHeadsList().stream()
          .filter(SourceHead::hasVersion)
          .forEach(it -> heads.put(DomainName.of(it.getZone()), it));
      request.getPageBuilder().setPageToken(page.getNextPageToken());
    } while (!request.getPage().getPageToken().isEmpty());
    return heads;
  }
}
