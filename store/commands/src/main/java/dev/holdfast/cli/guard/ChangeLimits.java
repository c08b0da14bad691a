package dev.holdfast.cli.guard;

import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.VelocityLimit;
import picocli.CommandLine.ITypeConverter;

/// The setting of `max-endpoints-changed` as people write it: `20%`, or `20%/1h` for a budget.
final class ChangeLimits implements ITypeConverter<GuardSettings> {

  @Override
  public GuardSettings convert(String text) {
    GuardSettings.Builder settings = GuardSettings.newBuilder();
    if (!text.contains("/")) {
      return settings.setMaxEndpointsChangedPercent(new Percentages().convert(text)).build();
    }
    VelocityLimit budget = new Velocities().convert(text);
    return settings
        .setMaxEndpointsChangedPercent(budget.getPercent())
        .setMaxEndpointsChangedWindow(budget.getWindow())
        .build();
  }
}
