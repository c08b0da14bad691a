package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RetirementServiceGrpc;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SetRetirementRequest;
import dev.holdfast.v1.TsigAlgorithm;
import dev.holdfast.v1.UnfreezeRequest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedErrorCodeOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// DNS UPDATE at three real nodes, by `nsupdate`, which has to be on the PATH, and by dnsjava.
@Tag("thorough")
class DnsUpdateTest {

  private static final byte[] SECRET = new byte[32];
  private static final Name ZONE = Name.fromConstantString("updated.");

  private static final TestCluster cluster = TestCluster.sharedThree();

  @TempDir private Path directory;

  private final RunningNode leader = cluster.leader();
  private final RunningNode follower = cluster.follower();

  @BeforeAll
  static void makeZoneAndKey() {
    Arrays.fill(SECRET, (byte) 7);
    RunningNode leader = cluster.leader();
    new Planner(leader, "updated.").importZone();
    AccessServiceGrpc.newBlockingStub(leader.channel())
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId("updater")
                .setPrincipal("external-dns")
                .setSecretSha256(ByteString.copyFrom(SECRET))
                .setTsigAlgorithm(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256)
                .build());
  }

  private static TSIG key(Clock clock, byte... secret) {
    return new TSIG(
        TSIG.HMAC_SHA256,
        Name.fromConstantString("updater."),
        new SecretKeySpec(secret, "HmacSHA256"),
        clock);
  }

  /// Runs `nsupdate` with these commands and returns what it printed.
  private String nsupdate(RunningNode node, String... commands)
      throws IOException, InterruptedException {
    Path key =
        Files.writeString(
            directory.resolve("key"),
            "key \"updater\" { algorithm hmac-sha256; secret \"%s\"; };"
                .formatted(Base64.getEncoder().encodeToString(SECRET)));
    Path input =
        Files.writeString(
            directory.resolve("input"),
            "server 127.0.0.1 %d\nzone updated.\n%s\nsend\nanswer\n"
                .formatted(node.config().self().dns().port(), String.join("\n", commands)));
    return Program.of("nsupdate", "-k", key.toString(), input.toString()).run().output();
  }

  private static Message send(RunningNode node, Message message, TSIG key) throws IOException {
    SimpleResolver resolver =
        new SimpleResolver(
            new InetSocketAddress(
                InetAddress.getLoopbackAddress(), node.config().self().dns().port()));
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTCP(true);
    resolver.setTSIGKey(key);
    return resolver.send(message);
  }

  /// Sends these octets over TCP.
  private static Message send(RunningNode node, byte[] message) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", node.config().self().dns().port())) {
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeShort(message.length);
      out.write(message);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()));
    }
  }

  private static Update add(String name, String address) throws IOException {
    Update update = new Update(ZONE);
    update.add(Name.fromConstantString(name), Type.A, 60, address);
    return update;
  }

  private static String reason(Message response) {
    return response.getOPT().getOptions().stream()
        .map(option -> ((ExtendedErrorCodeOption) option).getText())
        .findFirst()
        .orElse("");
  }

  private LiveEndpoint live(String name) {
    return leader
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpoints(0);
  }

  @Test
  void nsupdateChangesRecordsAtAnyNodeInTheNameOfTheKeysCaller() throws Exception {
    for (RunningNode node : List.of(follower, leader)) {
      String name = node.id() + ".updated.";

      String answer =
          nsupdate(
              node,
              "prereq nxdomain " + name,
              "update add %s 60 A 192.0.2.1".formatted(name),
              "update add %s 60 A 192.0.2.2".formatted(name));

      assertThat(answer).contains("status: NOERROR");
      assertThat(node.dig().values(name, "A")).containsExactly("192.0.2.1", "192.0.2.2");
      assertThat(live(name).getAuthor()).isEqualTo("external-dns");
      assertThat(live(name).getReason()).isEqualTo("DNS UPDATE from 127.0.0.1");
      assertThat(nsupdate(node, "prereq nxdomain " + name, "update delete " + name))
          .contains("status: YXDOMAIN");
    }
  }

  @Test
  void aRefusalNamesTheRule() throws Exception {
    nsupdate(leader, "update add last.updated. 60 A 192.0.2.1");
    Update update = new Update(ZONE);
    update.delete(Name.fromConstantString("last.updated."));
    update.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);

    Message refused = send(follower, update, key(Clock.systemUTC(), SECRET));

    assertThat(refused.getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(reason(refused))
        .contains("last.updated. would have no address left", "(never-empty)");
    assertThat(leader.dig().values("last.updated.", "A")).containsExactly("192.0.2.1");
  }

  @Test
  void anOverrideOfTheNamePermitsADeletion() throws Exception {
    nsupdate(leader, "update add retired.updated. 60 A 192.0.2.1");
    leader
        .overrides()
        .grantOverride(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("retired"))
                .addRules("never-empty")
                .addEndpoints("retired.updated.")
                .setExpiresIn(com.google.protobuf.Duration.newBuilder().setSeconds(60))
                .build());

    assertThat(nsupdate(leader, "update delete retired.updated. A")).contains("status: NOERROR");
    assertThat(leader.dig().ask("retired.updated.", "A").rcode()).isEqualTo("NXDOMAIN");
  }

  @Test
  void aStandingPermissionLetsUpdatesDeleteWithinItsBudget() throws Exception {
    var permission = SetRetirementRequest.newBuilder().setSuffix("apps.updated.");
    permission
        .getTermsBuilder()
        .setBudget(1)
        .setDelay(TimeMessages.message(Duration.ofHours(1)))
        .setWindow(TimeMessages.message(Duration.ofDays(1)));
    RetirementServiceGrpc.newBlockingStub(leader.channel()).setRetirement(permission.build());
    nsupdate(leader, "update add a.apps.updated. 60 A 192.0.2.1");
    nsupdate(leader, "update add b.apps.updated. 60 A 192.0.2.1");

    assertThat(nsupdate(leader, "update delete a.apps.updated. A 192.0.2.1"))
        .contains("status: NOERROR");
    assertThat(nsupdate(leader, "update delete b.apps.updated. A")).contains("status: REFUSED");

    assertThat(leader.dig().ask("a.apps.updated.", "A").rcode()).isEqualTo("NXDOMAIN");
    assertThat(leader.dig().values("b.apps.updated.", "A")).containsExactly("192.0.2.1");
  }

  @Test
  void anOverrideAtTheApexLiftsTheGuardOfTheZone() {
    new Planner(leader, "budget.")
        .importZone(
            Planner.address("a.budget.", "192.0.2.1"), Planner.address("b.budget.", "192.0.2.1"));
    var guards = SetGuardsRequest.newBuilder().setZone("budget.");
    guards
        .getSettingsBuilder()
        .setMaxEndpointsChangedPercent(1)
        .getMaxEndpointsChangedWindowBuilder()
        .setSeconds(3600);
    leader.guards().setGuards(guards.build());
    Updater program = new Updater(key(Clock.systemUTC(), SECRET));
    program.send(leader, Updater.put("a.budget.", "A", "192.0.2.2"));
    assertThat(program.send(leader, Updater.put("b.budget.", "A", "192.0.2.2")))
        .isEqualTo("REFUSED");

    leader
        .overrides()
        .grantOverride(
            GrantOverrideRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("a move"))
                .addRules("max-endpoints-changed")
                .addEndpoints("budget.")
                .setExpiresIn(TimeMessages.message(Duration.ofHours(1)))
                .build());

    assertThat(program.send(leader, Updater.put("b.budget.", "A", "192.0.2.3")))
        .isEqualTo("NOERROR");
  }

  @Test
  void aFrozenNameIsNotChanged() throws Exception {
    leader
        .freezes()
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("an incident"))
                .addEndpoints("held.updated.")
                .build());

    String refused = nsupdate(follower, "update add held.updated. 60 A 192.0.2.1");
    leader.freezes().unfreeze(UnfreezeRequest.newBuilder().addEndpoints("held.updated.").build());

    assertThat(refused).contains("REFUSED");
    assertThat(nsupdate(follower, "update add held.updated. 60 A 192.0.2.1"))
        .contains("status: NOERROR");
  }

  @Test
  void aRepeatedMessageHasNoFurtherEffect() throws Exception {
    Update first = add("once.updated.", "192.0.2.1");
    first.absent(Name.fromConstantString("once.updated."));
    TSIG key = key(Clock.systemUTC(), SECRET);
    first.setTSIG(key);
    byte[] signed = first.toWire(Message.MAXLENGTH);

    Message original = send(leader, signed);
    send(leader, add("once.updated.", "192.0.2.2"), key);
    Message repeated = send(follower, signed);

    assertThat(original.getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(repeated.getRcode()).isEqualTo(Rcode.NOERROR);
    assertThat(live("once.updated.").getRecordSets(0).getValuesList())
        .containsExactly("192.0.2.1", "192.0.2.2");
  }

  @Test
  void concurrentUpdatesOfOneNameAreAllCarriedOut() throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(20)) {
      List<CompletableFuture<Integer>> answers =
          IntStream.rangeClosed(1, 20)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(
                      () -> {
                        try {
                          RunningNode node = i % 2 == 0 ? leader : follower;
                          return send(
                                  node,
                                  add("shared.updated.", "192.0.2." + i),
                                  key(Clock.systemUTC(), SECRET))
                              .getRcode();
                        } catch (IOException failed) {
                          throw new IllegalStateException(failed);
                        }
                      },
                      threads))
              .toList();
      assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isZero());
    }
    assertThat(live("shared.updated.").getRecordSets(0).getValuesCount()).isEqualTo(20);
  }

  @Test
  void invalidMessagesGetTheCodesOfTheRfcsAndChangeNothing() throws Exception {
    TSIG key = key(Clock.systemUTC(), SECRET);
    Update twoZones = add("bad.updated.", "192.0.2.1");
    twoZones.addRecord(
        Record.newRecord(Name.fromConstantString("other."), Type.SOA, DClass.IN), Section.ZONE);
    Update unknownZone = new Update(Name.fromConstantString("nowhere."));
    unknownZone.add(Name.fromConstantString("bad.nowhere."), Type.A, 60, "192.0.2.1");
    Update queryType = add("bad.updated.", "192.0.2.1");
    queryType.addRecord(
        Record.newRecord(Name.fromConstantString("bad.updated."), Type.AXFR, DClass.ANY, 0),
        Section.UPDATE);
    Update large = new Update(ZONE);
    for (int i = 0; i < 2_000; i++) {
      large.add(Name.fromConstantString("bad%d.updated.".formatted(i)), Type.A, 60, "192.0.2.1");
    }

    assertThat(send(leader, twoZones, key).getRcode()).isEqualTo(Rcode.FORMERR);
    assertThat(send(leader, unknownZone, key).getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(send(leader, queryType, key).getRcode()).isEqualTo(Rcode.FORMERR);
    assertThat(send(leader, large, key).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(send(leader, add("bad.updated.", "192.0.2.1"), null).getRcode())
        .isEqualTo(Rcode.REFUSED);
    assertThat(leader.dig().ask("bad.updated.", "A").rcode()).isEqualTo("NXDOMAIN");
    assertThat(leader.dig().ask("bad7.updated.", "A").rcode()).isEqualTo("NXDOMAIN");
  }

  @Test
  void aWrongKeyAndAWrongClockAreNotAuthorised() throws Exception {
    Update update = add("bad.updated.", "192.0.2.1");
    Clock late = Clock.offset(Clock.systemUTC(), Duration.ofHours(1));

    Message badSignature = send(leader, update, key(Clock.systemUTC(), new byte[32]));
    Message badTime = send(follower, add("bad.updated.", "192.0.2.1"), key(late, SECRET));

    assertThat(badSignature.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(badSignature.getTSIG().getError()).isEqualTo(Rcode.BADSIG);
    assertThat(badTime.getRcode()).isEqualTo(Rcode.NOTAUTH);
    assertThat(badTime.getTSIG().getError()).isEqualTo(Rcode.BADTIME);
    assertThat(leader.dig().ask("bad.updated.", "A").rcode()).isEqualTo("NXDOMAIN");
  }
}
