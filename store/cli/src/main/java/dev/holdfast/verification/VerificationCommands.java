package dev.holdfast.verification;

import dev.holdfast.cli.AddedCommands;
import dev.holdfast.verification.benchmarks.AgainstEtcd;
import dev.holdfast.verification.benchmarks.CompareDns;
import dev.holdfast.verification.benchmarks.MeasureRegion;
import dev.holdfast.verification.benchmarks.MeasureRestarts;
import dev.holdfast.verification.chaos.ChaosCommands;
import dev.holdfast.verification.proof.PlayIncident;
import dev.holdfast.verification.proof.RunChecks;
import java.util.List;

/// The commands that check Holdfast and compare it with other software.
public final class VerificationCommands implements AddedCommands {

  @Override
  public List<Class<?>> commands() {
    return List.of(ChaosCommands.class, PlayIncident.class, RunChecks.class);
  }

  @Override
  public List<Class<?>> benchmarks() {
    return List.of(AgainstEtcd.class, CompareDns.class, MeasureRegion.class, MeasureRestarts.class);
  }
}
