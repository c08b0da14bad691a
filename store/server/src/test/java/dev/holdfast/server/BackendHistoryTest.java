package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.BackendChange;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class BackendHistoryTest {

  private static final String CHECK = "TCP 192.0.2.1 port 80";

  @RegisterExtension private final OneNode one = new OneNode();

  private BackendServiceGrpc.BackendServiceBlockingStub backends() {
    return BackendServiceGrpc.newBlockingStub(one.node().channel());
  }

  private void report(String planner, String problem) {
    backends()
        .reportBackends(
            ReportBackendsRequest.newBuilder()
                .setPlanner(planner)
                .addBackends(BackendReport.newBuilder().setCheck(CHECK).setProblem(problem))
                .build());
  }

  private Iterable<Boolean> changes() {
    return backends()
        .listBackends(ListBackendsRequest.getDefaultInstance())
        .getBackends(0)
        .getChangesList()
        .stream()
        .map(BackendChange::getDown)
        .toList();
  }

  @Test
  void aBackendChangesWithTheReportsOfMostPlanners() {
    report("one", "");
    report("two", "");
    report("one", "refused");
    assertThat(changes()).containsExactly(false);

    report("two", "refused");
    report("two", "timed out");
    backends()
        .reportBackends(
            ReportBackendsRequest.newBuilder().setPlanner("two").setUnchanged(true).build());
    assertThat(changes()).containsExactly(false, true);

    report("one", "");
    assertThat(changes()).containsExactly(false, true, false);
  }

  @Test
  void forgetsABackendThatNoPlannerChecks() {
    report("one", "");
    report("one", "refused");
    backends().reportBackends(ReportBackendsRequest.newBuilder().setPlanner("one").build());
    // The leader removes the verdict, because no name uses it.
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() ->
            backends().listBackends(ListBackendsRequest.getDefaultInstance()).getBackendsCount()
                == 0);
    report("one", "refused");

    assertThat(changes()).containsExactly(true);
  }
}
