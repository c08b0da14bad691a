package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.cluster.Answer;
import dev.holdfast.chaos.simulation.cluster.ClusterListener;
import dev.holdfast.chaos.simulation.cluster.Member;
import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.codec.LogEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The reference for all nodes: applies each committed entry once, in order, to a state that is
/// never lost.
public final class ReferenceReplica implements ClusterListener {

  /// An entry and its effect.
  record Entry(LogRecord record, List<Request> requests, List<Step> steps, State after) {}

  /// @param at the store's time of the reply
  private record First(Reply reply, Instant at) {}

  private final List<Entry> log = new ArrayList<>();
  private final Map<String, First> answered = new HashMap<>();
  private final NeverEmpty neverEmpty;
  private final List<Promise> promises;
  private final ReplicasAgree copies;
  private final StoreTime time = new StoreTime();
  private final DnsStaysAvailable outliving = new DnsStaysAvailable();
  private final Tally tally;
  private final List<CommandListener> listeners;
  private State state;
  private long acknowledged;

  /// @param rules at the start of the log
  /// @param names all names that are queried
  /// @param guarded the zone of static names whose `velocity` is checked. The simulation of the
  ///   protections checks the zone guard and the stages
  public ReferenceReplica(
      Rules rules,
      List<DomainName> names,
      DomainName guarded,
      Tally tally,
      List<CommandListener> listeners) {
    this.state = State.EMPTY.with(rules);
    this.tally = tally;
    this.listeners = listeners;
    this.neverEmpty = new NeverEmpty(names, tally);
    this.promises =
        List.of(
            new ForwardOnly(),
            neverEmpty,
            new CleanUpCannotHurt(),
            new WholePlans(tally),
            new FreezesHold(tally),
            new VelocityHolds(guarded, tally),
            new LimitsHold(),
            new RollBacksUndo(),
            new ZonesApart(),
            new AuditComplete(tally));
    this.copies = new ReplicasAgree(names, this, neverEmpty, tally);
  }

  /// The state after the whole log.
  public State state() {
    return state;
  }

  /// The last committed index.
  public long last() {
    return log.size();
  }

  Entry at(long index) {
    return log.get((int) index - 1);
  }

  @Override
  public void committed(Member leader, LogRecord record) {
    if (record.index() <= last()) {
      LogRecord known = at(record.index()).record();
      if (known.term() != record.term() || !Arrays.equals(known.bytes(), record.bytes())) {
        throw new BreachException(
            "committed stays committed",
            "%s commits another entry at %d".formatted(leader.name(), record.index()));
      }
    } else {
      append(record);
    }
  }

  private void append(LogRecord record) {
    if (record.index() != last() + 1) {
      throw new BreachException(
          "committed stays committed",
          "entry %d is committed after %d".formatted(record.index(), last()));
    }
    LogEntry entry = LogEntry.decode(ByteBuffer.wrap(record.bytes()));
    List<Step> steps = new ArrayList<>(entry.requests().size());
    for (Request request : entry.requests()) {
      State before = state;
      Step step = Protocol.apply(before, request, entry.stamp());
      listeners.forEach(listener -> listener.carriedOut(before, request, step));
      promises.forEach(promise -> promise.judge(before, request, step));
      once(request, step);
      steps.add(step);
      state = step.state();
    }
    log.add(new Entry(record, entry.requests(), steps, state));
  }

  /// A request with an id is applied once, however often it is in the log. A repetition gets the
  /// same reply while that is kept, and is refused later.
  private void once(Request request, Step step) {
    if (request.key().isEmpty()) {
      return;
    }
    String id = request.key().get().id();
    First first = answered.get(id);
    Instant now = step.state().clock();
    if (first == null) {
      if (step.reply().repeat()) {
        throw new BreachException(
            "exactly once", "%s is new, but its reply is marked as repeated".formatted(id));
      }
      answered.put(id, new First(step.reply(), now));
      return;
    }
    if (step.reply().repeat()) {
      if (!isSame(step.reply(), first.reply())) {
        throw new BreachException("exactly once", "%s gets another reply".formatted(id));
      }
    } else if (!isForgotten(step.reply())) {
      throw new BreachException("exactly once", "%s is carried out twice".formatted(id));
    } else if (now.isBefore(first.at().plus(Limits.REQUEST_MEMORY))) {
      throw new BreachException("exactly once", "the reply to %s is forgotten".formatted(id));
    } else {
      tally.count(CoverageGoal.REQUEST_FORGOTTEN);
    }
  }

  private static boolean isForgotten(Reply reply) {
    return reply.outcome() instanceof Outcome.Refused refused
        && refused.refusals().getFirst().rule().equals(Rule.REQUEST_FORGOTTEN);
  }

  private static boolean isSame(Reply one, Reply other) {
    return one.revision() == other.revision() && one.outcome().equals(other.outcome());
  }

  /// The greatest revision that any caller has received.
  public long acknowledged() {
    return acknowledged;
  }

  /// A caller has received this response.
  public void acknowledged(Request request, Answer.Done done) {
    if (done.index() > last()) {
      throw new BreachException(
          "acknowledged means durable",
          "%s got a reply for entry %d, which is not committed"
              .formatted(request.caller(), done.index()));
    }
    if (!holds(at(done.index()), request, done.reply())) {
      throw new BreachException(
          "acknowledged means durable",
          "%s got %s for entry %d, but the log holds something else"
              .formatted(request.caller(), done.reply(), done.index()));
    }
    acknowledged = Math.max(acknowledged, done.reply().revision());
  }

  /// Whether an entry holds this request with this reply. It may hold the request twice.
  private static boolean holds(Entry entry, Request request, Reply reply) {
    for (int i = 0; i < entry.requests().size(); i++) {
      if (entry.requests().get(i).key().equals(request.key())
          && entry.steps().get(i).reply().equals(reply)) {
        return true;
      }
    }
    return false;
  }

  /// A caller has received a linearizable read.
  ///
  /// @param acknowledged the greatest revision that any caller had received before the read began
  public void read(Answer.Seen seen, long acknowledged) {
    if (seen.state().revision() < acknowledged) {
      throw new BreachException(
          "linearizable reads",
          "a read saw revision %d after revision %d had been acknowledged"
              .formatted(seen.state().revision(), acknowledged));
    }
  }

  @Override
  public void applied(Member node, LogRecord record, State before, State after, List<Step> steps) {
    copies.applied(node, record, after, steps);
  }

  @Override
  public void restarted(Member node, boolean wiped) {
    outliving.restarted(node);
    copies.restarted(node, wiped);
  }

  @Override
  public void clockSet(Member node, Duration wrongBy) {
    time.clockSet(node.id(), wrongBy);
  }

  @Override
  public void stamped(Member leader, Instant stamp, Instant now) {
    time.stamped(leader.name(), stamp, now);
  }

  @Override
  public void answersAnew(Member node) {
    copies.checkAnswers(node);
  }

  @Override
  public void installed(Member node) {
    copies.replaced(node);
  }

  /// A client queries a node for a name.
  public void asked(Member node, DomainName name) {
    outliving.asked(node);
    copies.asked(node, name);
  }

  /// Computes and compares the checksums of all nodes.
  public void compareAll(List<Member> nodes) {
    nodes.forEach(copies::compare);
  }
}
