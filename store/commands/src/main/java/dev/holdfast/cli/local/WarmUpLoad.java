package dev.holdfast.cli.local;

import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.Mix;
import dev.holdfast.cli.load.Publisher;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import java.time.Duration;
import java.util.List;

/// Puts load on nodes, so that a JVM that records this run also records its most frequent code
/// paths. Later nodes compile those at once.
final class WarmUpLoad {

  private static final Mix MIX = Mix.parse("write=6,read=2,local-read=2");

  private static final int PLANS = 20;

  private WarmUpLoad() {}

  static void run(List<String> servers, Credentials credentials, Duration time)
      throws InterruptedException {
    HoldfastClient client =
        HoldfastClient.connect(
            servers, ClientOptions.DEFAULT.withCaller("drill").withCredentials(credentials));
    LoadOptions load = LoadOptions.DEFAULT.withMix(MIX).lasting(Duration.ZERO, time.dividedBy(2));
    try (Target target = new HoldfastTarget(List.of(client))) {
      target.prepare(new Values(load.valueOctets()), load.keys());
      Load.run(target, load);
      // What runs once for each log entry is rare above, where hundreds of writes share one.
      Load.run(target, load.withInFlight(1));
      Publisher publisher = new Publisher(client);
      for (int version = 0; version < PLANS; version++) {
        publisher.publish(load.keys(), version);
        publisher.cleanUp();
      }
    }
  }
}
