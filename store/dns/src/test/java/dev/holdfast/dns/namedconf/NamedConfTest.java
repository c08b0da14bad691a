package dev.holdfast.dns.namedconf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a configuration gives the files that BIND would load, or an error with its place.
class NamedConfTest {

  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0MTIzNA==";
  private static final String KEY =
      "key \"k\" {\n  algorithm hmac-sha256;\n  secret \"%s\";\n};\n".formatted(SECRET);
  private static final String RECORDS =
      "$TTL 60\n@ SOA ns.test. h.test. 1 1 1 1 1\n@ NS ns.test.\n";

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "ISO-8859-1"})
  void commentsCaseQuotesAndEncodingsChangeNothing(String charset) throws IOException {
    String text =
        """
        // zone "a" { type primary; file "a"; }; für später
        /* zone "b" {
           type primary; file "b"; }; */ # zone "c"
        ZONE\u00a0EU.example. in{TYPE Master;file"db#//eu";};;
        zone "version.bind" CH { type primary; file "x"; };
        """;
    Path file = directory.resolve("named.conf");
    Files.writeString(file, text.replace("\n", "\r\n"), Charset.forName(charset));

    assertThat(NamedConf.is(file)).isTrue();
    assertThat(select(file).zones())
        .singleElement()
        .matches(it -> it.name().toString().equals("eu.example."))
        .matches(it -> it.file().equals(directory.resolve("db#/eu")));
  }

  @Test
  void theDirectoryAppliesToAllZonesAndToTheIncludesAfterIt() throws IOException {
    write("first.conf", zone("a", "db.a"));
    write("data/more/1.conf", zone("b", "db.b"));
    write("data/more/2.conf", zone("c", "../db.c"));
    write("data/more/2.conf.dpkg-old", zone("c", "old"));
    Path file =
        write(
            "named.conf",
            "include \"first.conf\"; options { directory \"data\"; }; include \"more/*.conf\";");

    assertThat(files(file)).containsExactly("data/db.a", "data/db.b", "db.c");
  }

  @Test
  void aCopyOfTheWholeServerIsReadInPlaceOfTheOriginal() throws IOException {
    Path server = directory.resolve("server");
    for (String top : List.of("server", "copy")) {
      write(top + "/etc/bind/named.conf", "include \"%s/etc/bind/local\";".formatted(server));
      write(
          top + "/etc/bind/local",
          zone("a", server + "/etc/bind/db.a") + zone("b", server + "/var/lib/bind/db.b"));
      write(top + "/var/lib/bind/db.b", RECORDS);
      write(top + "/etc/bind/db.b", "stale");
    }
    write("server/etc/bind/db.a", RECORDS);

    assertThat(files(server.resolve("etc/bind/named.conf")))
        .containsExactly("server/etc/bind/db.a", "server/var/lib/bind/db.b");
    assertThat(select(directory.resolve("copy/etc/bind/named.conf")).notes())
        .singleElement()
        .asString()
        .contains("server/etc/bind are read from");
    assertThat(files(directory.resolve("copy/etc/bind/named.conf")))
        .as("also if the copy lacks a file")
        .containsExactly("copy/etc/bind/db.a", "copy/var/lib/bind/db.b");
  }

  @Test
  void aCopyOfOneDirectoryNamesTheFilesThatAreReadFromElsewhere() throws IOException {
    Path dynamic = write("var/db.b", RECORDS);
    write("repo/zones/db.a", RECORDS);
    write("repo/local", zone("a", "/holdfast-absent/bind/zones/db.a") + zone("b", "" + dynamic));
    Path file = write("repo/named.conf", "include \"/holdfast-absent/bind/local\";");

    assertThat(files(file)).containsExactly("repo/zones/db.a", "var/db.b");
    assertThat(select(file).notes())
        .containsExactly(
            "The files that BIND has in /holdfast-absent/bind are read from %s."
                .formatted(file.getParent()),
            "Zone b. is read from %s, which is not in that copy.".formatted(dynamic));
  }

  @Test
  void withoutIncludesTheZoneFilesShowTheCopyOrTheUserNamesItsRoot() throws IOException {
    String text = "options { directory \"/holdfast-absent/named\"; };" + zone("a", "db.a");
    write("chroot/holdfast-absent/named/db.a", RECORDS);
    write("flat/db.a", RECORDS);

    assertThat(files(write("chroot/etc/named.conf", text)))
        .containsExactly("chroot/holdfast-absent/named/db.a");
    Path flat = write("flat/named.conf", text);
    assertThat(files(flat)).containsExactly("flat/db.a");
    NamedConf rooted = NamedConf.read(flat, Optional.of(directory.resolve("chroot")));
    assertThat(rooted.select(Optional.empty()).zones().getFirst().file())
        .isEqualTo(directory.resolve("chroot/holdfast-absent/named/db.a"));
  }

  @Test
  void theRootAppliesToTheFilesBesideAConfigurationOutsideOfIt() throws IOException {
    Path etc = directory.resolve("etc");
    String inRoot = "chroot" + etc;
    write("etc/local", zone("stale", "db.stale"));
    write(inRoot + "/local", zone("a", etc + "/db.a") + zone("b", "db.b"));
    Path file = write("etc/named.conf", "include \"%s/local\";".formatted(etc));

    NamedConf.Selection selection =
        NamedConf.read(file, Optional.of(directory.resolve("chroot"))).select(Optional.empty());

    assertThat(selection.zones())
        .map(PrimaryZone::file)
        .containsExactly(directory.resolve(inRoot + "/db.a"), etc.resolve("db.b"));
    assertThat(selection.notes()).singleElement().asString().contains("in / are read from");
  }

  /// A search of the other view for each zone would take hours.
  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aViewMayShareTheZonesOfAHoster() throws IOException {
    StringBuilder own = new StringBuilder("view own {");
    StringBuilder shared = new StringBuilder("}; view shared {");
    for (int i = 0; i < 50_000; i++) {
      own.append(zone("z" + i, "db"));
      shared.append("zone z").append(i).append(" { in-view own; };");
    }
    Path file = write("named.conf", own.append(shared).append("};").toString());

    assertThat(NamedConf.read(file, Optional.empty()).select(Optional.of("shared")).zones())
        .hasSize(50_000);
  }

  @Test
  void aStaleFileBesideTheConfigurationDoesNotReplaceTheOneThatBindUses() throws IOException {
    write("etc/db.a", "stale");
    Path used = write("var/db.a", RECORDS);

    assertThat(files(write("etc/named.conf", zone("a", "" + used)))).containsExactly("var/db.a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                     | ''                              | ''                    | ''
          allow-query { 10/8; }; | ''                              | ''                    | allow-query
          allow-query { 10/8; }; | allow-query { any; };           | ''                    | ''
          allow-query { 10/8; }; | ''                              | allow-query { any; }; | ''
          allow-query { any; };  | ''                              | allow-query { lan; }; | allow-query
          ''                     | match-clients { 10/8; };        | allow-query { any; }; | match-clients
          ''                     | match-clients { !10/8; any; };  | ''                    | ''
          ''                     | match-clients { 10/8; !any; };  | ''                    | match-clients
          """)
  void theNearestOptionDecidesWhetherAZoneIsRestricted(
      String global, String ofView, String ofZone, String expected) throws IOException {
    Path file =
        write(
            "named.conf",
            "view v { %s zone a { type primary; file \"a\"; %s }; }; options { %s };"
                .formatted(ofView, ofZone, global));

    Optional<String> restriction =
        NamedConf.read(file, Optional.empty())
            .select(Optional.of("v"))
            .zones()
            .getFirst()
            .restriction()
            .map(it -> it.reason());

    assertThat(restriction.map(it -> it.replace("BIND restricts zone a. by ", "")).orElse(""))
        .isEqualTo(expected);
  }

  @Test
  void onlyOptionsWithACounterpartAndAnEffectAreListed() throws IOException {
    Path file =
        write(
            "named.conf",
            """
            options { recursion no; allow-transfer { none; }; allow-query { any; }; version "x"; };
            zone "a" { type primary; file "a"; allow-query-on { 10/8; }; allow-query { 10/8; }; update-policy local; };
            zone "b" { type slave; masters { 192.0.2.1; }; };
            """
                + KEY);

    assertThat(select(file).leftOut())
        .extracting(it -> "%d %s %s".formatted(it.position().line(), it.what(), it.subject()))
        .containsExactly(
            "1 version ",
            "2 allow-query-on a.",
            "2 allow-query a.",
            "2 update-policy a.",
            "3 zones of type slave b.",
            "4 key k");
    assertThat(select(file).toString()).doesNotContain(SECRET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone "a" { type primary; file "a"; }~zone "b" { type primary; file "b"; };| 1 | a ';' is missing
          acl x { any; }~zone "b" { type primary; file "b"; };                      | 1 | a ';' is missing
          options {~recursion no~directory "/x"; };                                 | 2 | a ';' is missing
          zone "a" {~type primary;~file "a" };                                      | 3 | a ';' is missing
          ~zone "a" { type primary; file "a";                                       | 2 | is not closed
          ~~};                                                                      | 3 | closes no
          ~/* zone                                                                  | 2 | a comment is not closed
          ~zone "a { type primary;~file "a"; };                                     | 2 | a quote is not closed
          zoen "a" { type primary; file "a"; };                                     | 1 | 'zoen' is no statement
          zone "a" {~type primry; file "a"; };                                      | 2 | the type of zone a. is unknown
          zone "a" { file "a"; };                                                   | 1 | has no type
          zone "a" { type primary; };                                               | 1 | has no file
          zone "a..b" { type primary; file "a"; };                                  | 1 | the name of the zone is invalid
          zone a { type hint; };~zone "A." { type hint; };                          | 2 | is given twice
          view v { };~zone a { type hint; };                                        | 2 | is in no view
          ~include "absent.conf";                                                   | 2 | there is no file
          ~include ".";                                                             | 2 | is not a regular file
          ~include "named.conf";                                                    | 2 | forms a cycle
          """)
  void anErrorHasTheFileTheLineAndTheCause(String text, int line, String cause) throws IOException {
    Path file = write("named.conf", text.replace('~', '\n'));

    assertThatThrownBy(() -> select(file))
        .isInstanceOf(InvalidNamedConfException.class)
        .hasMessageStartingWith(file + ":" + line + ": ")
        .hasMessageContaining(cause);
  }

  @Test
  void includesAndBracesHaveLimits() throws IOException {
    for (int i = 0; i < 17; i++) {
      write(i + ".conf", "include \"%d.conf\";".formatted(i + 1));
    }
    write("17.conf", zone("a", "a"));
    assertThat(files(directory.resolve("1.conf"))).containsExactly("a");
    assertThatThrownBy(() -> select(directory.resolve("0.conf")))
        .hasMessageEndingWith("16.conf:1: includes are nested more than 16 files deep");

    try (RandomAccessFile large = new RandomAccessFile(write("17.conf", "").toFile(), "rw")) {
      large.setLength(StatementReader.MAX_BYTES);
    }
    assertThatThrownBy(() -> select(directory.resolve("16.conf")))
        .hasMessageContaining("more than 64 MiB");
    assertThatThrownBy(() -> select(write("named.conf", "acl x " + "{".repeat(100_000))))
        .hasMessageContaining("braces are nested more than 32 deep");
  }

  @Test
  void noDamageOfOneCharacterPrintsASecretOrCrashes() throws IOException {
    String text = zone("a", "a") + KEY + KEY.replace("\"", "") + zone("b", "b");
    for (int at = 0; at < text.length(); at++) {
      for (String put : List.of("", "\"", ";", "}", "{")) {
        Path file = write("named.conf", text.substring(0, at) + put + text.substring(at + 1));
        String printed;
        try {
          printed = select(file).leftOut() + " " + files(file);
        } catch (InvalidNamedConfException invalid) {
          printed = invalid.getMessage();
        }
        assertThat(printed).doesNotContainIgnoringCase(SECRET.substring(8, 16));
      }
    }
  }

  @Test
  void aKeyFileIsNotQuotedAsAZoneFile() throws IOException {
    write("rndc.key", KEY);
    write("k.private", "Private-key-format: v1.3\nPrivateKey: " + SECRET + "\n");
    write("db.b", RECORDS + "$INCLUDE k.private\n");
    List<PrimaryZone> zones =
        select(write("named.conf", zone("a", "rndc.key") + zone("b", "db.b"))).zones();

    assertThat(zones)
        .allSatisfy(zone ->
            assertThatThrownBy(zone::read)
                .isInstanceOfAny(InvalidNamedConfException.class, InvalidZoneFileException.class)
                .hasMessageContaining("has a key")
                .hasMessageNotContaining(SECRET));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Private-key-format: v1.3\nPrivateKey: ", "-----BEGIN PRIVATE KEY-----\nx "})
  void aPrivateKeyIsNotQuotedWithoutAConfigurationEither(String start) throws IOException {
    Path key = write("k.private", start + SECRET + "\n");

    assertThat(List.of(key, write("db.b", RECORDS + "$INCLUDE k.private\n")))
        .allSatisfy(file ->
            assertThatThrownBy(() -> ZoneFileReader.read(file, DomainName.of("b.")))
                .hasMessageContaining("has no records")
                .hasMessageNotContaining(SECRET));
  }

  @Test
  void aZoneFileIsNoConfigurationWhateverItsNameAndFirstOwner() throws IOException {
    assertThat(NamedConf.is(write("corp.conf", "zone 60 TXT \"{\"\n" + RECORDS))).isFalse();
    assertThat(NamedConf.is(write("zones.rfc1918", "// private\n" + zone("a", "a")))).isTrue();
  }

  private static String zone(String name, String file) {
    return "zone \"%s\" { type primary; file \"%s\"; };\n".formatted(name, file);
  }

  private static NamedConf.Selection select(Path file) {
    return NamedConf.read(file, Optional.empty()).select(Optional.empty());
  }

  private List<String> files(Path file) {
    return select(file).zones().stream()
        .map(it -> directory.relativize(it.file()).toString())
        .toList();
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text, StandardCharsets.UTF_8);
  }
}
