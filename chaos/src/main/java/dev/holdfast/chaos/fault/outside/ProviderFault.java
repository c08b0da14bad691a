package dev.holdfast.chaos.fault.outside;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.BackgroundTask;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.ProviderDns;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/// A fault of the external DNS server or of its enactors. It ends only when the server has a newer
/// plan at every name.
public record ProviderFault(Kind kind) implements Fault {

  /// What happens.
  public enum Kind {
    KILLED_ENACTOR(
        "kill-target-enactor", "an enactor killed before it writes to an external DNS server"),
    DOWN("target-down", "an external DNS server that is down"),
    SLOW("target-slow", "an external DNS server that is paused repeatedly"),
    EDITED("target-edited", "records and markers of an external DNS server changed manually"),
    RESTORED("target-restored", "an external DNS server restored from an old copy");

    private final String fault;
    private final String words;

    Kind(String fault, String words) {
      this.fault = fault;
      this.words = words;
    }
  }

  private static final long STOPPED_MILLIS = 400;
  private static final long RUNNING_MILLIS = 50;

  @Override
  public String name() {
    return kind.fault;
  }

  @Override
  public String words() {
    return kind.words;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.BIND);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    ProviderDns provider = faultContext.provider();
    if (!provider.reserve()) {
      return Optional.empty();
    }
    ActiveFault.Undo undo = begin(provider, random);
    return Optional.of(
        new ActiveFault(
            "BIND",
            () -> {
              undo.heal();
              provider.letGo();
            }));
  }

  private ActiveFault.Undo begin(ProviderDns provider, RandomGenerator random) throws Exception {
    return switch (kind) {
      case KILLED_ENACTOR -> {
        int enactor = random.nextInt(ProviderDns.ENACTORS);
        provider.killBeforeWrite(enactor);
        yield () -> provider.revive(enactor);
      }
      case DOWN -> {
        provider.stopServer();
        yield provider::startServer;
      }
      case SLOW -> slow(provider);
      case EDITED -> {
        provider.edit();
        yield () -> {};
      }
      case RESTORED -> {
        provider.restoreOldCopy();
        yield () -> {};
      }
    };
  }

  private ActiveFault.Undo slow(ProviderDns provider) {
    AtomicBoolean going = new AtomicBoolean(true);
    BackgroundTask pauses =
        BackgroundTask.start(
            name(),
            () -> {
              while (going.get()) {
                provider.pauseServer(STOPPED_MILLIS);
                Thread.sleep(RUNNING_MILLIS);
              }
            });
    return () -> {
      going.set(false);
      pauses.await();
    };
  }
}
