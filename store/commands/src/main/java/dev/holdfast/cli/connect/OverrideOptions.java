package dev.holdfast.cli.connect;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The overrides that the enactment of a plan may use. Direct writes have [WriteOverrides].
public final class OverrideOptions {

  @Option(
      names = "--override",
      split = ",",
      preprocessor = OverrideIds.class,
      paramLabel = "ID",
      description =
          "The ids of overrides that permit this change to break a guard, separated by"
              + " commas. 'holdfast override grant' creates an override and prints its id.")
  private List<Long> ids = new ArrayList<>();

  public List<Long> ids() {
    return ids;
  }
}
