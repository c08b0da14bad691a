package dev.holdfast.server.service;

import dev.holdfast.access.Access;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.effect.Act;
import dev.holdfast.server.effect.Effects;
import dev.holdfast.v1.Effect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets the effects of real requests at the leader, for the callers that ask.
///
/// The states around a command exist only while it is applied. A listener catches them, and is
/// registered only while such a request is under way. The effect is computed on the caller's
/// thread, and never on the one that applies the log.
final class AskedEffects {
  private static final Logger LOG = LoggerFactory.getLogger(AskedEffects.class);

  /// Effects are kept for requests that are repeated because their response was lost.
  private static final int KEPT = 32;

  private static final int LARGEST_KEPT_BYTES = 64 << 10;

  /// @param access the roles under which the effect was computed
  private record Kept(Request.Key key, long revision, Access access, Effect effect) {}

  private final Replica replica;
  private final Deque<Kept> kept = new ArrayDeque<>();

  AskedEffects(Replica replica) {
    this.replica = replica;
  }

  /// Begins to wait for `request`, which must not have been submitted yet.
  Pending expect(Request request) {
    return new Pending(request);
  }

  /// One request that is under way.
  final class Pending implements AutoCloseable {
    private final Request request;

    /// Requests without an id can be equal, so there may be several steps.
    private final Queue<Replica.Step> steps = new ConcurrentLinkedQueue<>();

    private final AutoCloseable listener;

    private Pending(Request request) {
      this.request = request;
      this.listener = replica.listen(this::catchOwn);
    }

    private void catchOwn(Replica.Step step) {
      if (step.answered()
          .filter(it -> !it.reply().repeat() && it.request().equals(request))
          .isPresent()) {
        steps.add(step);
      }
    }

    /// The effect of the request, which was accepted at `revision`.
    Effect effect(long revision, Outcome outcome) {
      return steps.stream()
          .filter(it -> it.answered().orElseThrow().reply().equals(Reply.first(revision, outcome)))
          .findFirst()
          .map(step ->
              computed(
                  new Act(
                      step.before(), step.after(), request.caller(), request.command(), outcome)))
          .or(() -> request.key().flatMap(key -> find(key, revision)))
          .orElse(Effects.UNKNOWN);
    }

    /// The change is made, so a failure to describe it must not look like a failure of the change.
    private Effect computed(Act act) {
      SerialExecutor.pass();
      try {
        Effect effect = Effects.of(act).effect();
        request
            .key()
            .ifPresent(
                key -> keep(new Kept(key, act.after().revision(), act.before().access(), effect)));
        return effect;
      } catch (RuntimeException failure) {
        LOG.error("The effect of revision {} cannot be computed", act.after().revision(), failure);
        return Effects.UNKNOWN;
      }
    }

    @Override
    public void close() {
      try {
        listener.close();
      } catch (Exception failure) {
        throw new IllegalStateException("a listener of the replica cannot be removed", failure);
      }
    }
  }

  private synchronized void keep(Kept one) {
    if (one.effect().getSerializedSize() <= LARGEST_KEPT_BYTES) {
      kept.addFirst(one);
    }
    if (kept.size() > KEPT) {
      kept.removeLast();
    }
  }

  /// After a change of roles, the caller may no longer read all names of a kept effect.
  private synchronized Optional<Effect> find(Request.Key key, long revision) {
    Access access = replica.applied().state().access();
    return kept.stream()
        .filter(
            it -> it.key().equals(key) && it.revision() == revision && it.access().equals(access))
        .map(Kept::effect)
        .findFirst();
  }
}
