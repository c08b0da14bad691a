package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.chaos.simulation.Scenario;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.single.RunContext;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The run of one seed: a few busy hours, with two quiet days after each.
final class Run implements Scenario.Play<Situation> {

  private static final int HOURS = 5;
  private static final int FOLLOWERS_EVERY = 31;

  /// The faulty script's addresses begin above all that the programs use.
  private static final int FIRST_WRONG_ADDRESS = 30_000;

  private final SeededRandom random;
  private final Programs programs;
  private final RunContext<Situation> context;
  private final Timeline timeline;
  private final Store store;

  Run(long seed, boolean isLogged) {
    this.random = new SeededRandom(seed);
    this.programs = new Programs(random.fork("programs"));
    this.context =
        new RunContext<>(
            new RunContext.Sampling<>(
                Situation.SNAPSHOT_COPY, Situation.FOLLOWERS_COMPARED, FOLLOWERS_EVERY),
            seed,
            isLogged);
    this.timeline = context.timeline();
    this.store = context.newStore(State.EMPTY);
  }

  @Override
  public RunContext<Situation> context() {
    return context;
  }

  @Override
  public void play() {
    Layout.setUp().forEach(this::operate);
    for (int hour = 0; hour < HOURS; hour++) {
      createMissingNames();
      boolean isCalm = random.happens(0.4);
      List<List<Update>> jobs = new ArrayList<>(programs.jobsOfAnHour(store.state().zones()));
      if (!isCalm) {
        jobs.addAll(
            random
                .pick(List.of(FaultyScript.values()))
                .jobs(store.state().zones(), Layout.a(FIRST_WRONG_ADDRESS + hour)));
      }
      work(jobs, new HourJudge(store.state(), programs.lastingNames(), isCalm, context::count));
      timeline.idle(Duration.ofDays(2));
    }
  }

  private void createMissingNames() {
    List<Command.Put> puts =
        Stream.concat(Layout.SERVERS.stream(), Layout.OF_TERRAFORM.stream())
            .filter(owner -> store.state().zones().contents(owner).isEmpty())
            .flatMap(
                owner -> Layout.firstRecords(owner).stream().map(it -> new Command.Put(owner, it)))
            .toList();
    if (!puts.isEmpty()) {
      operate(new Command.PutRecordSets(puts, List.of(), List.of()));
    }
  }

  /// Short gaps let one job end before the next begins. With long ones, all deletions come first.
  private void work(List<List<Update>> jobs, HourJudge judge) {
    int gapSeconds = random.pick(List.of(1, 30, 200));
    for (List<Update> job : jobs) {
      schedule(job, random.below(200), gapSeconds, judge);
    }
    boolean isBusy = true;
    while (isBusy) {
      isBusy = timeline.step();
    }
    judge.end(store.state());
  }

  private void schedule(List<Update> job, int delaySeconds, int gapSeconds, HourJudge judge) {
    if (job.isEmpty()) {
      return;
    }
    timeline.after(
        delaySeconds * 1_000_000L,
        "update",
        () -> {
          Update update = job.getFirst();
          List<Refusal> refusals = apply(update.command(store.state()));
          context
              .eventLog()
              .log(
                  update.purpose().name(),
                  () ->
                      "puts %s, deletes %s, refusals %s"
                          .formatted(update.puts(), update.deletions(), refusals));
          if (refusals.isEmpty()) {
            judge.accepted(update, store.state());
            schedule(
                job.subList(1, job.size()),
                gapSeconds + random.below(gapSeconds),
                gapSeconds,
                judge);
          } else {
            judge.refused(update, store.state(), refusals);
          }
        });
  }

  private void operate(Command command) {
    List<Refusal> refusals = apply(command);
    if (!refusals.isEmpty()) {
      throw new IllegalStateException("%s is refused: %s".formatted(command, refusals));
    }
  }

  private List<Refusal> apply(Command command) {
    return store.apply("caller", command).outcome().refusals();
  }
}
