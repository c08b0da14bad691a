package dev.holdfast.distribution;

import static java.util.Comparator.naturalOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.process.Program;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.verification.VerificationCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The directory that `package` has just built.
@Tag("thorough")
class DistributionIT {

  /// Annotations for other tools, which some libraries bring along and no JVM ever loads.
  private static final Pattern ANNOTATION =
      Pattern.compile("^(android|org/jspecify)/annotations?/");

  private static final Pattern MAIN_LOADED =
      Pattern.compile("dev\\.holdfast\\.cli\\.Main source: (.*)");

  private final Path launcher = Distribution.LAUNCHER;

  @TempDir Path elsewhere;

  @Test
  void theCommandRunsFromAnyDirectory() throws Exception {
    var run = inJvm(launcher).in(elsewhere).run("--version");
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).startsWith("holdfast 0.");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void aCopyRunsFromADirectoryWithBlanksInItsName() throws Exception {
    var run = inJvm(copy().resolve("bin/holdfast")).run("--version");
    assertThat(run.err()).isEmpty();
    assertThat(run.out()).startsWith("holdfast 0.");
  }

  @Test
  void theCommandRunsThroughLinksToLinks() throws Exception {
    var far = Files.createSymbolicLink(elsewhere.resolve("far"), copy().resolve("bin/holdfast"));
    var near = Files.createSymbolicLink(elsewhere.resolve("near"), far.getFileName());
    assertThat(inJvm(near).in(elsewhere).run("--version").out()).startsWith("holdfast 0.");
  }

  @Test
  void reportsMisuseByExitCode() throws Exception {
    var run = Script.at(launcher).run("--no-such-option");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--no-such-option").doesNotContain("Exception");
  }

