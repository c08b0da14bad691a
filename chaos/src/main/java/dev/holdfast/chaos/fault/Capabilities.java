package dev.holdfast.chaos.fault;

import dev.holdfast.chaos.disk.Strace;
import dev.holdfast.chaos.net.OwnNamespaces;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Which faults this machine can inject.
///
/// @param missing for each unmet need, the reason
public record Capabilities(Map<Need, String> missing) {

  public Capabilities {
    missing = Map.copyOf(missing);
  }

  public static Capabilities detect() {
    Optional<String> obstacle = OwnNamespaces.obstacle();
    Capabilities within = inside();
    if (obstacle.isEmpty()) {
      return within;
    }
    Map<Need, String> missing = new EnumMap<>(Need.class);
    missing.putAll(within.missing());
    missing.put(Need.NETWORK, obstacle.get());
    missing.put(Need.NFT, obstacle.get());
    missing.put(Need.TC, obstacle.get());
    return new Capabilities(missing);
  }

  /// The capabilities inside namespaces that exist already.
  public static Capabilities inside() {
    Map<Need, String> missing = new EnumMap<>(Need.class);
    if (!OwnNamespaces.isInstalled("nft")) {
      missing.put(Need.NFT, "'nft' is missing (Debian: nftables)");
    }
    if (!OwnNamespaces.isInstalled("tc")) {
      missing.put(Need.TC, "'tc' is missing (Debian: iproute2)");
    }
    if (!OwnNamespaces.isInstalled("named")) {
      missing.put(Need.BIND, "'named' is missing (Debian: bind9)");
    }
    detectTools(missing);
    return new Capabilities(missing);
  }

  private static void detectTools(Map<Need, String> missing) {
    if (!OwnNamespaces.isInstalled("strace")) {
      missing.put(Need.STRACE, "'strace' is missing (Debian: strace)");
    } else if (!tracesOthers()) {
      missing.put(Need.STRACE, "strace may not trace other processes; run as root");
    }
    if (Clocks.installed().isEmpty()) {
      missing.put(Need.FAKETIME, "libfaketime is missing (Debian: libfaketime)");
    }
  }

  /// Some systems let only root trace a process that is not a child.
  private static boolean tracesOthers() {
    try (ChildProcess other = Program.of("sleep", "10").start();
        Strace _ = Strace.attach(other.pid(), Path.of("/dev/null"), List.of("-e", "trace=none"))) {
      return true;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public boolean suffice(Set<Need> needs) {
    return needs.stream().noneMatch(missing::containsKey);
  }

  /// Why a fault with these needs is impossible here; empty if it is possible.
  public Optional<String> obstacle(Set<Need> needs) {
    return suffice(needs)
        ? Optional.empty()
        : Optional.of(
            needs.stream()
                .filter(missing::containsKey)
                .map(missing::get)
                .distinct()
                .sorted()
                .collect(Collectors.joining("; ")));
  }
}
