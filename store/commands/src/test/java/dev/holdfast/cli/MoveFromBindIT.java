package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: BIND's own clients keep their keys, and read back the letters that they wrote.
@Tag("thorough")
class MoveFromBindIT {

  private static final AtomicInteger ZONES = new AtomicInteger();
  private static final String SECRET = "//8xMjM0NTY3ODkwMTIzNDU2Nzg5MA==";

  @AutoClose private static TestCluster withSecret;

  @TempDir Path directory;

  private final String zone = "moved%d.test.".formatted(ZONES.incrementAndGet());
  private TestCluster cluster = withSecret;

  @BeforeAll
  static void startNode() {
    withSecret = TestCluster.start(TestNodeFile.single().withSecret());
  }

  /// In all texts of this test, `$Z` is the zone and `$F` is the directory.
  private String filled(String text) {
    return text.replace("$Z", zone).replace("$F", directory.toString());
  }

  private Cli run(String line, String... more) {
    String[] words = List.of(line.split(" ")).stream().map(this::filled).toArray(String[]::new);
    return Cli.at(cluster.grpcAddresses(), Cli.with(words, more));
  }

  private void write(String file, String text) throws Exception {
    Files.writeString(directory.resolve(file), filled(text));
  }

  private void createZone() {
    run("zone create $Z --name-server ns1.test.").succeeded();
  }

  private void createKey(String name, String... options) throws Exception {
    write(
        name,
        run("access token create " + name + " --for updater --tsig", options).succeeded().out());
  }

  private int port() {
    return cluster.leader().config().self().dns().port();
  }

  /// The output of nsupdate, which is empty after a success.
  private String update(String key, String... changes) throws Exception {
    write(
        "update",
        "server 127.0.0.1 %d\nzone $Z\n%s\nsend\n".formatted(port(), String.join("\n", changes)));
    return Program.of("nsupdate", "-v", "-t", "300", "-k", key, "update")
        .in(directory)
        .run()
        .output();
  }

  private String dig(String question) throws Exception {
    return Program.of(
            filled("dig @127.0.0.1 -p %d +time=120 +short %s".formatted(port(), question))
                .split(" "))
        .in(directory)
        .run()
        .output()
        .strip();
  }

