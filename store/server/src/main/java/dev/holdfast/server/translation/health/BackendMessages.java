package dev.holdfast.server.translation.health;

import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Votes;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.FoundAddresses;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.ReportBackendsResponse;
import dev.holdfast.v1.UpdateBackendsRequest;
import java.util.List;
import java.util.Optional;

/// Requests and responses of the backend service.
public final class BackendMessages {

  private BackendMessages() {}

  /// @param caller who sends the request
  public static Command.ReportBackends command(ReportBackendsRequest request, String caller) {
    String reporter = reporter(request.getPlanner(), caller);
    try {
      return new Command.ReportBackends(
          reporter, backends(request.getBackendsList()), request.getUnchanged());
    } catch (IllegalArgumentException wrong) {
      throw Field.of("backends").invalid(wrong.getMessage());
    }
  }

  /// @param caller who sends the request
  public static Command.ReportBackends command(UpdateBackendsRequest request, String caller) {
    String reporter = reporter(request.getPlanner(), caller);
    try {
      return new Command.ReportBackends(
          reporter, backends(request.getBackendsList()), false, true, request.getRemovedList());
    } catch (IllegalArgumentException wrong) {
      throw Field.of("backends").invalid(wrong.getMessage());
    }
  }

  private static List<dev.holdfast.protocol.state.Backend> backends(List<BackendReport> reports) {
    return reports.stream()
        .map(it ->
            new dev.holdfast.protocol.state.Backend(
                it.getCheck(),
                it.getProblem(),
                it.getWeight(),
                List.copyOf(it.getPoolsList()),
                it.hasFound() ? Optional.of(addresses(it.getFound())) : Optional.empty(),
                checkedAfter(it),
                it.getIsTentative()))
        .toList();
  }

  private static long checkedAfter(BackendReport report) {
    if (report.getCheckedAfter() < 0) {
      throw Field.of("backends.checked_after")
          .invalid(
              "%s is not a revision; use one from a response of the store"
                  .formatted(Long.toUnsignedString(report.getCheckedAfter())));
    }
    return report.getCheckedAfter();
  }

  private static List<Rdata> addresses(FoundAddresses found) {
    return Field.of("backends.found.addresses")
        .read(() ->
            found.getAddressesList().stream()
                .map(text ->
                    RdataText.parse(text.contains(":") ? RecordType.AAAA : RecordType.A, text))
                .toList());
  }

  /// The key of a caller's planner.
  public static String reporter(String planner, String caller) {
    try {
      // The planner's own name has to be valid too.
      new Command.ReportBackends(planner, List.of());
      return new Command.ReportBackends(new Reporter(planner, caller).key(), List.of()).planner();
    } catch (IllegalArgumentException wrong) {
      throw Field.of("planner").invalid(wrong.getMessage());
    }
  }

  /// What most planners report about the backends of one.
  ///
  /// @param reporter its key
  public static ReportBackendsResponse.Builder response(State state, String reporter) {
    BackendVerdicts verdicts = new BackendVerdicts(state, state.clock());
    ReportBackendsResponse.Builder response = ReportBackendsResponse.newBuilder();
    for (String check : state.backends().resultsOf(reporter).keySet()) {
      Votes votes = verdicts.agreed(check, reporter);
      if (votes.isDown()) {
        response.addDown(check);
      }
      if (votes.weight() > 0) {
        response.putWeights(check, votes.weight());
      }
    }
    return response;
  }
}
