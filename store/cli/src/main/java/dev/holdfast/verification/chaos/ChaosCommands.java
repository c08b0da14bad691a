package dev.holdfast.verification.chaos;

import picocli.CommandLine.Command;

/// The commands on faults.
@Command(
    name = "chaos",
    description = "Injects faults into a simulated or a real cluster, and checks its guarantees.",
    subcommands = {RunChaos.class, Simulate.class},
    footer = {
      "  holdfast chaos run --for 10m",
      "  holdfast chaos simulate",
      "  holdfast chaos simulate --seed 42"
    })
public final class ChaosCommands {}
