package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.BearerToken;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Roles, tokens, transactions and lost answers, by the command, against a real node.
class AccessCommandsIT {

  @TempDir Path directory;

  @Test
  void refusesCallersWithoutARoleWhileAccessControlIsEnabled() {
    Cli tooEarly = SharedNode.run("access", "enable");
    assertThat(tooEarly.exitCode()).isEqualTo(1);
    assertThat(tooEarly.err()).contains("enabler-not-admin", "role admin");
    SharedNode.done("access", "grant", "ada", "admin", "--store", "--reason", "first admin");
    try {
      SharedNode.done("access", "enable");
      Cli planner = plan("planner-eu");
      assertThat(planner.exitCode()).isEqualTo(1);
      assertThat(planner.err()).contains("not-permitted", "planner-eu");
      String servers = String.join(",", SharedNode.cluster().grpcAddresses());
      Cli status = Cli.run("status", "--caller", "planner-eu", "--server", servers);
      assertThat(status.err())
          .contains("planner-eu", "role reader", "holdfast access grant PRINCIPAL reader")
          .doesNotContain("No node answers");
      assertThat(status.exitCode()).isEqualTo(1);
      SharedNode.done("access", "grant", "planner-eu", "operator", "--suffix", "eu.test.");
      assertThat(SharedNode.done("access", "list").out())
          .contains(
              "Access control is enabled", "planner-eu", "operator", "suffix eu.test.", "ada");
      assertThat(plan("planner-eu").exitCode()).isZero();
      Cli last = SharedNode.run("access", "revoke", "ada", "admin", "--store");
      assertThat(last.exitCode()).isEqualTo(1);
      assertThat(last.err()).contains("last-admin");
    } finally {
      SharedNode.done("access", "disable", "--reason", "the test is over");
    }
    SharedNode.done("access", "revoke", "planner-eu", "operator", "--suffix", "eu.test.");
    assertThat(SharedNode.run("access", "grant", "bob", "boss", "--store").exitCode()).isEqualTo(2);
    assertThat(SharedNode.run("access", "grant", "bob", "reader").exitCode()).isEqualTo(2);
  }

  private static Cli plan(String caller) {
    return Cli.run(
        "zone",
        "create",
        "a.eu.test.",
        "--name-server",
        "ns1.test.",
        "--caller",
        caller,
        "--server",
        String.join(",", SharedNode.cluster().grpcAddresses()));
  }

  @Test
  void aTokenIsShownOnceAndAloneOnStandardOutput() {
    Cli created =
        SharedNode.done(
            "access", "token", "create", "ci-1", "--for", "planner-eu", "--expires-in", "90d");
    assertThat(created.err()).contains("shown only this once");
    assertThat(BearerToken.parse(created.out())).isPresent();
    Cli listed = SharedNode.done("access", "token", "list");
    assertThat(listed.out()).contains("ci-1", "planner-eu", "ada");
    assertThat(listed.out()).doesNotContain(created.out().strip());
    assertThat(SharedNode.run("access", "token", "create", "ci-1", "--for", "x").err())
        .contains("token-exists");
    assertThat(SharedNode.done("access", "token", "revoke", "ci-1").out()).contains("is revoked");
  }

  @Test
  @Tag("thorough")
  void digReadsThePrintedTsigKeyAndNodesAcceptIt() throws Exception {
    SharedNode.done("zone", "create", "tsig.test.", "--name-server", "ns1.test.");
    Cli created = SharedNode.done("access", "token", "create", "ns2", "--for", "x", "--tsig");
    assertThat(created.out()).startsWith("key \"ns2\" {").contains("hmac-sha256");
    assertThat(SharedNode.done("access", "token", "list").out()).contains("ns2  hmac-sha256  x");
    Path key = directory.resolve("ns2.key");
    Files.writeString(key, created.out());

    assertThat(dig(key)).contains("status: NOERROR").doesNotContain("TSIG error", "Couldn't");
    SharedNode.done("access", "token", "revoke", "ns2");
    assertThat(dig(key)).contains("status: NOTAUTH", "BADKEY");
    assertThat(
            SharedNode.run("access", "token", "create", "a", "--for", "x", "--tsig", "md5").err())
        .contains("hmac-sha384");
  }

  private static String dig(Path key) throws Exception {
    InetSocketAddress node =
        new InetSocketAddress(
            SharedNode.config().self().dns().host(), SharedNode.config().self().dns().port());
    return Program.of(
            "dig",
            "-k",
            key.toString(),
            "@" + node.getAddress().getHostAddress(),
            "-p",
            Integer.toString(node.getPort()),
            "tsig.test.",
            "SOA")
        .run()
        .output();
  }

  @Test
  void reportsTheBranchOfATransactionAndTheOutcomeOfARequest() throws IOException {
    SharedNode.done("zone", "create", "transact.test.", "--name-server", "ns1.test.");
    Path file = directory.resolve("move.json");
    Files.writeString(
        file,
        """
        {"comparisons": [{"name": "api.transact.test.", "exists": false}],
         "then": {"put": [{"name": "api.transact.test.", "type": "A", "ttl_seconds": 60,
                           "values": ["192.0.2.7"]}]}}
        """);
    String transaction = file.toString();
    assertThat(SharedNode.done("records", "transact", transaction, "--request-id", "move-1").out())
        .contains("All comparisons are true", "changed 1 name,");
    assertThat(SharedNode.done("records", "transact", transaction).out())
        .contains("Not all comparisons are true", "changed nothing");
    assertThat(SharedNode.done("outcome", "move-1").out())
        .startsWith("Done at")
        .doesNotContainPattern(":\\d\\d\\.\\d+Z")
        .contains("all comparisons held; 1 name written");
    Cli never = SharedNode.run("outcome", "never-sent");
    assertThat(never.exitCode()).isEqualTo(3);
    assertThat(never.out()).contains("Unknown", "same --request-id");
    SharedNode.run("unfreeze", "api.transact.test.", "--request-id", "no-freeze");
    Cli refused = SharedNode.run("outcome", "no-freeze");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.out()).contains("Refused at", "not-frozen");
    Files.writeString(file, "{\"then\": {\"putt\": []}}");
    assertThat(SharedNode.run("records", "transact", transaction).err())
        .contains("is not a valid transaction", "putt");
    assertThat(SharedNode.run("records", "transact", "no-such.json").err())
        .contains("There is no file or directory no-such.json");
  }
}
