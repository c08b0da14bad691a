package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.responder.AnswerCache;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.CachedResponder;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.responder.SignedAnswers;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;

/// The DNS responses from an [AnswerCache]. Each name is asked for its addresses, and for each type
/// that it has before or after the step.
final class CachedAnswers implements Follower {

  private static final long CACHE_BYTES = 1 << 20;
  private static final int HEADER_OCTETS = 12;
  private static final short CLASS_IN = 1;
  private static final byte[] CLIENT = {127, 0, 0, 1};

  private record Question(DomainName name, RecordType type) {}

  private Zones zones = Zones.NONE;
  private final CachedResponder responder =
      new CachedResponder(
          new AnswerCache(() -> zones, CACHE_BYTES, new CountedZones()),
          new SignedAnswers(Signer.withoutSecret(), new SignedZones(all -> all)),
          AnswerPolicy.ALWAYS,
          _ -> 0,
          ResponseOptions.standard(),
          RateLimit.none());

  @Override
  public Map<?, ?> read(State state, Zones other) {
    zones = state.zones();
    Map<Question, String> responses = new HashMap<>();
    if (zones != other) {
      Stream.of(zones, other)
          .flatMap(it -> it.all().stream())
          .flatMap(zone -> zone.endpoints().entrySet().stream())
          .flatMap(it -> questions(it.getKey(), it.getValue()))
          .forEach(question -> responses.computeIfAbsent(question, this::ask));
      // The serial of a zone is in no endpoint.
      zones
          .apexes()
          .forEach(
              apex -> responses.computeIfAbsent(new Question(apex, RecordType.SOA), this::ask));
    }
    return responses;
  }

  private static Stream<Question> questions(DomainName owner, Endpoint endpoint) {
    return Stream.concat(
            Stream.of(RecordType.A),
            endpoint.live().contents().asList().stream().map(RecordSet::type))
        .map(type -> new Question(owner, type));
  }

  /// The response in hexadecimal.
  private String ask(Question question) {
    byte[] name = question.name().toWire();
    ByteBuffer query = ByteBuffer.allocate(HEADER_OCTETS + name.length + 2 * Short.BYTES);
    // The header has no flags, and counts one question.
    query.putInt(0).putShort((short) 1).position(HEADER_OCTETS);
    query.put(name).putShort((short) question.type().code()).putShort(CLASS_IN);
    byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];
    int length = responder.respond(query.array(), query.capacity(), CLIENT, response);
    return HexFormat.of().formatHex(response, 0, length);
  }
}
