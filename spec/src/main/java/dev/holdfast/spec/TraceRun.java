package dev.holdfast.spec;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One run of TLC over a module for traces and the data of one.
public final class TraceRun {

  private static final String ASKED = "INVARIANT NotAccepted";
  private static final String PRINT_NOTHING = "TellAt = 0";

  /// From this length on, the data of a trace keeps TLC busy for a minute.
  private static final int LONG = 1_000_000;

  private TraceRun() {}

  /// Runs up to the first row that is not explained, or to the end; the depth shows which.
  ///
  /// @param module `Trace` or `ConsensusTrace`
  /// @param dataModule the name of the module that it takes the trace from
  /// @param data text of that module
  /// @param printAt the row for which TLC prints what would have explained it; 0 for none
  /// @param pool runs TLC, unless the trace is long
  public static TlcReport of(
      String module, String dataModule, String data, int printAt, TlcPool pool)
      throws InterruptedException {
    Map<String, String> modules =
        new LinkedHashMap<>(
            ModuleFamily.of(module)
                .orElseThrow(
                    () -> new CheckException(module + ".tla is missing from the specification"))
                .sources());
    modules.put(dataModule, data);
    // Without the invariant TLC ends at the same state, but does not print the path to it.
    String model =
        Resources.model(module)
            .orElseThrow(
                () -> new CheckException(module + ".cfg is missing from the specification"))
            .replace(ASKED, "")
            .replace(PRINT_NOTHING, "TellAt = " + printAt);
    try (ShutdownGuard _ = new ShutdownGuard();
        TlcDirectory directory = TlcDirectory.make(modules, module, model)) {
      List<String> arguments =
          List.of(
              "-tool",
              "-workers",
              "1",
              "-checkpoint",
              "0",
              "-metadir",
              directory.path().resolve("states").toString(),
              "-config",
              directory.path().resolve(module + ".cfg").toString(),
              directory.path().resolve(module + ".tla").toString());
      if (data.length() < LONG) {
        return pool.run(directory.path(), arguments, _ -> {});
      }
      try (TlcProcess process = TlcProcess.start(TlcProcess.LONG_TRACE)) {
        return process.run(directory.path(), arguments, _ -> {});
      }
    } catch (IOException e) {
      throw new CheckException("cannot run TLC for a trace", e);
    }
  }

  /// TLC's complaint about the run; empty if it ran normally.
  public static String complaint(TlcReport report) {
    if (report.exitCode() == 0) {
      return "";
    }
    TlcResult finding = Diagnosis.of(report, new Configuration(List.of(), List.of(), List.of()));
    return finding instanceof TlcResult.Failed(String problem) ? problem : finding.toString();
  }
}
