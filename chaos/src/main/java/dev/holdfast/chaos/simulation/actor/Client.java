package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.cluster.Answer;
import dev.holdfast.chaos.simulation.cluster.Call;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/// Calls the store for one process: finds the leader, and repeats a request under the same id until
/// its outcome is known.
final class Client implements StoreCalls {

  private static final long TIMEOUT_MICROS = 2_000_000;
  private static final long RETRY_FOR_MICROS = 30_000_000;
  private static final long MIN_PAUSE_MICROS = 50_000;
  private static final long MAX_PAUSE_MICROS = 400_000;

  private final Process process;
  private final Environment environment;
  private int believedLeader;
  private long requests;
  private long seenRevision;
  private final List<Request> earlier = new ArrayList<>();

  Client(Process process) {
    this.process = process;
    this.environment = process.environment();
    this.believedLeader = process.random().below(environment.cluster().size());
  }

  /// @throws UnreachableException if there is no response in time; it may have been applied
  @Override
  public Reply call(Command command, String reason) {
    Request request = request(process.name(), command, reason);
    earlier.add(request);
    return submit(request);
  }

  private Reply submit(Request request) {
    Answer answer = ask(new Call.Submit(request), done -> acknowledged(request, done));
    return ((Answer.Done) answer).reply();
  }

  /// Repeats one of its earlier requests, like a message queue that delivers twice.
  void repeatEarlier() {
    if (!earlier.isEmpty()) {
      submit(process.random().pick(earlier));
    }
  }

  /// Sends a command under another caller's name.
  Reply callAs(String caller, Command command) {
    return submit(request(caller, command, ""));
  }

  private Request request(String caller, Command command, String reason) {
    String id = "%s-%d-%d".formatted(process.name(), process.life(), requests++);
    EncodedRequest bare = EncodedRequest.of(Request.of(caller, command));
    Digest body = Digest.ofContent(LogEntry.encode(Instant.EPOCH, List.of(bare)));
    return new Request(Optional.of(new Request.Key(id, body)), caller, reason, command);
  }

  private void acknowledged(Request request, Answer answer) {
    if (answer instanceof Answer.Done done) {
      environment.witness().acknowledged(request, done);
    }
  }

  @Override
  public Instant now() {
    return environment.timeline().now();
  }

  @Override
  public State read() {
    return saw(readConfirmed());
  }

  /// With wrong clocks, the store's time can be behind the right one.
  @Override
  public State readAtStoreTime() {
    Answer.Seen seen = readConfirmed();
    return saw(seen).at(seen.now());
  }

  private Answer.Seen readConfirmed() {
    long acknowledged = environment.witness().acknowledged();
    Answer answer =
        ask(
            new Call.Read(),
            seen -> {
              if (seen instanceof Answer.Seen confirmed) {
                environment.witness().read(confirmed, acknowledged);
              }
            });
    return (Answer.Seen) answer;
  }

  /// Reads from one node, but never an older state than this client has seen.
  Optional<State> readLocal(int node) {
    Optional<Answer> answer = once(node, new Call.ReadLocal(seenRevision), _ -> {});
    return answer.filter(Answer.Seen.class::isInstance).map(it -> saw((Answer.Seen) it));
  }

  private State saw(Answer.Seen seen) {
    seenRevision = Math.max(seenRevision, seen.state().revision());
    return seen.state();
  }

  /// @param arrived receives every answer, late ones too
  private Answer ask(Call call, Consumer<Answer> arrived) {
    long until = process.nowMicros() + RETRY_FOR_MICROS;
    for (int attempt = 0; process.nowMicros() < until; attempt++) {
      if (attempt > 0) {
        process.sleep(process.random().between(MIN_PAUSE_MICROS, MAX_PAUSE_MICROS));
      }
      Optional<Answer> answer = once(believedLeader, call, arrived);
      if (answer.isPresent()
          && (answer.get() instanceof Answer.Done || answer.get() instanceof Answer.Seen)) {
        return answer.get();
      }
      if (answer.isPresent() && answer.get() instanceof Answer.NoMemory) {
        throw new UnreachableException("there is no memory for it");
      }
      if (call instanceof Call.Submit) {
        process.count(CoverageGoal.REQUEST_SENT_AGAIN);
      }
      tryAnotherNode(answer);
    }
    process.count(CoverageGoal.REQUEST_GIVEN_UP);
    throw new UnreachableException("no node answered");
  }

  private void tryAnotherNode(Optional<Answer> answer) {
    OptionalInt redirect =
        answer.isPresent() && answer.get() instanceof Answer.NotHere(OptionalInt leader)
            ? leader
            : OptionalInt.empty();
    believedLeader = redirect.orElse((believedLeader + 1) % environment.cluster().size());
  }

  private Optional<Answer> once(int node, Call call, Consumer<Answer> arrived) {
    Inbox inbox = new Inbox();
    process.await(go -> {
      environment.timeline().after(TIMEOUT_MICROS, "call timed out", go);
      environment
          .cluster()
          .call(
              process.networkId(),
              node,
              call,
              answer -> {
                arrived.accept(answer);
                if (inbox.answer.isEmpty()) {
                  inbox.answer = Optional.of(answer);
                }
                go.run();
              });
    });
    return inbox.answer;
  }

  private static final class Inbox {
    private Optional<Answer> answer = Optional.empty();
  }
}
