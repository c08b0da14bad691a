package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.testing.dns.Unbound;
import dev.holdfast.v1.PutRecordSetsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Knot signs a zone that it copies from a node, and a validating resolver accepts its answers.
@Tag("thorough")
class SigningSecondaryTest {

  private static final int KNOT = FreePorts.next();

  private static final String CONFIGURATION =
      """
      remote:
        - id: holdfast
          address: 127.0.0.1@%d
      zone:
        - domain: example.
          master: holdfast
          acl: here
          zonefile-sync: -1
          dnssec-signing: on
      """;

  @RegisterExtension private final OneNode one = new OneNode(file -> file.withSecondary(KNOT));

  @TempDir private Path directory;

  @Test
  void aResolverAcceptsAnswersThatKnotSigned() throws IOException {
    one.planner().importZone(Planner.address("www.example.", "192.0.2.1"));
    try (SecondaryServer knot =
        SecondaryServer.start(
            SecondaryServer.Kind.KNOT,
            directory.resolve("knot"),
            KNOT,
            CONFIGURATION.formatted(one.config().self().dns().port()))) {
      awaitAddress("www.example.", "192.0.2.1");
      Path anchor = Files.writeString(directory.resolve("anchor"), anchor());
      try (Unbound resolver =
          Unbound.before(knot.address(), "example.", anchor, directory.resolve("unbound"))) {
        await()
            .atMost(Duration.ofMinutes(1))
            .ignoreExceptions()
            .until(() -> isValidated(resolver, "www.example.", Rcode.NOERROR));
        assertThat(isValidated(resolver, "missing.example.", Rcode.NXDOMAIN)).isTrue();

        one.node()
            .recordSets()
            .putRecordSets(
                PutRecordSetsRequest.newBuilder()
                    .addRecordSets(Planner.set("new.example.", "A", "192.0.2.2"))
                    .build());
        awaitAddress("new.example.", "192.0.2.2");

        assertThat(isValidated(resolver, "new.example.", Rcode.NOERROR)).isTrue();
      }
    }
  }

  private static void awaitAddress(String name, String address) {
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(new Dig(KNOT).values(name, "A")).containsExactly(address));
  }

  /// The key-signing key, which the parent's DS record would stand for.
  private static String anchor() {
    return new Dig(KNOT)
        .values("example.", "DNSKEY").stream()
            .filter(key -> key.startsWith("257 "))
            .map(key -> "example. 60 IN DNSKEY %s%n".formatted(key))
            .findFirst()
            .orElseThrow();
  }

  private static boolean isValidated(Unbound resolver, String name, int rcode) throws IOException {
    Message query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
    query.getHeader().setFlag(Flags.AD);
    Message response = new SimpleResolver(resolver.address()).send(query);
    return response.getRcode() == rcode && response.getHeader().getFlag(Flags.AD);
  }
}
