import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.MavenExecutionException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;
import org.slf4j.LoggerFactory;

/// Ends a build that has run tests with the wall time and the CPU time of each module and of the
/// slowest test classes, and saves that report as `target/build-times.txt`.
///
/// The CPU time of a build is that of Maven's thread. The CPU time of tests also has their JVMs and
/// the processes that those start.
@Named
@Singleton
public final class BuildTimes extends AbstractMavenLifecycleParticipant {

  private static final int SLOWEST_CLASSES = 20;

  /// Classes that take less time are left out of the order of tests.
  private static final double MIN_ORDERED_SECONDS = 3;

  private record Seconds(double wall, double cpu) {
    static final Seconds NONE = new Seconds(0, 0);

    static Seconds now() {
      long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      return new Seconds(System.nanoTime() / 1e9, cpu / 1e9);
    }

    Seconds plus(Seconds other) {
      return new Seconds(wall + other.wall, cpu + other.cpu);
    }

    Seconds minus(Seconds other) {
      return new Seconds(wall - other.wall, cpu - other.cpu);
    }
  }

  private final ThreadLocal<Seconds> started = new ThreadLocal<>();
  private final Map<MavenProject, Seconds> builds = new ConcurrentHashMap<>();
  private final Map<MavenProject, Seconds> tests = new ConcurrentHashMap<>();

  static Path root(MavenSession session) {
    return session.getRequest().getMultiModuleProjectDirectory().toPath();
  }

  private static Path measured(MavenSession session) {
    return root(session).resolve("target/class-times.txt");
  }

  /// Starts the clocks of the calling thread.
  void start() {
    started.set(Seconds.now());
  }

  void stopBuild(MavenProject project) {
    builds.merge(project, Seconds.now().minus(started.get()), Seconds::plus);
  }

  void stopTests(MavenProject project) {
    tests.merge(project, Seconds.now().minus(started.get()), Seconds::plus);
  }

  @Override
  public void afterProjectsRead(MavenSession session) throws MavenExecutionException {
    try {
      Files.deleteIfExists(measured(session));
    } catch (IOException e) {
      throw new MavenExecutionException("cannot delete " + measured(session), e);
    }
    // Surefire passes user properties on to the JVMs of the tests.
    session.getUserProperties().setProperty("tests.times", measured(session).toString());
  }

  @Override
  public void afterSessionEnd(MavenSession session) throws MavenExecutionException {
    List<ClassTime> classes =
        ClassTime.read(measured(session)).stream()
            .sorted(Comparator.comparingDouble(ClassTime::wall).reversed())
            .toList();
    if (classes.isEmpty()) {
      return;
    }
    List<String> report = new ArrayList<>(modules(session, classes));
    report.add("");
    report.addAll(slowest(classes));
    report.forEach(LoggerFactory.getLogger(BuildTimes.class)::info);
    try {
      Files.write(measured(session).resolveSibling("build-times.txt"), report);
      Files.write(measured(session).resolveSibling("test-times.txt"), order(classes));
    } catch (IOException e) {
      throw new MavenExecutionException("cannot save the times of the build", e);
    }
  }

  private List<String> modules(MavenSession session, List<ClassTime> classes) {
    List<String> lines = new ArrayList<>();
    lines.add("module          build: wall s   CPU s   tests: wall s   CPU s");
    for (MavenProject project : session.getProjects()) {
      String module = root(session).relativize(project.getBasedir().toPath()).toString();
      Seconds build = builds.getOrDefault(project, Seconds.NONE);
      Seconds test = tests.getOrDefault(project, Seconds.NONE);
      // The modules below store/testing lack its listener, so their JVMs are not measured.
      String testCpu =
          classes.stream()
              .filter(it -> it.module().equals(module))
              .map(ClassTime::cpu)
              .reduce(Double::sum)
              .or(() -> Optional.of(0.0).filter(_ -> project.getPackaging().equals("pom")))
              .map(inJvms -> format("%.0f", test.cpu() + inJvms))
              .orElse("-");
      lines.add(
          format(
              "%-15s %13.0f %7.0f %15.0f %7s",
              module.isEmpty() ? "." : module, build.wall(), build.cpu(), test.wall(), testCpu));
    }
    return lines;
  }

  private static List<String> slowest(List<ClassTime> classes) {
    List<String> lines = new ArrayList<>();
    lines.add(format("%-45s %7s %7s", "slowest test classes", "wall s", "CPU s"));
    for (ClassTime time : classes.stream().limit(SLOWEST_CLASSES).toList()) {
      String name = time.name().substring(time.name().lastIndexOf('.') + 1);
      lines.add(format("%-15s %-29s %7.0f %7.0f", time.module(), name, time.wall(), time.cpu()));
    }
    return lines;
  }

  /// The lines of a new `.mvn/test-times.txt`.
  private static List<String> order(List<ClassTime> classes) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "# Builds start the longest test classes first. Columns: module, class, wall s, CPU s.");
    lines.add("# To renew this file, copy target/test-times.txt here after a run of .ci/run.");
    classes.stream()
        .filter(it -> it.wall() >= MIN_ORDERED_SECONDS)
        .map(it -> format("%s %s %.0f %.0f", it.module(), it.name(), it.wall(), it.cpu()))
        .forEach(lines::add);
    return lines;
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
