package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.KeyLimit;
import dev.holdfast.access.Principal;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.access.TsigSecret;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Variant;
import dev.holdfast.replica.codec.Codec;
import dev.holdfast.replica.codec.PreviousFormat;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.replica.codec.StateWriter;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the log and snapshots keep capitals and imported keys. Format 7 gets values without their
/// capitals, and only those keys that it can hold completely.
class StoredCapitalsAndKeysTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName NAME = DomainName.of("www.example.");

  private static Rdata target(String label) {
    byte[] written = ((char) label.length() + label + "\0").getBytes(StandardCharsets.US_ASCII);
    return Rdata.of(DomainName.fromWire(written).toWire()).writtenAs(written);
  }

  /// A set that is packed, one that is too large for that, and one with a variant.
  private static List<RecordSet> sets(String label) {
    Clients clients = new Clients(List.of(Network.of("192.0.2.0/24")), List.of());
    return List.of(
        RecordSet.of(RecordType.PTR, 60, target("plain"), target(label)),
        new RecordSet(
            RecordType.PTR, 60, IntStream.range(0, 60).mapToObj(i -> target(label + i)).toList()),
        new RecordSet(
            RecordType.CNAME,
            60,
            List.of(target("plain")),
            List.of(),
            List.of(new Variant(clients, List.of(target(label)), List.of()))));
  }

  private static Command put(RecordSet set) {
    return new Command.PutRecordSets(List.of(new Command.Put(NAME, set)), List.of(), List.of());
  }

  /// Applies the commands as a follower does, from their stored form.
  private static State after(Command... commands) {
    State state =
        apply(
            State.begunIn(Formats.NEWEST),
            new Command.CreateZone(
                ZONE,
                new Soa(60, ZONE, ZONE, 60, 60, 60, 60),
                new Serial(1),
                RecordSets.of(RecordSet.of(RecordType.NS, 60, target("ns")))));
    for (Command command : commands) {
      state = apply(state, command);
    }
    return state;
  }

  private static State apply(State state, Command command) {
    Request read =
        Codec.decode("a request", Request.class, Codec.encode(Request.of("ada", command)));
    var step = Protocol.apply(state, read, Instant.EPOCH);
    assertThat(step.reply().outcome().refusals()).isEmpty();
    return step.state();
  }

  private static State snapshot(State state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StateWriter.write(state, out);
    return StateReader.read(new ByteArrayInputStream(out.toByteArray()));
  }

  private static State inFormatSeven(State state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PreviousFormat.write(state, 7, out);
    State read = StateReader.read(new ByteArrayInputStream(out.toByteArray()));
    assertThat(StateHash.of(read)).isEqualTo(Digest.ofContent(out.toByteArray()));
    return read;
  }

  @ParameterizedTest
  @CsvSource({"0", "1", "2"})
  void eachVersionOfANameKeepsItsOwnCapitals(int kind) throws IOException {
    RecordSet first = sets("Shop").get(kind);
    RecordSet second = sets("SHOP").get(kind);
    State state = after(put(first), put(second), put(second));

    var read = snapshot(state).zones().at(NAME).endpoint().orElseThrow();

    assertThat(read.live().contents().letters()).containsExactly(second.letters());
    assertThat(read.history()).hasSize(1);
    assertThat(read.history().getFirst().contents().letters()).containsExactly(first.letters());
    assertThat(
            inFormatSeven(state)
                .zones()
                .contents(NAME)
                .isIdenticalTo(RecordSets.of(sets("shop").get(kind))))
        .isTrue();
  }

  @Test
  void checksumsAndTheLogOfAnUpgradeHaveNoCapitals() {
    for (RecordSet set : sets("Shop")) {
      Command lower = put(set.canonical());

      assertThat(StateSum.of(after(put(set)))).isEqualTo(StateSum.of(after(lower)));
      assertThat(Formats.of(put(set))).isEqualTo(8);
      assertThat(Codec.encode(Request.of("ada", Formats.fitted(put(set), 7))))
          .isEqualTo(Codec.encode(Request.of("ada", lower)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "plain, HMAC_SHA256, 32, '', true",
    "with.dot, HMAC_SHA256, 32, '', false",
    "_first, HMAC_SHA256, 32, '', false",
    "weak, HMAC_MD5, 32, '', false",
    "short, HMAC_SHA256, 31, '', false",
    "long, HMAC_SHA512, 64, '', false",
    "limited, HMAC_SHA256, 32, _acme-challenge, false"
  })
  void formatSevenHasAKeyCompletelyOrNotAtAll(
      String id, TsigAlgorithm algorithm, int bytes, String label, boolean isKept)
      throws IOException {
    Digest hash = Digest.ofContent(new byte[bytes]);
    Principal owner = new Principal("updater");
    Optional<KeyLimit> limit =
        Optional.of(new KeyLimit(List.of(), label)).filter(_ -> !label.isEmpty());
    Optional<TsigSecret> secret =
        Optional.of(TsigSecret.of(new byte[bytes])).filter(_ -> bytes != 32);
    Encrypted key =
        new Encrypted("secret", Base64.getEncoder().encodeToString(new byte[12 + bytes + 16]));
    Command plain =
        new Command.AddToken(
            id,
            owner,
            hash,
            Optional.of(algorithm),
            Optional.empty(),
            Optional.empty(),
            secret,
            limit);
    Command encrypted =
        new Command.AddToken(
            id,
            owner,
            hash,
            Optional.of(algorithm),
            Optional.empty(),
            Optional.of(key),
            Optional.empty(),
            limit);

    assertThat(Formats.of(Formats.fitted(plain, 7)) <= 7).isEqualTo(isKept);
    for (State state : List.of(after(plain), after(encrypted))) {
      assertThat(snapshot(state).access()).isEqualTo(state.access());
      assertThat(state.access().token(id).orElseThrow().with(key).limit()).isEqualTo(limit);
      assertThat(inFormatSeven(state).access().token(id).isPresent()).isEqualTo(isKept);
      assertThat(plain + " " + state.access()).doesNotContain(hash.toString(), "AAAA");
    }
  }
}
