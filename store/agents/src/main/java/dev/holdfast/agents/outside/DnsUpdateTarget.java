package dev.holdfast.agents.outside;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// A DNS server that takes dynamic updates (RFC 2136) and zone transfers, signed with TSIG, such as
/// BIND and Knot.
public final class DnsUpdateTarget implements Target {

  /// How long the server may take for one message.
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// The source of message ids. They must be unique in this process, because dnsjava matches
  /// answers by id, and all its resolvers share one connection to a server.
  private static final AtomicInteger IDS = new AtomicInteger();

  private final String name;
  private final InetSocketAddress server;
  private final TsigKey key;
  private final SimpleResolver resolver;
  private final Map<DomainName, Markers> markers = new ConcurrentHashMap<>();

  public DnsUpdateTarget(String name, InetSocketAddress server, TsigKey key) {
    this.name = name;
    this.server = server;
    this.key = key;
    this.resolver = new SimpleResolver(server);
    resolver.setTCP(true);
    resolver.setTSIGKey(key.tsig());
    // The last message that is sent may have to wait for the answers to all others under way.
    resolver.setTimeout(TIMEOUT.multipliedBy(DnsUpdateWrite.UNDER_WAY));
  }

  @Override
  public String name() {
    return name;
  }

  /// DNS updates cannot express weights.
  @Override
  public RecordSets expressible(RecordSets contents) {
    return RecordSets.of(contents.asList().stream().map(RecordSet::flattened).toList());
  }

  /// Sends an update with a prerequisite that cannot hold. The update would change nothing even if
  /// the server wrongly carried it out.
  @Override
  public void requireFence(DomainName zone) {
    Update probe = new Update(DnsjavaRecords.name(zone));
    Name absent =
        DnsjavaRecords.name(EndpointMarker.of(DomainName.of("_probe." + zone), zone).orElseThrow());
    probe.present(absent, Type.TXT);
    probe.delete(absent, Type.TXT);
    if (!isOvertaken(zone, send(probe))) {
      throw refused(
          zone,
          "the server does not check the prerequisites of updates (RFC 2136), so it could be moved"
              + " back to an older plan. Use another server.");
    }
  }

  @Override
  public TargetZone read(DomainName zone) {
    ZoneTransferIn whole = ZoneTransferIn.newAXFR(DnsjavaRecords.name(zone), server, key.tsig());
    return noted(transfer(zone, whole, ZoneTransfer.whole(zone)).orElseThrow());
  }

  private TargetZone noted(TargetZone zone) {
    markers.put(zone.name(), zone.markers());
    return zone;
  }

  /// Requests an incremental transfer (RFC 1995). A server may answer it with the whole zone, or
  /// have no such transfers.
  @Override
  public TargetZone refresh(TargetZone earlier) {
    ZoneTransferIn changes =
        ZoneTransferIn.newIXFR(
            DnsjavaRecords.name(earlier.name()), earlier.serial(), true, server, key.tsig());
    ZoneTransfer transfer = ZoneTransfer.since(earlier);
    changes.setTimeout(TIMEOUT);
    try {
      changes.run(transfer);
      return transfer.result().map(this::noted).orElseGet(() -> read(earlier.name()));
    } catch (ZoneTransferException | IOException | RuntimeException failed) {
      return read(earlier.name());
    }
  }

  private Optional<TargetZone> transfer(DomainName zone, ZoneTransferIn in, ZoneTransfer transfer) {
    in.setTimeout(TIMEOUT);
    try {
      in.run(transfer);
    } catch (ZoneTransferException refusal) {
      // The answer to an update has the exact cause, such as a wrong clock.
      requireFence(zone);
      throw refused(
          zone,
          "the server refused a zone transfer (%s). Allow transfers for the key %s."
              .formatted(refusal.getMessage(), key.name()));
    } catch (IOException broken) {
      throw unreachable(zone, broken);
    }
    return transfer.result();
  }

