package dev.holdfast.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each rule finds its breach in a small tree, names its place, and leaves what is right alone.
class RulesTest {

  private static final String IN_MAIN = "store/x/src/main/java/dev/holdfast/x/";

  @TempDir Path root;

  @Test
  void linksNeedTheirPagesAndHeadings() throws IOException {
    write("a.md", "# A title\n[1](#a-title) [2](a.md)\n[3](#gone) [4](b.md)\n");
    write("c.sh", "# see docs/" + "c.md\n");
    assertThat(breaches(new BrokenLink()))
        .containsExactly(
            "a.md:3 [broken-link] ](#gone)",
            "a.md:3 [broken-link] ](b.md)",
            "c.sh:1 [broken-link] docs/" + "c.md");
  }

  @Test
  void marksOfUnfinishedWorkAreFoundInEveryKindOfFile() throws IOException {
    write("a.java", "class A {\n  // TO" + "DO later\n}\n");
    write("b.md", "FIX" + "ME\n");
    write("c.sh", "# a word with TO" + "DOS in it\n");
    assertThat(breaches(new UnfinishedWork()))
        .containsExactly(
            "a.java:2 [unfinished-work] do it or open an issue: // TO" + "DO later",
            "b.md:1 [unfinished-work] do it or open an issue: FIX" + "ME");
  }

  @Test
  void codeInCommentsIsFound() throws IOException {
    write(
        "a.java", "class A {\n//  var x = compute();\n  // return x;\n  // }\n  // if (x) {\n}\n");
    write("b.proto", "  // string name = 1;\n");
    write("c.xml", "<a>\n  <!-- <b/> -->\n</a>\n");
    assertThat(breaches(new CommentedOutCode()))
        .extracting(finding -> finding.substring(0, finding.indexOf(' ')))
        .containsExactly("a.java:2", "a.java:3", "a.java:4", "a.java:5", "b.proto:1", "c.xml:2");
  }

  @Test
  void sentencesInCommentsAndCodeInDocCommentsPass() throws IOException {
    write(
        "a.java",
        "/// Use it so:\n/// var x = compute();\n// first this; then that\n// The end (of it);\n");
    write("b.xml", "<!-- Holds <b> and more. -->\n");
    assertThat(breaches(new CommentedOutCode())).isEmpty();
  }

  @Test
  void tabsTrailingBlanksAndWrongLineEndsAreFound() throws IOException {
    write("a.txt", "a\tb\nc \nfine\n");
    write("b.txt", "a\r\nb\r\n");
    write("c.txt", "no line end");
    write("d.txt", "too many\n\n");
    write("empty.txt", "");
    write("store/x/src/test/resources/foreign.zone", "a\tb \r\n");
    assertThat(breaches(new Whitespace()))
        .extracting(finding -> finding.substring(0, finding.indexOf(' ')))
        .containsExactly("a.txt:1", "a.txt:2", "b.txt:1", "c.txt:1", "d.txt:2");
  }

  @Test
  void reportsOnlyDirectoriesThatBelongToOneMachine() throws IOException {
    write("a.sh", "cd /ho" + "me/someone/x\n/usr/lib/jvm/some-jdk/bin/java\nC:\\Temp\n");
    write(
        "b.sh",
        "ls /usr/lib/jvm/* /etc/holdfast $root/work/x target/root/x https://a.example/home/x\n");
    assertThat(breaches(new MachinePath()))
        .extracting(finding -> finding.substring(0, finding.indexOf(' ')))
        .containsExactly("a.sh:1", "a.sh:2", "a.sh:3");
  }

  @Test
  void aPackageWithoutADescriptionIsFound() throws IOException {
    write(IN_MAIN + "A.java", "class A {}\n");
    write(IN_MAIN + "hollow/B.java", "class B {}\n");
    write(IN_MAIN + "hollow/package-info.java", "/// Things.\npackage dev.holdfast.x.hollow;\n");
    write(
        IN_MAIN + "fine/package-info.java", "/// " + "This says it. ".repeat(7) + "\npackage p;\n");
    write("store/x/src/test/java/T.java", "class T {}\n");
    assertThat(breaches(new DescribedPackage()))
        .extracting(finding -> finding.substring(0, finding.indexOf(',')))
        .containsExactlyInAnyOrder(
            IN_MAIN
                + "hollow/package-info.java:1 [described-package] the description has 7 letters",
            IN_MAIN + "package-info.java:1 [described-package] the description has 0 letters");
  }

  @Test
  void docCommentsInTheOldStyleAreFound() throws IOException {
    write("A.java", "/** Old. */\nclass A {\n  /* plain */\n}\n");
    assertThat(breaches(new MarkdownJavadoc()))
        .containsExactly("A.java:1 [markdown-javadoc] write it with ///: /** Old. */");
  }

