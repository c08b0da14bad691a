package dev.holdfast.cli.zone;

import dev.holdfast.cli.console.Seconds;
import dev.holdfast.v1.Soa;
import picocli.CommandLine.Option;

/// The fields of a new zone's SOA record.
final class SoaOptions {

  @Option(
      names = "--mailbox",
      paramLabel = "NAME",
      description =
          "The email address of the person responsible for the zone, written as a DNS name:"
              + " ada.example.com. for ada@example.com. Default: hostmaster.ZONE.")
  private String mailbox = "";

  @Option(
      names = "--refresh",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description = "How often secondaries check the zone for changes. Default: ${DEFAULT-VALUE}.",
      defaultValue = "3600")
  private int refresh;

  @Option(
      names = "--retry",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How long secondaries wait after a failed check before they try again. Default:"
              + " ${DEFAULT-VALUE}.",
      defaultValue = "600")
  private int retry;

  @Option(
      names = "--expire",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How long secondaries keep answering while they cannot reach the primary."
              + " Default: ${DEFAULT-VALUE}.",
      defaultValue = "604800")
  private int expire;

  @Option(
      names = "--minimum",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description =
          "How long resolvers may cache that a name does not exist. Default: ${DEFAULT-VALUE}.",
      defaultValue = "60")
  private int minimum;

  Soa message(String zone, String primaryNameServer, int ttlSeconds) {
    return Soa.newBuilder()
        .setPrimaryNameServer(primaryNameServer)
        .setResponsibleMailbox(mailbox.isEmpty() ? "hostmaster." + zone : mailbox)
        .setRefreshSeconds(refresh)
        .setRetrySeconds(retry)
        .setExpireSeconds(expire)
        .setMinimumSeconds(minimum)
        .setTtlSeconds(ttlSeconds)
        .build();
  }
}