  private void awaitAnswer(String question, String... values) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(dig(question).lines()).containsExactlyInAnyOrder(values));
  }

  @ParameterizedTest
  @CsvSource({
    "md5, true",
    "sha1, true",
    "sha224, false",
    "sha256, false",
    "sha384, false",
    "sha512, false"
  })
  void keepsEveryKeyThatBindMakes(String hash, boolean isWeak) throws Exception {
    createZone();
    Program keygen = Program.of("tsig-keygen", "-a", "hmac-" + hash, "_DHCP_1." + zone);
    String key = keygen.output();
    write("key", key);
    write("other", keygen.output());
    write(
        "all",
        ("\uFEFF/* " + keygen.output() + " */ key broken { secret x; }; # old\n// new\n" + key)
            .replace("\n", "\r\n"));

    Cli imported =
        run("access token create _Dhcp_1.$Z --for dhcp --tsig --import $F/all").succeeded();

    assertThat(imported.err().contains("weak")).as(imported.err()).isEqualTo(isWeak);
    assertThat(imported.toString()).contains("hmac-" + hash).doesNotContain(key.split("\"")[3]);
    assertThat(update("key", "add a.$Z 60 A 192.0.2.1")).isEmpty();
    assertThat(dig("-k key $Z AXFR")).contains("192.0.2.1").doesNotContain("verify");
    assertThat(update("other", "add b.$Z 60 A 192.0.2.1")).contains("BADSIG");
    run("access token revoke _DHCP_1.$Z").succeeded();
    assertThat(update("key", "add b.$Z 60 A 192.0.2.1")).contains("BADKEY");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "key k { algorithm hmac-sha256; secret \"$S\"; | --tsig | no complete 'key' block",
        "key k { algorithm \"$S\"; secret hmac-sha256; }; | --tsig | has an algorithm that is not among",
        "key k { algorithm hmac-sha256-128; secret \"$S\"; }; | --tsig | the algorithm hmac-sha256-128",
        "key k { algorithm hmac-sha256; secret \"$S!!!!\"; }; | --tsig | not in base64",
        "key k { algorithm hmac-sha256; secret \"\"; }; | --tsig | has 0 bytes",
        "key k { secret \"$S\"; }; | --tsig | has no 'algorithm'",
        "key k { algorithm hmac-sha1; secret \"$S\"; }; | --tsig=hmac-sha256 | hmac-sha1, and not hmac-sha256",
        "key other { secret \"$S\"; }; | --tsig | has no key k, but other",
        "key k { secret \"$S\"; }; key K. { }; | --tsig | 2 keys with the name k",
        "x$S | --tsig | cut off",
        "$S | --types= | empty value",
        "$S | --first-label= | empty value",
        "$S | --types=TXT,TEXT | TEXT",
        "$S | --types=TYPE255 | queries",
        "$S | --first-label=a.b | not one label"
      })
  void explainsBadInputWithoutShowingTheSecret(String text, String option, String problem)
      throws Exception {
    write("key", text.replace("$S", SECRET));

    Cli refused = run("access token create k --for dhcp --import $F/key", option);

    assertThat(refused.exitCode()).as(refused.toString()).isEqualTo(2);
    assertThat(refused.err()).contains(problem).doesNotContainIgnoringCase(SECRET.substring(2, 12));
  }

  @Test
  void aLimitedKeyWritesAllChallengesAndNothingElse() throws Exception {
    createZone();
    createKey("challenges", "--types", "txt", "--first-label", "_ACME-challenge");
    run("records put _acme-challenge.mixed.$Z 60 PTR kept.test.").succeeded();

    assertThat(run("access token list").out())
        .contains("hmac-sha256, only TXT at _acme-challenge.*");
    assertThat(
            update(
                "challenges",
                "add _acme-challenge.$Z 60 TXT old",
                "add _Acme-Challenge.a.b.$Z 60 TXT two"))
        .isEmpty();
    assertThat(
            update("challenges", "delete _acme-challenge.$Z", "add _acme-challenge.$Z 60 TXT one"))
        .isEmpty();
    for (String change :
        List.of(
            "add $Z 60 TXT x",
            "add x._acme-challenge.$Z 60 TXT x",
            "add _acme-challenge2.$Z 60 TXT x",
            "add _acme-challenge\\.x.$Z 60 TXT x",
            "add _acme-challenge.c.$Z 60 CNAME x.test.",
            "delete _acme-challenge.mixed.$Z PTR",
            "delete _acme-challenge.mixed.$Z PTR kept.test.",
            "delete _acme-challenge.mixed.$Z")) {
      // The addition is within the limit, and must be refused with the rest.
      assertThat(update("challenges", change, "add _acme-challenge.mixed.$Z 60 TXT x"))
          .as(change)
          .contains("REFUSED");
    }
    assertThat(dig("_acme-challenge.mixed.$Z PTR _acme-challenge.mixed.$Z TXT"))
        .isEqualTo("kept.test.");
    assertThat(dig("-k challenges _acme-challenge.$Z TXT")).isEqualTo("\"one\"");
    assertThat(dig("-k challenges $Z AXFR")).contains("Transfer failed");
    assertThat(run("access token create bearer --for x --types TXT").err())
        .contains("Only a TSIG key");
    assertThat(run("access token create weak --for x --tsig=hmac-md5").err()).contains("--import");
  }

  @Test
  void anUpdateReadsBackItsLettersAndComparesWithoutThem() throws Exception {
    createZone();
    createKey("letters");
    String[] values = {
      "10 MX1.Mail.other.", "20 mx2.mail.other.", "30 MX3." + zone, "40 MX4.Mail.other."
    };
    List<String> changes = new ArrayList<>(List.of("add _sip._udp.$Z 60 SRV 0 0 1 Sip.Other."));
    List.of(values).forEach(value -> changes.add("add $Z 60 MX " + value));
    // One message for each, because nsupdate compresses names without regard to case.
    assertThat(update("letters", String.join("\nsend\n", changes))).isEmpty();

    for (String transport : List.of("+notcp ", "+notcp ", "+tcp ")) {
      assertThat(dig(transport + zone.replace("test", "TeST") + " MX").lines())
          .containsExactly(values);
    }
    assertThat(dig("_sip._udp.$Z SRV")).isEqualTo("0 0 1 Sip.Other.");
    assertThat(dig("-k letters $Z AXFR")).contains(values).contains("Sip.Other.");
    String serial = dig("$Z SOA").split(" ")[2];

    assertThat(update("letters", "add $Z 60 MX 10 mx1.MAIL.other.")).isEmpty();
    assertThat(dig("$Z MX").lines()).hasSize(4).contains("10 mx1.MAIL.other.");
    assertThat(dig("-k letters $Z IXFR=" + serial))
        .containsSubsequence(values[0], "10 mx1.MAIL.other.")
        .doesNotContain("mx2");
    assertThat(
            update(
                "letters",
                "yxrrset _sip._udp.$Z SRV 0 0 1 SIP.other.",
                "delete $Z MX 10 mx1.mail.other."))
        .isEmpty();
    assertThat(dig("$Z MX")).doesNotContainIgnoringCase("mx1");
  }

  @Test
  void filesKeepTheirLettersAndDoNotDifferByThem() throws Exception {
    write(
        zone + "zone",
        "$ORIGIN $Z\n$TTL 60\n@ SOA ns.test. ops 1 3600 600 604800 60\n@ NS NS1.Test.\nshop CNAME Shop-A7.Other.\n");
    run("zone import $F/$Zzone").succeeded();
    write(
        zone + "yaml",
        "mail:\n  type: MX\n  ttl: 60\n  value: {preference: 10, exchange: MX1.Other.}\n");
    run("plan submit $F/$Zyaml --enact").succeeded();
    assertThat(run("zone export $Z").out())
        .contains("NS1.Test.", "Shop-A7.Other.", "10 MX1.Other.");

    assertThat(run("records put shop.$Z 60 CNAME SHOP-a7.other.").succeeded().out())
        .contains("Shop-A7.Other.", "SHOP-a7.other.")
        .doesNotContain("Nothing changes");
    run("records put mail.$Z 60 MX", "10 mx1.other.").succeeded();
    run("zone import $F/$Zzone").succeeded();
    run("plan submit $F/$Zyaml --enact").succeeded();

    assertThat(run("zone export $Z").out()).contains("SHOP-a7.other.", "10 mx1.other.");
    assertThat(run("plan diff $F/$Zyaml").succeeded().out()).doesNotContainIgnoringCase("mx1");
    String plan =
        run("plan submit $F/$Zyaml")
            .succeeded()
            .out()
            .replaceFirst("(?s).*?[Pp]lan (\\d+).*", "$1");
    assertThat(run("plan diff " + plan + " mail.$Z").succeeded().out())
        .doesNotContainIgnoringCase("mx1");
  }

  @Test
  void namesThatShareTheirPoolsKeepTheirOwnLettersInAFailOverAndABackup() throws Exception {
    createZone();
    String name =
        """
        %s:
          - {type: MX, ttl: 60, value: {preference: 10, exchange: %s}}
          - type: A
            ttl: 60
            value: 127.0.85.1
            octodns: {healthcheck: {protocol: TCP, port: 1}}
            dynamic:
              pools: {main: {values: [{value: 127.0.85.1, status: up}, {value: 127.0.85.2, status: up}]}}
              rules: [{pool: main}]
        """;
    String[] hosts = {"Mail.other.", "mail.other.", "MAIL.other."};
    write(
        zone + "yaml",
        name.formatted("a", hosts[0])
            + name.formatted("b", hosts[1])
            + name.formatted("c", hosts[2]));
    run("plan submit $F/$Zyaml --enact").succeeded();

    run("drain 127.0.85.2 --zone $Z --reason test --no-wait").succeeded();
    awaitAnswer("a.$Z b.$Z c.$Z", "127.0.85.1", "127.0.85.1", "127.0.85.1");
    run("backup save $F/backup").succeeded();
    run("backup export $F/zones --from $F/backup").succeeded();

    assertThat(run("zone export $Z").out()).containsSubsequence(hosts);
    assertThat(Files.readString(directory.resolve("zones/" + zone + "zone")))
        .containsSubsequence(hosts);
  }

  @Test
  void keysAndLettersOutlastARestartOfANodeWithoutASecret() throws Exception {
    try (TestCluster own = TestCluster.start()) {
      cluster = own;
      createZone();
      write(
          "secret",
          "\uFEFF# wrapped\r\n" + SECRET.substring(0, 10) + "\r\n" + SECRET.substring(10) + "\r\n");
      write("key", "key a.b { algorithm hmac-sha512; secret \"" + SECRET + "\"; };");
      run("access token create a.b --for x --tsig=hmac-sha512 --import $F/secret --types CNAME")
          .succeeded();
      assertThat(update("key", "add a.$Z 60 CNAME Shop.Other.")).isEmpty();

      own.restart(settings -> settings);

      awaitAnswer("a.$Z CNAME", "Shop.Other.");
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> update("key", "add b.$Z 60 CNAME b.other."), String::isEmpty);
      assertThat(update("key", "add c.$Z 60 A 192.0.2.1")).contains("REFUSED");
    }
  }

  @Test
  void anUpgradeStoresLowerCaseAndTakesNoKeyThatOlderNodesWouldMisread() throws Exception {
    try (TestCluster old = TestCluster.startInFormat(7)) {
      cluster = old;
      write(
          zone + "zone",
          "$ORIGIN $Z\n$TTL 60\n@ SOA ns.test. ops 1 3600 600 604800 60\n@ NS NS1.Test.\n");
      run("zone import $F/$Zzone").succeeded();
      createKey("plain");
      write("secret", SECRET);

      run("records put a.$Z 60 CNAME A.Other.").succeeded();
      assertThat(update("plain", "add b.$Z 60 CNAME B.Other.")).isEmpty();

      assertThat(run("zone export $Z").out()).contains("ns1.test.", "a.other.", "b.other.");
      for (String key : List.of("a.b --tsig", "k --tsig --types TXT", "k --import $F/secret")) {
        assertThat(run("access token create --for x " + key).exitCode()).as(key).isEqualTo(1);
      }
    }
  }
}
