package dev.holdfast.dns.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.record.DomainName;
import dev.holdfast.signing.ParentView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What the servers of a parent publish.
class ParentQueryTest {

  private static final String DS = "a.child %d DS %d 13 2 " + "00".repeat(32) + "\n";

  private final SigningServer one = new SigningServer(ClusterSecret.NONE);
  private final SigningServer two = new SigningServer(ClusterSecret.NONE);
  private final ParentQuery query = new ParentQuery(DomainName.of("a.child.example."));
  private final InetSocketAddress closed =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next());

  @AfterEach
  void stop() {
    one.close();
    two.close();
  }

  @Test
  void aDsCountsOnlyWhereAllServersHaveIt() throws IOException {
    publish(one, "example.", DS.formatted(60, 1));
    publish(two, "example.", DS.formatted(90, 1) + DS.formatted(90, 2));

    ParentView view = query.ask(List.of(server(closed, one.address()), server(two.address())));

    assertThat(view.atAll()).containsExactly(view.atSome().getFirst());
    assertThat(view.atSome()).hasSize(2);
    assertThat(view.ttlSeconds()).isEqualTo(90);
  }

  @Test
  void silenceAndOtherServersAreNotTakenForAMissingDs() {
    publish(one, "a.child.example.", "");
    publish(two, "example.", "child NS ns\n");

    assertThatThrownBy(() -> query.ask(List.of(server(closed)))).hasMessageContaining("not answer");
    assertThatThrownBy(() -> query.ask(List.of(server(InetSocketAddress.createUnresolved("x", 1)))))
        .hasMessage("the parent's server x has no address");
    for (SigningServer wrong : List.of(one, two)) {
      assertThatThrownBy(() -> query.ask(List.of(server(wrong.address()))))
          .hasMessageContaining("is not a server of the parent zone");
    }
  }

  @Test
  void theResolverFindsTheServersOfTheNextZoneAbove() throws IOException {
    publish(one, "example.", DS.formatted(60, 1));

    List<ParentQuery.Server> found = query.servers(one.address(), one.address().getPort());

    assertThat(found)
        .containsExactly(new ParentQuery.Server("ns.example.", List.of(one.address())));
  }

  private static ParentQuery.Server server(InetSocketAddress... addresses) {
    return new ParentQuery.Server("ns", List.of(addresses));
  }

  private static void publish(SigningServer server, String apex, String more) {
    String text = "$ORIGIN %s\n$TTL 60\n@ SOA ns host 1 1 1 1 1\n@ NS ns\nns A 127.0.0.1\n%s";
    TestZones.of(text.formatted(apex, more)).all().forEach(server::publish);
  }
}
