import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import java.nio.file.Path;
import java.util.List;

/// Submits a plan to the cluster that `holdfast up` starts, and makes it live. With Java 25:
///
///     java -cp 'store/cli/target/holdfast/lib/*' docs/examples/SubmitPlan.java \
///       holdfast-data/certs 127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203
public class SubmitPlan {

  public static void main(String[] args) {
    if (args.length != 2) {
      System.err.println("usage: SubmitPlan.java CERTIFICATE_DIRECTORY HOST:PORT[,HOST:PORT...]");
      System.exit(2);
    }
    Path certs = Path.of(args[0]);
    List<String> addresses = List.of(args[1].split(","));
    TlsFiles files =
        TlsFiles.of(
            certs.resolve("ca.crt"), certs.resolve("operator.crt"), certs.resolve("operator.key"));
    ClientOptions options = ClientOptions.DEFAULT.withCredentials(Credentials.of(files));
    try (HoldfastClient holdfast = HoldfastClient.connect(addresses, options)) {
      Plan plan = holdfast.plans().submit("new capacity in eu", SubmitPlan::desiredEndpoints);
      holdfast
          .plans()
          .enact(
              EnactPlanRequest.newBuilder()
                  .setGeneration(plan.getGeneration())
                  .setAllEndpoints(true)
                  .build());
      System.out.println("java.eu.example. has generation " + plan.getGeneration());
    }
  }

  private static List<PlannedEndpoint> desiredEndpoints() {
    RecordSet addresses =
        RecordSet.newBuilder()
            .setType("A")
            .setTtlSeconds(60)
            .addValues("192.0.2.1")
            .addValues("192.0.2.2")
            .build();
    return List.of(
        PlannedEndpoint.newBuilder().setName("java.eu.example.").addRecordSets(addresses).build());
  }
}
