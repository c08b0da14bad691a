import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.tls.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Puts, gets and watches a record set in the cluster that `holdfast up` starts.
/// `docs/tasks/key-value.md` shows how to create the zone and the token, and how to run this file.
public class FirstCall {

  public static void main(String[] args) throws Exception {
    var ca = TlsFiles.trusting(Path.of("holdfast-data/certs/ca.crt"));
    var token = Files.readString(Path.of("app.token")).strip();
    var options = ClientOptions.DEFAULT.withCredentials(Credentials.of(ca).withToken(token));
    try (var holdfast = HoldfastClient.connect(List.of("127.0.0.1:7201"), options)) {
      var records = holdfast.recordSets();
      var name = "java.kv.example.";
      records.put(name, 60, "A", "192.0.2.3");
      System.out.println("get: " + records.get(name, "A").orElseThrow().getValuesList());
      records
          .watch(name)
          .forEach(event -> {
            for (var changed : event.getEndpointsList()) {
              changed
                  .getRecordSetsList()
                  .forEach(it -> System.out.println("watch: " + it.getValuesList()));
            }
          });
    }
  }
}
