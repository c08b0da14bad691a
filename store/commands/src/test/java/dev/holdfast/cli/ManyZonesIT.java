package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Several zones in one import, and files that are the whole of their zones.
@Tag("thorough")
class ManyZonesIT {

  private static final String TOP =
      """
      $TTL 300
      @ SOA ns1 hostmaster 1 7200 900 1209600 300
      @ NS ns1
      ns1 A 192.0.2.1
      """;

  @TempDir Path directory;

  private Path write(String name, String more) throws IOException {
    return Files.writeString(directory.resolve(name), TOP + more);
  }

  private static String live(String zone) {
    return SharedNode.done("zone", "export", zone).out();
  }

  @Test
  void importsDirectoryWhoseFilesAreNamedAfterTheirZones() throws IOException {
    write("one.many.test.zone", "www A 192.0.2.2\n");
    write("db.two.many.test", "www A 192.0.2.2\n");
    write("three.many.test.db", "www A 192.0.2.256\n");
    Files.writeString(directory.resolve("notes.txt"), "Ask Ada before you change anything.\n");

    Cli first = SharedNode.run("zone", "import", directory.toString());
    Cli again = SharedNode.run("zone", "import", directory.toString());

    assertThat(first.exitCode()).isEqualTo(1);
    assertThat(first.out()).contains("Zone one.many.test. is live", "Zone two.many.test. is live");
    assertThat(first.err())
        .contains("three.many.test.db:5: ", "2 new, 0 changed, 0 unchanged, 1 refused")
        .contains("notes.txt (no SOA record in it)");
    assertThat(again.err()).contains("0 new, 0 changed, 2 unchanged, 1 refused");
    assertThat(live("two.many.test.")).contains("www 300 IN A 192.0.2.2");
  }

  @Test
  void sendsNothingOfBackupInWhichOneFileIsBad() throws IOException {
    write("good.all.test.zone", "www A 192.0.2.2\n");
    Path bad = write("bad.all.test.zone", "www A 192.0.2.256\n");

    Cli refused = SharedNode.run("backup", "import", directory.toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains(bad + ":5: ", "Nothing was sent.");
    assertThat(SharedNode.done("zone", "list").out()).doesNotContain("all.test.");

    Files.delete(bad);
    assertThat(SharedNode.done("backup", "import", directory.toString()).out())
        .contains("Zone good.all.test. is live with serial 1");
  }

  @Test
  void importsZoneAndOneThatItDelegatesTogetherAndAgain() throws IOException {
    write("above.test.zone", "below NS ns1.below\nns1.below A 192.0.2.3\n");
    write("below.above.test.zone", "www A 192.0.2.2\n");
    SharedNode.done("zone", "import", directory.toString());

    write("above.test.zone", "below NS ns1.below\nns1.below A 192.0.2.3\nnew A 192.0.2.4\n");
    Cli again = SharedNode.done("zone", "import", directory.toString());

    assertThat(again.err()).contains("0 new, 1 changed, 1 unchanged, 0 refused");
    assertThat(live("above.test.")).contains("new 300 IN A 192.0.2.4", "below 300 IN NS");
  }

  @Test
  void retiresWhatTheFileLacksOnlyWithReplace() throws IOException {
    String file = write("whole.test.zone", "www A 192.0.2.2\nold TXT gone\n").toString();
    SharedNode.done("zone", "import", file);
    write("whole.test.zone", "www A 192.0.2.3\n");
    String before = live("whole.test.");

    Cli shown = SharedNode.done("zone", "import", file, "--replace", "--dry-run");
    assertThat(shown.out())
        .contains("- 300 A 192.0.2.2", "+ 300 A 192.0.2.3", "- 300 TXT \"gone\"", "1 deleted");
    assertThat(live("whole.test.")).isEqualTo(before);

    Cli imported = SharedNode.done("zone", "import", file);
    assertThat(imported.out()).contains("1 name changed");
    assertThat(imported.err()).contains("1 name is live", "--replace", "old.whole.test.");

    SharedNode.done("records", "put", "old.whole.test.", "60", "TXT", "wanted");
    String revision = shown.out().strip().replaceAll("(?s).*--unchanged-since ", "");
    Cli late = SharedNode.run("zone", "import", file, "--replace", "--unchanged-since", revision);
    assertThat(late.exitCode()).isEqualTo(1);
    assertThat(late.err())
        .contains("old.whole.test. would be deleted, but was changed at revision");
    assertThat(live("whole.test.")).contains("wanted");

    assertThat(SharedNode.done("zone", "import", file, "--replace").out())
        .contains("1 name deleted");
    assertThat(live("whole.test.")).doesNotContain("old");
  }

  @Test
  void namesTheOverrideThatRetiringTakes() throws IOException {
    String file = write("emptied.test.zone", "www A 192.0.2.2\n").toString();
    SharedNode.done("zone", "import", file);
    write("emptied.test.zone", "");

    Cli refused = SharedNode.run("zone", "import", file, "--replace");

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("www.emptied.test.", "with --grant-override --reason TEXT");
    assertThat(live("emptied.test.")).contains("www 300 IN A 192.0.2.2");
  }

  @Test
  void aDryRunMeetsTheGuardsAndFreezesOfTheImport() throws IOException {
    String file = write("tried.test.zone", "www A 192.0.2.2\n").toString();
    assertThat(SharedNode.done("zone", "import", file, "--dry-run").err())
        .doesNotContain("checked");
    SharedNode.done("zone", "import", file, "--freeze");
    write("tried.test.zone", "new A 192.0.2.3\n");
    String before = live("tried.test.");

    Cli frozen = SharedNode.run("zone", "import", file, "--dry-run");
    Cli emptied = SharedNode.run("zone", "import", file, "--dry-run", "--freeze", "--replace");
    Cli allowed = SharedNode.done("zone", "import", file, "--dry-run", "--freeze");

    assertThat(frozen.exitCode()).isEqualTo(1);
    assertThat(frozen.err()).contains("would be refused", "frozen");
    assertThat(emptied.exitCode()).isEqualTo(1);
    assertThat(emptied.out()).contains("+ 300 A 192.0.2.3", "1 deleted");
    assertThat(emptied.err()).contains("would be refused", "www.tried.test.", "never-empty");
    assertThat(allowed.err()).doesNotContain("refused", "checked");
    assertThat(live("tried.test.")).isEqualTo(before);
  }

  @Test
  void printsRemarksAndRefusesThemWhenStrict() throws IOException {
    String file = write("remark.test.zone", "@ NS ns2\n").toString();

    Cli strict = SharedNode.run("zone", "import", file, "--strict");
    assertThat(strict.exitCode()).isEqualTo(1);
    assertThat(strict.err()).contains(file + ":", "ns2.remark.test.", "Nothing was changed.");
    assertThat(SharedNode.done("zone", "list").out()).doesNotContain("remark.test.");

    Cli imported = SharedNode.done("zone", "import", file, "--output", "json");
    JsonObject json = JsonParser.parseString(imported.out()).getAsJsonObject();
    assertThat(json.getAsJsonArray("remarks").get(0).getAsString()).contains("ns2.remark.test.");
    assertThat(json.getAsJsonObject("zone").get("name").getAsString()).isEqualTo("remark.test.");
  }
}