  @Test
  void namesTheJdkToInstallIfThereIsNoJava() throws Exception {
    var nothing = Files.createDirectories(elsewhere.resolve("nothing"));
    var bin = Files.createDirectories(elsewhere.resolve("bin"));
    for (var tool : List.of("sh", "dirname", "readlink", "sed", "sort", "head", "cat")) {
      passThrough(bin.resolve(tool), program(tool));
    }
    var script =
        Script.at(launcher)
            .with("PATH", bin.toString())
            .with("HOME", nothing.toString())
            .with("XDG_CACHE_HOME", "")
            .with("JAVA_HOME", "")
            .with("HOLDFAST_JDKS_UNDER", nothing.toString());
    assertThat(script.run("--help").out()).contains("Usage: holdfast");
    var run = script.run("status");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err().lines()).singleElement().asString().contains("JDK 25");
  }

  @Test
  void helpAndVersionAreTheSameWithoutAJvm() throws Exception {
    for (String command : List.of("--help", "--version", "status -h", "zone import --help")) {
      String[] words = command.split(" ");
      var text = Script.at(launcher).run(words);
      assertThat(text.out()).isNotEmpty().isEqualTo(inJvm(launcher).run(words).out());
    }
  }

  @Test
  @Tag("full-only")
  void theFirstUpMakesACacheThatWorksInAMovedCopyUntilAJarChanges() throws Exception {
    var unpacked = copy();
    assertThat(originOfMain(unpacked)).startsWith("file:");
    var terminal = new Terminal(unpacked.resolve("bin/holdfast"), elsewhere);
    try {
      downStopsTheWarmUp(terminal);
      assertThat(unpacked.resolve("cache")).isEmptyDirectory();
      upWithWarmUp(terminal).onExit().join();
      assertThat(terminal.done("up", "--detach").err())
          .as(Files.readString(terminal.data().resolve("logs/warm-up.log")))
          .isEmpty();
    } finally {
      terminal.end();
    }
    assertThat(unpacked.resolve("cache"))
        .isDirectoryContaining("glob:**/holdfast.aot")
        .isDirectoryContaining("glob:**/commands.aot");
    assertThat(originOfMain(unpacked)).isEqualTo("shared objects file");
    assertNodeUsesItsOwnCacheResizesItsHeapAndReloads(unpacked);
    assertRunsOnTheSimplestProcessor(unpacked);
    assertPackageNeedsOnlyTheSmallerCaches(unpacked);

    var copy = Files.move(unpacked, elsewhere.resolve("moved"));
    assertThat(originOfMain(copy)).isEqualTo("shared objects file");
    try (var jars = Files.list(copy.resolve("lib"))) {
      // The JVM itself checks jars only up to the last one that the cache has a class from.
      var last = jars.filter(file -> file.toString().endsWith(".jar")).max(naturalOrder());
      Files.setLastModifiedTime(last.orElseThrow(), FileTime.from(Instant.EPOCH));
    }
    assertThat(originOfMain(copy)).startsWith("file:");
  }

  private void assertNodeUsesItsOwnCacheResizesItsHeapAndReloads(Path distribution)
      throws Exception {
    var file = TestNodeFile.single();
    var config = file.write(Files.createDirectory(elsewhere.resolve("node")));
    var command = distribution.resolve("bin/holdfast").toString();
    try (var node =
        Program.of(command, "node", "--config", config.toString(), "--set", "log.level=info")
            .withVariables(Map.of("HOLDFAST_JAVA_OPTIONS", "-Xms64m -Xmx256m -Xlog:class+load,gc"))
            .logTo(elsewhere.resolve("node.log"))
            .start()) {
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> !node.isAlive() || node.printed().contains("has resized its heap"));
      assertThat(node.printed())
          .contains("dev.holdfast.server.Node source: shared objects file", "has resized its heap")
          .doesNotContain("PlannerLoop source: shared objects file", "Pause Full");

      file.withTransfers().write(config.getParent());
      node.signal("HUP");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> !node.isAlive() || node.printed().contains("Reloaded the configuration"));
      assertThat(node.printed()).contains("Reloaded the configuration; changed: dns.transfer_to");
    }
  }

  /// The runtime in the directory "java" only prints its arguments.
  private static void assertPackageNeedsOnlyTheSmallerCaches(Path distribution) throws Exception {
    var java = Files.writeString(distribution.resolve("java/bin/java"), "#!/bin/sh\necho \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    var script = Script.at(distribution.resolve("bin/holdfast"));
    assertThat(script.run("planner").out()).contains("cache/holdfast.aot");

    Files.delete(distribution.resolve("cache/holdfast.aot"));

    assertThat(script.run("planner").out()).contains("cache/commands.aot");
    assertThat(script.run("up").out()).contains("cache/node.aot");
    Files.delete(java);
  }

  private void downStopsTheWarmUp(Terminal terminal) throws Exception {
    var warmUp = upWithWarmUp(terminal);
    var jvm =
        await()
            .atMost(Duration.ofMinutes(2))
            .until(
                () -> warmUp.children().filter(DistributionIT::isJvm).findAny(),
                Optional::isPresent)
            .orElseThrow();
    // A suspended JVM cannot finish before `down` arrives.
    Program.of("sh", "-c", "kill -STOP " + jvm.pid()).output();
    terminal.done("down");
    assertThat(List.of(warmUp, jvm)).noneMatch(ProcessHandle::isAlive);
  }

  private static boolean isJvm(ProcessHandle process) {
    return process.info().command().orElse("").endsWith("/java");
  }

  /// Returns the process of the warm-up. A script replaces `nice`, so that the warm-up begins only
  /// after `up` has returned, and so that other tests cannot starve it.
  private ProcessHandle upWithWarmUp(Terminal terminal) throws Exception {
    var bin = Files.createTempDirectory(elsewhere, "bin");
    var nice =
        Files.writeString(
            bin.resolve("nice"),
            "#!/bin/sh\nwhile [ -e \"$0\" ]; do echo $$ >>\"$0.pid\"; sleep 1; done; exec \"$@\"\n");
    assertThat(nice.toFile().setExecutable(true)).isTrue();
    var up =
        Script.at(terminal.launcher())
            .in(elsewhere)
            .with("PATH", bin + ":" + System.getenv("PATH"))
            .run("up", "--detach", "--base-port", Integer.toString(terminal.basePort()));
    assertThat(up.exitCode()).as("%s", up).isZero();
    assertThat(up.err()).contains("Making the AOT cache in the background");
    var pid = bin.resolve("nice.pid");
    await().atMost(Duration.ofMinutes(2)).until(() -> pid.toFile().length() > 0);
    var warmUp = ProcessHandle.of(Long.parseLong(Files.readAllLines(pid).getFirst())).orElseThrow();
    Files.delete(nice);
    return warmUp;
  }

  @Test
  void helpAndMisuseOfWarmUpWriteNoCache() throws Exception {
    var copy = copy();
    var help = Script.at(copy.resolve("bin/holdfast")).run("warm-up", "--help");
    assertThat(help.out()).contains("--load");
    assertThat(help.exitCode()).isZero();
    var wrong = Script.at(copy.resolve("bin/holdfast")).run("warm-up", "--nonsense");
    assertThat(wrong.err()).contains("--nonsense");
    assertThat(wrong.exitCode()).isEqualTo(2);
    assertThat(copy.resolve("cache/holdfast.aot")).doesNotExist();
  }

  @Test
  void noClassIsInTwoJars() throws IOException {
    try (var files = Files.walk(Distribution.DIRECTORY.resolve("lib"))) {
      var homes =
          files
              .filter(file -> file.toString().endsWith(".jar"))
              .flatMap(DistributionIT::classes)
              .collect(
                  Collectors.groupingBy(
                      Map.Entry::getKey,
                      TreeMap::new,
                      Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
      assertThat(homes).containsKey("dev/holdfast/cli/Main.class");
      homes.values().removeIf(jars -> jars.size() == 1);
      assertThat(homes).isEmpty();
    }
  }

  @Test
  void everyCommandThatChecksOrComparesRuns() throws Exception {
    for (String command : verificationCommands()) {
      var help = inJvm(launcher).run((command + " --help").split(" "));
      assertThat(help.err()).isEmpty();
      assertThat(help.out()).startsWith("Usage: holdfast " + command);
    }
  }

  @Test
  void onlyTheCommandCheckHasZ3OnItsClassPath() throws Exception {
    var listing =
        Script.at(launcher).with("HOLDFAST_JAVA_OPTIONS", "-XshowSettings:properties --dry-run");
    assertThat(listing.run("check").err()).contains("z3-turnkey", "turnkey-support");
    for (String command : List.of("node", "warm-up --help", "chaos", "incident", "bench region")) {
      assertThat(listing.run(command.split(" ")).err())
          .as(command)
          .contains("holdfast-commands")
          .doesNotContain("turnkey");
    }
    assertThat(Distribution.DIRECTORY.resolve("lib/verification/z3/LICENSES.txt")).exists();
  }

  @Test
  void aBenchmarkLearnsTheMallocArenasOfANode() throws Exception {
    var listing =
        Script.at(launcher)
            .with("HOLDFAST_JAVA_OPTIONS", "-XshowSettings:properties --dry-run")
            .with("MALLOC_ARENA_MAX", "7");
    assertThat(listing.run("bench", "against-etcd").err()).contains("holdfast.node.arenas = 7");
  }

  @Test
  void saysWhyZ3CannotBeLoaded() throws Exception {
    var platform =
        Script.at(launcher)
            .with("HOLDFAST_JAVA_OPTIONS", "-Dos.arch=riscv64")
            .run("check", "--prove");
    var directory =
        Script.at(launcher)
            .with("HOLDFAST_JAVA_OPTIONS", "-Djava.io.tmpdir=" + elsewhere.resolve("missing"))
            .run("check", "--prove");

    assertThat(platform.exitCode()).isEqualTo(1);
    assertThat(platform.err()).contains("Cannot load Z3 on ", "riscv64").doesNotContain("\tat ");
    assertThat(directory.exitCode()).isEqualTo(1);
    assertThat(directory.err()).contains("mounted noexec or is not writable", "java.io.tmpdir");
  }

  @Test
  void namesTheMissingDirectoryOfACommandThatChecksOrCompares() throws Exception {
    var product = Distribution.copyProduct(elsewhere.resolve("product")).resolve("bin/holdfast");
    for (String command : verificationCommands()) {
      var run = Script.at(product).run((command + " --help").split(" "));
      assertThat(run.exitCode()).isEqualTo(2);
      assertThat(run.out()).isEmpty();
      assertThat(run.err().lines())
          .singleElement()
          .asString()
          .contains("'holdfast %s' is not installed".formatted(command), "lib/verification");
    }
    assertThat(Script.at(product).run("chaos", "run", "--help").err()).contains("not installed");
    assertThat(inJvm(product).run("bench", "--help").out()).contains("--in-flight");
  }

  private static List<String> verificationCommands() {
    var added = new VerificationCommands();
    return Stream.concat(
            added.commands().stream().map(DistributionIT::name),
            added.benchmarks().stream().map(command -> "bench " + name(command)))
        .toList();
  }

  private static String name(Class<?> command) {
    return command.getAnnotation(CommandLine.Command.class).name();
  }

  /// Packages ship the cache of the machine that has built them. QEMU emulates a CPU that has only
  /// the instructions of all CPUs of its kind.
  private void assertRunsOnTheSimplestProcessor(Path distribution) throws Exception {
    var jdk = Path.of(System.getProperty("java.home"));
    var emulator =
        System.getProperty("os.arch").equals("amd64")
            ? "qemu-x86_64 -cpu qemu64"
            : "qemu-aarch64 -cpu cortex-a53";
    // The launcher prefers a runtime in the directory "java".
    var java = Files.createDirectories(distribution.resolve("java/bin")).resolve("java");
    Files.writeString(
        java, "#!/bin/sh\nulimit -c 0\nexec %s '%s/bin/java' \"$@\"\n".formatted(emulator, jdk));
    assertThat(java.toFile().setExecutable(true)).isTrue();

    var run =
        Script.at(distribution.resolve("bin/holdfast"))
            .in(elsewhere)
            .with("HOLDFAST_JAVA_OPTIONS", "-Xmx256m -XX:AOTMode=on")
            .run("config", "keys");

    assertThat(run.exitCode()).as("%s%s", run.out(), run.err()).isZero();
    assertThat(run.out()).contains("dns.threads");
    Files.delete(java);
  }

  /// With options for a JVM, the launcher starts one for help and version too.
  private static Script inJvm(Path launcher) {
    return Script.at(launcher).with("HOLDFAST_JAVA_OPTIONS", "-Dany=option");
  }

  /// Where the JVM loaded the main class from: a jar or the warm-up cache.
  private static String originOfMain(Path distribution) throws Exception {
    var run =
        Script.at(distribution.resolve("bin/holdfast"))
            .with("HOLDFAST_JAVA_OPTIONS", "-Xlog:class+load:stdout")
            .run("--version");
    return run.out()
        .lines()
        .flatMap(line -> MAIN_LOADED.matcher(line).results())
        .map(match -> match.group(1))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<Map.Entry<String, String>> classes(Path jar) {
    try (var zip = new ZipFile(jar.toFile())) {
      return zip.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
          .filter(name -> !ANNOTATION.matcher(name).find())
          .map(name -> Map.entry(name, jar.getFileName().toString()))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + jar, e);
    }
  }

  private static Path program(String name) {
    return Stream.of(System.getenv("PATH").split(":"))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow();
  }

  private static void passThrough(Path script, Path program) throws IOException {
    Files.writeString(script, "#!/bin/sh\nexec %s \"$@\"\n".formatted(program));
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  private Path copy() throws IOException {
    return Distribution.copy(elsewhere.resolve("a directory"));
  }
}
