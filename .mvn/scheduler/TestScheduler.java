import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.Collectors;
import javax.inject.Inject;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.api.services.MessageBuilderFactory;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.resolver.filter.ScopeArtifactFilter;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.MavenExecutionResult;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginManagerException;
import org.apache.maven.project.MavenProject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Maven builder in which no module waits for the tests of another one. `./mvnw` compiles and
/// loads it. Without it, Maven runs the same tests, but each module starts only when all tests of
/// its dependencies have passed, and most of our modules form one chain.
///
/// Maven's own builder still compiles and packages the modules in the order of their dependencies.
/// This class takes the phase `test`, and all phases after `package`, out of each module's plan,
/// and queues them as a job once the module is packaged. There are two queues, and each starts its
/// longest job first:
///
/// - Executions with the id `background` only compute, in JVMs with a low priority. They use the
///   CPU time in which other tests wait, as for an election. One such job runs at a time.
/// - All other jobs may start clusters, which miss their timeouts on an overloaded machine. The
///   property `tests.modules` limits how many of them run at a time.
///
/// A failed test ends only its own job, so one build reports the failures of all modules. A failure
/// of the compiler, or of a check of the whole tree such as the formatter's, also stops the jobs
/// that have not started.
@Named("holdfast")
@Singleton
public final class TestScheduler implements Builder, ProjectExecutionListener {

  private static final Logger LOG = LoggerFactory.getLogger(TestScheduler.class);

  private static final String BACKGROUND = "background";
  private static final Set<String> DEFERRED_PHASES =
      Set.of(
          "test",
          "pre-integration-test",
          "integration-test",
          "post-integration-test",
          "verify",
          "install",
          "deploy");

  private record Job(
      MavenSession session, MavenProject project, List<MojoExecution> mojos, Duration expected) {}

  private final Builder maven;
  private final BuildPluginManager plugins;
  private final MessageBuilderFactory messages;
  private final BuildTimes times;

  /// By module, the executions that wait until it is packaged.
  private final Map<MavenProject, List<MojoExecution>> deferred = new ConcurrentHashMap<>();

  private TestOrder order;
  private JobQueue foreground;
  private JobQueue background;

  @Inject
  public TestScheduler(
      @Named("multithreaded") Builder maven,
      BuildPluginManager plugins,
      MessageBuilderFactory messages,
      BuildTimes times) {
    this.maven = maven;
    this.plugins = plugins;
    this.messages = messages;
    this.times = times;
  }

  @Override
  public void build(
      MavenSession session,
      ReactorContext context,
      ProjectBuildList projects,
      List<TaskSegment> segments,
      ReactorBuildStatus status)
      throws ExecutionException, InterruptedException {
    String modules = session.getTopLevelProject().getProperties().getProperty("tests.modules");
    order = new TestOrder(session);
    foreground =
        new JobQueue(
            Integer.parseInt(session.getUserProperties().getProperty("tests.modules", modules)),
            status);
    background = new JobQueue(1, status);
    try {
      maven.build(session, context, projects, segments, status);
    } finally {
      foreground.await();
      background.await();
    }
  }

  @Override
  public void beforeProjectExecution(ProjectExecutionEvent event) {
    times.start();
  }

  @Override
  public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
    // A goal from the command line has no phase.
    List<MojoExecution> later =
        event.getExecutionPlan().stream()
            .filter(mojo -> mojo.getLifecyclePhase() != null)
            .filter(mojo -> DEFERRED_PHASES.contains(mojo.getLifecyclePhase()))
            .toList();
    event.getExecutionPlan().removeAll(later);
    deferred.put(event.getProject(), later);
  }

  @Override
  public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {
    times.stopBuild(event.getProject());
    Map<Boolean, List<MojoExecution>> byQueue =
        deferred.remove(event.getProject()).stream()
            .collect(Collectors.partitioningBy(mojo -> BACKGROUND.equals(mojo.getExecutionId())));
    background.add(event, byQueue.get(true));
    foreground.add(event, byQueue.get(false));
  }

  @Override
  public void afterProjectExecutionFailure(ProjectExecutionEvent event) {
    times.stopBuild(event.getProject());
  }

  private void run(Job job, ReactorBuildStatus status) throws IOException {
    MavenProject project = job.project();
    // A session has a current project for each thread.
    job.session().setCurrentProject(project);
    times.start();
    for (MojoExecution mojo : job.mojos()) {
      LOG.info(
          "--- {}:{} ({}) @ {} ---",
          mojo.getMojoDescriptor().getPluginDescriptor().getGoalPrefix(),
          mojo.getGoal(),
          mojo.getExecutionId(),
          project.getArtifactId());
      order.prepare(project, mojo);
      try {
        plugins.executeMojo(job.session(), mojo);
      } catch (MojoFailureException
          | MojoExecutionException
          | PluginConfigurationException
          | PluginManagerException e) {
        fail(job, new LifecycleExecutionException(messages, mojo, project, e));
        if (project.isExecutionRoot()) {
          status.halt();
        }
        break;
      }
    }
    times.stopTests(project);
  }

  private static void fail(Job job, LifecycleExecutionException failure) {
    MavenExecutionResult result = job.session().getResult();
    MavenProject project = failure.getProject();
    LOG.error("{} has failed. The end of the build has the details.", project.getName());
    result.addException(failure);
    result.addBuildSummary(new BuildFailure(project, 0, failure));
  }

  /// Jobs that wait for one of a fixed number of threads.
  private final class JobQueue {

    private final ExecutorService threads;
    private final ReactorBuildStatus status;
    private final List<Future<?>> results = new ArrayList<>();
    private final Queue<Job> waiting =
        new PriorityBlockingQueue<>(16, Comparator.comparing(Job::expected).reversed());

    JobQueue(int width, ReactorBuildStatus status) {
      this.threads = Executors.newFixedThreadPool(width);
      this.status = status;
    }

    synchronized void add(ProjectExecutionEvent packaged, List<MojoExecution> mojos) {
      if (mojos.isEmpty()) {
        return;
      }
      // Each job has its own copy, because Maven keeps the current class path in the project.
      MavenProject project = packaged.getProject().clone();
      project.setArtifactFilter(new ScopeArtifactFilter(Artifact.SCOPE_TEST));
      waiting.add(new Job(packaged.getSession().clone(), project, mojos, order.expected(project)));
      results.add(threads.submit(this::runLongest));
    }

    private Void runLongest() throws IOException {
      Job job = waiting.remove();
      if (status.isHalted()) {
        LOG.warn(
            "The tests of {} did not run, because the build has stopped.", job.project().getName());
      } else {
        run(job, status);
      }
      return null;
    }

    void await() throws ExecutionException, InterruptedException {
      threads.close();
      for (Future<?> result : results) {
        result.get();
      }
    }
  }
}
