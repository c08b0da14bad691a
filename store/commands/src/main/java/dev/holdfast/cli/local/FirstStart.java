package dev.holdfast.cli.local;

import dev.holdfast.cli.importing.ZoneImport;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.RequestHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The calls that prepare the store of a local cluster.
final class FirstStart implements AutoCloseable {

  private final HoldfastClient client;

  FirstStart(List<String> servers, Credentials credentials) {
    client =
        HoldfastClient.connect(
            servers, ClientOptions.DEFAULT.withCaller("up").withCredentials(credentials));
  }

  void establishRoles() {
    new LocalRoles(client).establish();
  }

  void importExample(Path zoneFile) throws IOException {
    new ZoneImport(client, RequestHeader.getDefaultInstance(), List.of())
        .run(ZoneFileReader.read(zoneFile), "the example zone");
  }

  boolean plannersPlanIsLive() {
    ListPlansRequest request =
        ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build();
    return client
        .plans()
        .list(request)
        .filter(plan -> plan.getAuthor().equals("planner"))
        .anyMatch(plan ->
            client
                    .plans()
                    .page(GetPlanRequest.newBuilder().setGeneration(plan.getGeneration()).build())
                    .getLiveEndpointCount()
                > 0);
  }

  @Override
  public void close() {
    client.close();
  }
}