  @Override
  public Result write(DomainName zone, List<TargetChange> changes) {
    if (!markers.containsKey(zone)) {
      read(zone);
    }
    Markers next = markers.get(zone).copy();
    Result result = new DnsUpdateWrite(this, next).write(changes);
    markers.put(zone, next);
    return result;
  }

  /// Deletes the root markers first, because no enactor writes without them, and then all others.
  @Override
  public boolean release(TargetZone held) {
    DomainName zone = held.name();
    List<Name> first =
        List.of(
            DnsjavaRecords.name(Markers.root(zone)),
            DnsjavaRecords.name(EndpointMarker.root(zone)));
    Update stop = new Update(DnsjavaRecords.name(zone));
    first.forEach(marker -> stop.delete(marker, Type.TXT));
    boolean overtaken = isOvertaken(zone, send(stop));
    List<DomainName> others = held.markerNames();
    for (int from = 0; from < others.size() && !overtaken; from += UpdateMessage.RECORD_SETS) {
      Update rest = new Update(DnsjavaRecords.name(zone));
      first.forEach(marker -> rest.absent(marker, Type.TXT));
      others.stream()
          .skip(from)
          .limit(UpdateMessage.RECORD_SETS)
          .forEach(marker -> rest.delete(DnsjavaRecords.name(marker), Type.TXT));
      overtaken = isOvertaken(zone, send(rest));
    }
    return !overtaken;
  }

  CompletionStage<Message> send(Update update) {
    update.getHeader().setID(IDS.incrementAndGet() & 0xFFFF);
    return resolver.sendAsync(update);
  }

  /// Waits for the answer to an update.
  ///
  /// @return whether a prerequisite did not hold, so that nothing was changed
  boolean isOvertaken(DomainName zone, CompletionStage<Message> pending) {
    Message answer;
    try {
      answer = pending.toCompletableFuture().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException broken) {
      throw unreachable(zone, broken.getCause());
    } catch (TimeoutException late) {
      throw unreachable(zone, late);
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
      throw unreachable(zone, end);
    }
    UpdateAnswer.problem(answer, key)
        .ifPresent(cause -> {
          throw refused(zone, cause);
        });
    return UpdateAnswer.isOvertaken(answer);
  }

  private TargetException refused(DomainName zone, String cause) {
    return TargetException.refused(toString(), zone, cause);
  }

  private TargetException unreachable(DomainName zone, Throwable broken) {
    String cause = broken.getMessage() == null ? broken.toString() : broken.getMessage();
    return TargetException.unreachable(toString(), zone, "no answer: %s.".formatted(cause));
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(name, HostAndPort.of(server));
  }

  /// Writes changes to one zone of a DNS server in several messages. It sends the next message
  /// without waiting for the previous answer, so the server is never idle, and Knot applies all
  /// messages that have arrived in one step. No two messages under way compare the same marker.
  private static final class DnsUpdateWrite {

    /// How many messages may wait for their answers. Knot applies them together, and before version
    /// 3.2.9 it crashes if they update 5 000 record sets in total.
    static final int UNDER_WAY = 4_000 / UpdateMessage.RECORD_SETS;

    private final DnsUpdateTarget target;
    private final Markers markers;
    private final Deque<List<TargetChange>> waiting = new ArrayDeque<>();
    private final Queue<Sent> underWay = new ArrayDeque<>();
    private final Set<DomainName> compared = new HashSet<>();
    private final List<TargetChange> written = new ArrayList<>();
    private final Map<DomainName, String> refused = new TreeMap<>();
    private boolean overtaken;

    /// A batch whose answer is still to come.
    private record Sent(
        List<TargetChange> batch, List<MarkerChange> markers, CompletionStage<Message> answer) {}

    /// @param markers the zone's markers as they were read; they are updated with each write
    DnsUpdateWrite(DnsUpdateTarget target, Markers markers) {
      this.target = target;
      this.markers = markers;
    }

