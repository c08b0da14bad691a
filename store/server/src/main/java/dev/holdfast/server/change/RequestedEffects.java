package dev.holdfast.server.change;

import dev.holdfast.access.Access;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.effect.Effects;
import dev.holdfast.v1.Effect;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets the effects of real requests at the leader, for the callers that ask.
///
/// The states around a command exist only while it is applied. A listener catches them, and is
/// registered only while such a request is under way. The effect is computed on the caller's
/// thread, and never on the one that applies the log.
final class RequestedEffects {
  private static final Logger LOG = LoggerFactory.getLogger(RequestedEffects.class);

  /// Effects are kept for requests that are repeated because their response was lost.
  private static final int KEPT = 32;

  private static final int MAX_KEPT_BYTES = 64 << 10;

  /// @param access the roles under which the effect was computed
  private record Kept(Request.Key key, long revision, Access access, Effect effect) {}

  /// A large rollback takes longer than a client waits for one attempt. Its next attempt comes
  /// within this time.
  private static final Duration RETRY_WAIT = Duration.ofMinutes(1);

  /// Each request that waits for its next attempt may keep two states in memory.
  private static final int MAX_AWAITING_RETRY = 8;

  private final Replica replica;
  private final Set<Pending> underWay = ConcurrentHashMap.newKeySet();
  private final Deque<Kept> kept = new ArrayDeque<>();

  RequestedEffects(Replica replica) {
    this.replica = replica;
  }

  /// Submits `request` through `making`, and adds the effect to the header of the result.
  <O extends Outcome> Changes.Accepted<O> around(
      Request request, Supplier<Changes.Accepted<O>> making) {
    Pending pending = new Pending(request);
    underWay.add(pending);
    boolean awaitsRetry = false;
    try {
      Changes.Accepted<O> made = making.get();
      Effect effect = effect(request, Reply.first(made.header().getRevision(), made.outcome()));
      return new Changes.Accepted<>(
          made.outcome(), made.header().toBuilder().setEffect(effect).build(), made.after());
    } catch (StatusRuntimeException failed) {
      awaitsRetry =
          Failure.of(failed) instanceof Failure.OutcomeUnknown
              && request.key().isPresent()
              && underWay.size() <= MAX_AWAITING_RETRY;
      throw failed;
    } finally {
      if (awaitsRetry) {
        CompletableFuture.delayedExecutor(RETRY_WAIT.toSeconds(), TimeUnit.SECONDS)
            .execute(pending::close);
      } else {
        pending.close();
      }
    }
  }

  /// An earlier attempt of the request may have caught the states, or may be computing the effect.
  private Effect effect(Request request, Reply reply) {
    SerialExecutor.pass();
    return underWay.stream()
        .filter(it -> it.request.equals(request))
        .flatMap(it -> it.effect(reply).stream())
        .findFirst()
        .or(() -> find(request, reply))
        .orElse(Effects.UNKNOWN);
  }

  /// One attempt of a request.
  private final class Pending {
    private final Request request;

    /// Requests without an id can be equal, so there may be several steps.
    private final Queue<Replica.Step> steps = new ConcurrentLinkedQueue<>();

    private final AutoCloseable listener;

    Pending(Request request) {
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

    synchronized Optional<Effect> effect(Reply reply) {
      return find(request, reply)
          .or(() ->
              steps.stream()
                  .filter(it -> it.answered().orElseThrow().reply().equals(reply))
                  .findFirst()
                  .map(step ->
                      computed(
                          new AppliedCommand(
                              step.before(),
                              step.after(),
                              request.caller(),
                              request.command(),
                              reply.outcome()))));
    }

    /// The change is made, so a failure to describe it must not look like a failure of the change.
    private Effect computed(AppliedCommand act) {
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

    void close() {
      underWay.remove(this);
      try {
        listener.close();
      } catch (Exception failure) {
        throw new IllegalStateException("a listener of the replica cannot be removed", failure);
      }
    }
  }

  private synchronized void keep(Kept one) {
    if (one.effect().getSerializedSize() <= MAX_KEPT_BYTES) {
      kept.addFirst(one);
    }
    if (kept.size() > KEPT) {
      kept.removeLast();
    }
  }

  /// After a change of roles, the caller may no longer read all names of a kept effect.
  private synchronized Optional<Effect> find(Request request, Reply reply) {
    Access access = replica.applied().state().access();
    return kept.stream()
        .filter(it ->
            request.key().equals(Optional.of(it.key()))
                && it.revision() == reply.revision()
                && it.access().equals(access))
        .map(Kept::effect)
        .findFirst();
  }
}
