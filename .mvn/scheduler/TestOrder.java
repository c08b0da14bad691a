import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/// Makes Surefire and Failsafe start the longest test classes first, so that no JVM is left alone
/// with a long class at the end.
///
/// Their run order `balanced` does that with the statistics of an earlier run, which a fresh clone
/// lacks. This class writes those statistics from `.mvn/test-times.txt`, so the order is the same
/// on every machine.
final class TestOrder {

  private final Path root;
  private final List<ClassTime> recorded;

  TestOrder(MavenSession session) {
    root = BuildTimes.root(session);
    recorded = ClassTime.read(root.resolve(".mvn/test-times.txt"));
  }

  Duration expected(MavenProject project) {
    return Duration.ofSeconds((long) recordedOf(project).mapToDouble(ClassTime::wall).sum());
  }

  /// Does nothing unless `mojo` runs tests.
  void prepare(MavenProject project, MojoExecution mojo) throws IOException {
    Xpp3Dom suffix = mojo.getConfiguration().getChild("runOrderStatisticsFileChecksum");
    Path classes = Path.of(project.getBuild().getTestOutputDirectory());
    if (suffix == null || !Files.isDirectory(classes)) {
      return;
    }
    Map<String, Double> seconds =
        recordedOf(project).collect(Collectors.toMap(ClassTime::name, ClassTime::wall, Math::max));
    // Surefire would start with the classes that have no line.
    List<String> lines =
        names(classes).stream()
            .map(name -> "1,%d,%s,all".formatted(millis(seconds.getOrDefault(name, 0.0)), name))
            .toList();
    Files.write(project.getBasedir().toPath().resolve(".surefire-" + suffix.getValue()), lines);
  }

  private static long millis(double seconds) {
    return Math.round(seconds * 1000);
  }

  private Stream<ClassTime> recordedOf(MavenProject project) {
    String module = root.relativize(project.getBasedir().toPath()).toString();
    return recorded.stream().filter(time -> time.module().equals(module));
  }

  private static List<String> names(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      return files
          .map(file -> classes.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.contains("$"))
          .map(file -> file.substring(0, file.length() - ".class".length()).replace('/', '.'))
          .toList();
    }
  }
}