    /// Writes the changes that name [MailHosts] after all others have been answered. A mail host
    /// may have MX records itself, so refused ones are sent again as long as others get through.
    Target.Result write(List<TargetChange> changes) {
      Map<Boolean, List<TargetChange>> parts =
          changes.stream().collect(Collectors.partitioningBy(this::waitsForMailHosts));
      writeAll(parts.get(false));
      List<TargetChange> mail = parts.get(true);
      for (int before = Integer.MAX_VALUE; mail.size() < before && !overtaken; ) {
        before = mail.size();
        mail.forEach(change -> refused.remove(change.owner()));
        writeAll(mail);
        mail = mail.stream().filter(change -> refused.containsKey(change.owner())).toList();
      }
      if (overtaken) {
        // Their hosts may be among the changes that were not written.
        mail.forEach(change -> refused.remove(change.owner()));
      }
      return new Target.Result(written, overtaken, refused);
    }

    /// The first message of an adoption must contain the apex, and a DNAME must be removed before
    /// names are added below it. These changes keep their place.
    private boolean waitsForMailHosts(TargetChange change) {
      return markers.isPresent()
          && !change.held().contents().has(RecordType.DNAME)
          && !MailHosts.of(change, markers.zone()).isEmpty();
    }

    private void writeAll(List<TargetChange> changes) {
      waiting.addAll(UpdateMessage.batches(markers, changes, refused));
      while (!underWay.isEmpty() || (!waiting.isEmpty() && !overtaken)) {
        if (overtaken || waiting.isEmpty() || underWay.size() == UNDER_WAY || !sendNext()) {
          finish(underWay.remove());
        }
      }
    }

    /// Sends the next batch, or divides it if it is too long.
    ///
    /// @return false if the answer to another message has to come first
    private boolean sendNext() {
      List<TargetChange> batch = waiting.element();
      List<MarkerChange> changes = markers.changes(batch);
      if (changes.stream().anyMatch(change -> compared.contains(change.marker()))) {
        return false;
      }
      waiting.remove();
      if (!markers.isCurrent(batch)) {
        overtaken = true;
      } else if (batch.size() > 1 && UpdateMessage.isTooLong(markers.zone(), batch, changes)) {
        divide(batch);
      } else {
        changes.forEach(change -> compared.add(change.marker()));
        underWay.add(
            new Sent(
                batch, changes, target.send(UpdateMessage.of(markers.zone(), batch, changes))));
      }
      return true;
    }

    /// Waits for the answer to a batch. If the server refuses the batch, each half is sent on its
    /// own, so that one unacceptable endpoint does not hold up the others.
    private void finish(Sent sent) {
      sent.markers().forEach(change -> compared.remove(change.marker()));
      List<TargetChange> batch = sent.batch();
      try {
        if (target.isOvertaken(markers.zone(), sent.answer())) {
          overtaken = true;
        } else {
          markers.apply(sent.markers());
          written.addAll(batch);
        }
      } catch (TargetException refusal) {
        if (refusal.isUnreachable()) {
          throw refusal;
        }
        target.requireFence(markers.zone());
        if (batch.size() > 1) {
          divide(batch);
        } else {
          TargetChange change = batch.getFirst();
          refused.put(
              change.owner(), RefusedRecords.cause(change, markers.zone(), refusal.cause()));
        }
      }
    }

    private void divide(List<TargetChange> batch) {
      int half = batch.size() / 2;
      waiting.addFirst(batch.subList(half, batch.size()));
      waiting.addFirst(batch.subList(0, half));
    }
  }

  /// Guesses why a server refuses the records of one endpoint while it accepts others. The answer
  /// to an update has only a code, and the reason is in the server's log. So this class checks the
  /// rules of BIND's default configuration.
  private static final class RefusedRecords {

    /// BIND's `max-records-per-type`.
    private static final int RECORDS = 100;

    private static final Set<Integer> OF_HOSTS = Set.of(1, 15, 28);

