package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import dev.holdfast.server.update.DnsUpdates;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.OverrideServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// The roles that DNS updates need, and the log line of a refusal.
class DnsUpdateAccessTest {

  private static final byte[] SECRET = new byte[32];

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.with("dns.local_updates", true));

  @AutoClose private final LogLines log = LogLines.of(DnsUpdates.class);

  @BeforeEach
  void importZone() {
    one.planner().importZone();
  }

  private AccessServiceGrpc.AccessServiceBlockingStub access() {
    return AccessServiceGrpc.newBlockingStub(one.node().channel());
  }

  private void grant(String principal, AccessRole role) {
    grant(principal, role, AccessScope.newBuilder().setStore(true));
  }

  private void grant(String principal, AccessRole role, AccessScope.Builder scope) {
    access()
        .grantRole(
            GrantRoleRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
                .setPrincipal(principal)
                .setRole(role)
                .setScope(scope)
                .build());
  }

  private Message add(String name) throws IOException {
    Update update = new Update(Name.fromConstantString("example."));
    update.add(Name.fromConstantString(name), Type.A, 60, "192.0.2.1");
    return update;
  }

  private SimpleResolver resolver() {
    SimpleResolver node =
        new SimpleResolver(
            new InetSocketAddress(
                InetAddress.getLoopbackAddress(), one.config().self().dns().port()));
    node.setTimeout(TestTimeouts.WAIT);
    return node;
  }

  @Test
  void localUpdatesNeedNoKeyUntilAccessIsEnabled() throws IOException {
    Message accepted = resolver().send(add("local.example."));
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
    Message refused = resolver().send(add("late.example."));

    assertThat(accepted.getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(one.node().dig().values("local.example.", "A")).containsExactly("192.0.2.1");
    assertThat(refused.getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(log.lines())
        .containsExactly(
            "DNS UPDATE by anonymous at 127.0.0.1: REFUSED, updates need a TSIG key; see 'holdfast"
                + " access'");
  }

  private SimpleResolver resolverWithKey() {
    access()
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId("updater")
                .setPrincipal("certbot")
                .setSecretSha256(ByteString.copyFrom(SECRET))
                .setTsigAlgorithm(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256)
                .build());
    SimpleResolver resolver = resolver();
    resolver.setTSIGKey(
        new TSIG(
            TSIG.HMAC_SHA256,
            Name.fromConstantString("updater."),
            new SecretKeySpec(SECRET, "HmacSHA256")));
    return resolver;
  }

  @Test
  void aNameOutsideTheZoneIsReportedAsSuch() throws IOException {
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
    grant("certbot", AccessRole.ACCESS_ROLE_OPERATOR, AccessScope.newBuilder().setZone("example."));
    SimpleResolver resolver = resolverWithKey();

    assertThat(resolver.send(add("api.example.")).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(resolver.send(add("api.elsewhere.")).getRcode()).isEqualTo(Rcode.NOTZONE);
  }

  @Test
  void theCallerOfAKeyNeedsARoleOverEachName() throws IOException {
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
    SimpleResolver resolver = resolverWithKey();

    Message refused = resolver.send(add("api.example."));
    grant("certbot", AccessRole.ACCESS_ROLE_WRITER);
    Message accepted = resolver.send(add("api.example."));

    assertThat(refused.getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(log.lines().getFirst())
        .startsWith("DNS UPDATE by certbot at 127.0.0.1: REFUSED, certbot needs the role writer");
    assertThat(accepted.getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void theUpdatesOfAWriterEndLeasesAndTakeNoOtherOverride() throws IOException {
    grant("tester", AccessRole.ACCESS_ROLE_ADMIN);
    access().enableAccess(EnableAccessRequest.getDefaultInstance());
    grant("certbot", AccessRole.ACCESS_ROLE_WRITER);
    SimpleResolver resolver = resolverWithKey();
    var override =
        GrantOverrideRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setReason("a test needs it"))
            .addRules("never-empty");
    var overrides = OverrideServiceGrpc.newBlockingStub(one.node().channel());
    overrides.grantOverride(override.clone().addEndpoints("example.").setWithoutEnd(true).build());
    overrides.grantOverride(
        override
            .addEndpoints("api.example.")
            .setExpiresIn(Duration.newBuilder().setSeconds(3600))
            .setUses(1)
            .build());
    Update lease = (Update) add("laptop.example.");
    lease.add(
        Name.fromConstantString("laptop.example."),
        Type.DHCID,
        60,
        "AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA=");

    assertThat(resolver.send(lease).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(resolver.send(add("api.example.")).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(resolver.send(delete("laptop.example.")).getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(resolver.send(delete("api.example.")).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(log.lines().getLast()).contains("never-empty", "writer cannot use an override");

    grant("certbot", AccessRole.ACCESS_ROLE_OPERATOR);

    assertThat(resolver.send(delete("api.example.")).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  private static Message delete(String name) {
    Update update = new Update(Name.fromConstantString("example."));
    update.delete(Name.fromConstantString(name));
    return update;
  }
}
