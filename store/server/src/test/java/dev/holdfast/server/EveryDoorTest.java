package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestTimeouts;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Goal: the console, DNS updates and transfers allow exactly what gRPC does, as [EveryCall] and
/// the page made of it say.
@Tag("thorough")
class EveryDoorTest {

  private static final String PAGE =
      """
      # The role for each call

      These tables give the least [role](../tasks/security.md#roles) that a request needs, and what the [scope](../tasks/security.md#scopes) of that
      role must cover. A request with several names needs the role at **every** one of them. "Any scope" means that the role may
      have any scope at all. [Access control](../tasks/security.md#roles) lists the further rules.

      ## gRPC

      | role | over | calls |
      |---|---|---|
      %s

      ## DNS, metrics and health checks

      | role | over | requests |
      |---|---|---|
      | reader | the zone | zone transfers (AXFR, IXFR) |
      | reader | any scope | `/metrics`, and the reasons in the response of `/readyz` |
      | writer | the names; for names in prerequisites, reader is enough | DNS UPDATE |
      | none | | `/livez`, `/readyz`, and the gRPC health service |
      """;

  private static final TestCertificates CERTIFICATES = TestCertificates.create();
  private static final Scope ZONE = new Scope.OneZone(DomainName.of("example."));
  private static final Scope ELSEWHERE = new Scope.OneZone(DomainName.of("elsewhere."));
  private static final byte[] SECRET = new byte[32];

  @RegisterExtension private final OneNode one = new OneNode(CERTIFICATES::protect);

  /// @param role absent for one that has none
  private record Caller(String name, Optional<Role> role, Scope scope) {

    boolean may(Role needed, EveryCall.Where where) {
      return role.filter(own -> own.includes(needed)).isPresent()
          && switch (where) {
            case ANYWHERE -> true;
            case ZONE -> !scope.equals(ELSEWHERE);
            case STORE -> scope.equals(Scope.STORE);
          };
    }
  }

  private static List<Caller> callers() {
    List<Caller> callers = new ArrayList<>(List.of(new Caller("nobody", Optional.empty(), ZONE)));
    for (Role role : Role.values()) {
      for (Scope scope : List.of(Scope.STORE, ZONE, ELSEWHERE)) {
        callers.add(new Caller("c%d".formatted(callers.size()), Optional.of(role), scope));
      }
    }
    return callers;
  }

  @BeforeEach
  void enableAccess() {
    Planner planner = one.planner();
    planner.importZone(address("api.example.", "192.0.2.1"));
    planner.open();
    change(new Command.GrantRole(new Grant(new Principal("root"), Role.ADMIN, Scope.STORE)));
    change(new Command.EnableAccess());
  }

  private void change(Command command) {
    one.replica().submit(Request.of("root", command)).join();
  }

  private void admit(Caller caller) {
    caller
        .role()
        .ifPresent(role ->
            change(
                new Command.GrantRole(
                    new Grant(new Principal(caller.name()), role, caller.scope()))));
  }

  @Test
  void thePageListsEveryCall() throws IOException {
    GeneratedPage.assertHasText(
        "roles.md",
        EveryDoorTest.class,
        PAGE.formatted(String.join("\n", EveryCall.rows().toList())));
  }

  @Test
  void theConsoleAllowsWhatGrpcDoes() throws IOException {
    List<String> wrong = new ArrayList<>();
    try (ConsoleClient console = ConsoleClient.of(one.node(), CERTIFICATES.nobody())) {
      for (Caller caller : callers()) {
        change(new Command.EnableAccess());
        admit(caller);
        BearerToken token = BearerToken.fresh("t-" + caller.name());
        change(
            new Command.AddToken(
                token.id(),
                new Principal(caller.name()),
                Digest.of(token.secretDigest()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
        for (EveryCall call : EveryCall.all()) {
          MethodDescriptor<?, ?> method = EveryCall.contract().get(call.fullName());
          if (method.getType().clientSendsOneMessage()) {
            int status = status(console, call, method, token);
            boolean allowed = caller.may(call.role().orElseThrow(), call.where());
            if (allowed == (status == 403) || status == 401) {
              wrong.add("%s as %s: %d".formatted(call.method(), caller, status));
            }
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static int status(
      ConsoleClient console, EveryCall call, MethodDescriptor<?, ?> method, BearerToken token)
      throws IOException {
    Message request = (Message) EveryCall.request(method, call.request());
    return console.begin(
        "/api/" + call.fullName(),
        JsonFormat.printer().print(request),
        "Holdfast-Console",
        "1",
        "Authorization",
        "Bearer " + token.text());
  }

  @Test
  void dnsAllowsWhatGrpcDoes() throws Exception {
    List<String> wrong = new ArrayList<>();
    for (Caller caller : callers()) {
      admit(caller);
      String id = "k-" + caller.name();
      change(
          new Command.AddToken(
              id,
              new Principal(caller.name()),
              Digest.of(SECRET),
              Optional.of(TsigAlgorithm.HMAC_SHA256),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
      TSIG key =
          new TSIG(
              TSIG.HMAC_SHA256,
              Name.fromConstantString(id + "."),
              new SecretKeySpec(SECRET, "HmacSHA256"));
      if (updates(key) != caller.may(Role.WRITER, EveryCall.Where.ZONE)) {
        wrong.add("UPDATE as " + caller);
      }
      if (transfers(key) != caller.may(Role.READER, EveryCall.Where.ZONE)) {
        wrong.add("AXFR as " + caller);
      }
    }
    assertThat(wrong).isEmpty();
  }

  private InetSocketAddress dns() {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), one.config().self().dns().port());
  }

  private boolean updates(TSIG key) throws IOException {
    SimpleResolver resolver = new SimpleResolver(dns());
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTSIGKey(key);
    Update update = new Update(Name.fromConstantString("example."));
    update.add(Name.fromConstantString("new.example."), Type.A, 60, "192.0.2.1");
    return resolver.send(update).getRcode() == Rcode.NOERROR;
  }

  private boolean transfers(TSIG key) throws IOException {
    try {
      ZoneTransferIn.newAXFR(Name.fromConstantString("example."), dns(), key).run();
      return true;
    } catch (ZoneTransferException refused) {
      return false;
    }
  }
}