    /// NS, MX and SRV, whose data ends with the name of a host.
    private static final Set<Integer> WITH_HOSTS = Set.of(2, 15, 33);

    private static final Pattern HOST =
        Pattern.compile("(\\*\\.)?([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)*|\\.");

    private RefusedRecords() {}

    /// @param answer the meaning of the server's answer
    static String cause(TargetChange change, DomainName zone, String answer) {
      RecordSets next = change.contents().orElse(RecordSets.NONE);
      return tooMany(next)
          .or(() -> noHost(change.owner(), next))
          .orElse(answer + mailHint(change, zone));
    }

    private static String mailHint(TargetChange change, DomainName zone) {
      List<DomainName> hosts = MailHosts.of(change, zone);
      return hosts.isEmpty()
          ? ""
          : " BIND also refuses MX records unless each of their hosts in the zone has an address and no CNAME: check %s"
              .formatted(
                  hosts.stream().map(DomainName::toString).collect(Collectors.joining(", ")));
    }

    private static Optional<String> tooMany(RecordSets next) {
      return next.asList().stream()
          .filter(set -> set.rdata().size() > RECORDS)
          .findFirst()
          .map(set ->
              "the server refused its %d %s records. BIND takes %d unless 'max-records-per-type' is higher."
                  .formatted(set.rdata().size(), TypeText.print(set.type()), RECORDS));
    }

    private static Optional<String> noHost(DomainName owner, RecordSets next) {
      return next.asList().stream()
          .flatMap(set -> hosts(owner, set))
          .filter(name -> !HOST.matcher(name).matches())
          .findFirst()
          .map(
              """
              the server refused it, and %s is not a host name. BIND accepts such a name with \
              'check-names ignore;' in the zone.\
              """
                  ::formatted);
    }

    private static Stream<String> hosts(DomainName owner, RecordSet set) {
      RecordType type = set.type();
      Stream<String> owners =
          OF_HOSTS.contains(type.code()) ? Stream.of(owner.toString()) : Stream.empty();
      return WITH_HOSTS.contains(type.code())
          ? Stream.concat(
              owners,
              set.rdata().stream()
                  .map(rdata -> RdataText.print(type, rdata.canonical()).replaceFirst(".* ", "")))
          : owners;
    }
  }

  /// Interprets a server's answer to an update.
  private static final class UpdateAnswer {

    private UpdateAnswer() {}

    /// Whether a prerequisite did not hold, so that nothing was changed.
    static boolean isOvertaken(Message answer) {
      return switch (answer.getRcode()) {
        case Rcode.NXRRSET, Rcode.YXRRSET, Rcode.NXDOMAIN, Rcode.YXDOMAIN -> true;
        default -> false;
      };
    }

    /// The reason why the update failed, with the next step. Empty if it was carried out or
    /// overtaken.
    static Optional<String> problem(Message answer, TsigKey key) {
      return key.rejection(answer).or(() -> refusal(answer, key));
    }

    private static Optional<String> refusal(Message answer, TsigKey key) {
      return switch (answer.getRcode()) {
        case Rcode.REFUSED ->
            Optional.of(
                (answer.isVerified()
                        ? "the server has the key %s and refused the update (REFUSED). Let the key change all types at all names of the zone, those below _holdfast too."
                        : "the server refused the update (REFUSED). Allow updates for the key %s, and compare its secret and the clocks.")
                    .formatted(key.name()));
        case Rcode.NOTAUTH ->
            Optional.of("the server does not serve this zone as a primary (NOTAUTH).");
        case Rcode.NOTIMP -> Optional.of("the server does not support dynamic updates (NOTIMP).");
        case Rcode.NOERROR -> key.missingSignature(answer);
        default ->
            isOvertaken(answer)
                ? key.missingSignature(answer)
                : Optional.of(
                    "the server did not carry out the update (%s)."
                        .formatted(Rcode.string(answer.getRcode())));
      };
    }
  }
}