  @Test
  void threadsThatAnExceptionEndsAreFound() throws IOException {
    String text =
        "    t = Thread.ofPlatform().daemon().unstarted(this::run);\n"
            + "        this::look, EVERY.toMillis(), EVERY.toMillis(), TimeUnit.MILLISECONDS);\n"
            + "    t = RepeatedWork.start(name, () -> !closed, this::run);\n";
    write("store/dns/src/main/java/A.java", text);
    write("store/dns/src/test/java/A.java", text);
    assertThat(breaches(new UnguardedThread()))
        .extracting(finding -> finding.substring(0, finding.indexOf(' ')))
        .containsExactly("store/dns/src/main/java/A.java:1", "store/dns/src/main/java/A.java:2");
  }

  @Test
  void followersThatIgnoreNewChangesAreFound() throws IOException {
    String open = "default -> false;\ncase StateChange _ -> false;\n";
    write("store/server/src/main/java/A.java", open);
    write("store/server/src/main/java/B.java", "import dev.holdfast.protocol.delta.X;\n" + open);

    assertThat(breaches(new CatchAllChange()))
        .extracting(it -> it.substring("store/server/src/main/java/".length(), it.indexOf(' ')))
        .containsExactlyInAnyOrder("B.java:2", "B.java:3");
  }

  @Test
  void valuesThatEnterAPrintedCommandWithoutQuotingAreFound() throws IOException {
    String java =
        """
        a("Run 'holdfast rollout show %s' first".formatted(zone));
        a("Then: holdfast target forget " + name);
        a("Run 'holdfast plan"
            + " diff %d %2$s'".formatted(plan, name));
        a("Restart it with --source '%s'".formatted(source));
        a(Advice.command("holdfast explain %s".formatted(name)));
        a(Advice.command("holdfast explain " + name));
        a(Advice.of("git checkout -B origin/%s".formatted(branch)));
        a(Advice.command("holdfast explain %s --client %s", name, client));
        a("%s is frozen. 'holdfast freezes' lists %s, and holdfast plan show %d".formatted(a, b, 1));
        a('"'); // "holdfast explain %s"
        """;
    write(IN_MAIN + "A.java", java);
    write("store/x/src/test/java/B.java", java);
    write(
        IN_MAIN + "c.js",
        """
        p(`See 'holdfast explain ${name}'.`);
        p('holdfast explain ' + name);
        p(`See '${command`holdfast explain ${name}`}' for ${name}.`);
        """);

    assertThat(breaches(new UnquotedCommand()))
        .extracting(it -> it.substring(IN_MAIN.length(), it.indexOf(' ')))
        .containsExactlyInAnyOrder(
            "A.java:1",
            "A.java:2",
            "A.java:3",
            "A.java:5",
            "A.java:6",
            "A.java:7",
            "A.java:8",
            "c.js:1",
            "c.js:2");
  }

  @Test
  void testsThatNoBuildRunsAreFound() throws IOException {
    String sized = "import dev.holdfast.testing.TestSize;\n";
    write(
        "docs/contributing/tests.md",
        "\n### What runs when\n| `BIT` | why |\n### Other\n| `EIT` |\n");
    write("x/src/test/java/AIT.java", sized + "@Tag(\"long\")\nclass AIT {}\n");
    write("x/src/test/java/BIT.java", "  @Tag(\"full-only\")\n  void b() {}\n");
    write("x/src/test/java/CTest.java", "@Tag(\"thorough\")\nclass CTest {}\n");
    assertThat(breaches(new ScheduledTest())).isEmpty();

    write("x/src/test/java/DIT.java", "@Tag(\"by-hand\")\nclass DIT {}\n");
    write("x/src/test/java/EIT.java", "@Tag(\"full-only\")\nclass EIT {}\n");
    write("x/src/test/java/FIT.java", sized + "@Tag(\"thorough\")\nclass FIT {}\n");
    assertThat(breaches(new ScheduledTest()))
        .extracting(finding -> finding.substring("x/src/test/java/".length(), finding.indexOf(':')))
        .containsExactly("DIT.java", "EIT.java", "FIT.java");
  }

  @Test
  void ignoresBuiltAndBinaryFiles() throws IOException {
    write("store/target/generated/A.java", "\t\n");
    write("picture.png", "\0\t\n");
    write("store/kept.txt", "kept\n");
    assertThat(SourceTree.under(root).files())
        .extracting(SourceFile::path)
        .isEqualTo(List.of(Path.of("store/kept.txt")));
  }

  private void write(String path, String text) throws IOException {
    var file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private List<String> breaches(Rule rule) {
    return rule.breaches(SourceTree.under(root)).map(Finding::toString).toList();
  }
}
