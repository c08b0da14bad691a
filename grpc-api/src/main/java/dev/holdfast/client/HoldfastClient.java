package dev.holdfast.client;

import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.CleanUpServiceGrpc;
import dev.holdfast.v1.GetOutcomeRequest;
import dev.holdfast.v1.GetOutcomeResponse;
import dev.holdfast.v1.OutcomeServiceGrpc;
import io.grpc.ClientInterceptor;
import java.util.List;

/// The Java client of a cluster. It finds the leader by itself, and follows it when it changes.
///
/// ```java
/// try (var holdfast = HoldfastClient.connect(List.of("10.0.0.1:7201", "10.0.0.2:7201", "10.0.0.3:7201"))) {
///   Plan plan = holdfast.plans().submit("new capacity in eu", this::desiredEndpoints);
///   holdfast.plans().enact(
///       EnactPlanRequest.newBuilder().setGeneration(plan.getGeneration()).setAllEndpoints(true).build());
/// }
/// ```
///
/// Every change is sent under a request id, which stays the same for all attempts, so that retries
/// are idempotent. The client generates one unless the request's header has it.
public final class HoldfastClient implements AutoCloseable {

  private final Nodes nodes;
  private final Calls calls;

  private HoldfastClient(
      List<String> addresses, ClientOptions options, List<ClientInterceptor> interceptors) {
    this.nodes = new Nodes(addresses, options, interceptors);
    this.calls = new Calls(nodes, options);
  }

  /// Creates a client of the cluster that these nodes belong to. Nothing is sent before the first
  /// call.
  ///
  /// @param addresses `host:port` of at least one node, and preferably of all. The client learns
  ///   the others from the cluster
  /// @throws IllegalArgumentException if there is none, or one is not of that form
  /// @throws dev.holdfast.tls.UnusableTlsException if files of certificates cannot be used
  public static HoldfastClient connect(List<String> addresses) {
    return connect(addresses, ClientOptions.DEFAULT);
  }

  public static HoldfastClient connect(List<String> addresses, ClientOptions options) {
    return connect(addresses, options, List.of());
  }

  /// Creates a client whose calls all pass through `interceptors`, for example for tracing.
  public static HoldfastClient connect(
      List<String> addresses, ClientOptions options, List<ClientInterceptor> interceptors) {
    return new HoldfastClient(addresses, options, interceptors);
  }

  public ZoneClient zones() {
    return new ZoneClient(calls);
  }

  public SigningClient signing() {
    return new SigningClient(calls);
  }

  public RecordSetClient recordSets() {
    return new RecordSetClient(calls);
  }

  public PlanClient plans() {
    return new PlanClient(calls);
  }

  public OverrideClient overrides() {
    return new OverrideClient(calls);
  }

  public FreezeClient freezes() {
    return new FreezeClient(calls);
  }

  public GuardClient guards() {
    return new GuardClient(calls);
  }

  public TargetClient targets() {
    return new TargetClient(calls);
  }

  public BackendClient backends() {
    return new BackendClient(calls);
  }

  public ConditionClient conditions() {
    return new ConditionClient(calls);
  }

  /// Why DNS gives the answers that it gives.
  public ExplainClient explanations() {
    return new ExplainClient(calls);
  }

  public TrafficClient traffic() {
    return new TrafficClient(calls);
  }

  public DrainClient drains() {
    return new DrainClient(calls);
  }

  public RollOutClient rollOuts() {
    return new RollOutClient(calls);
  }

  public RetirementClient retirements() {
    return new RetirementClient(calls);
  }

  public SourceClient sources() {
    return new SourceClient(calls);
  }

  public PlannerClient planners() {
    return new PlannerClient(calls);
  }

  public AuditClient audit() {
    return new AuditClient(calls);
  }

  public BackupClient backups() {
    return new BackupClient(calls);
  }

  public ClusterClient cluster() {
    return new ClusterClient(calls);
  }

  public MembershipClient membership() {
    return new MembershipClient(calls);
  }

  public AccessClient access() {
    return new AccessClient(calls);
  }

  /// The outcome of the change with this request id, if the store remembers it.
  public GetOutcomeResponse outcome(String requestId) {
    return calls.read(
        OutcomeServiceGrpc.getGetOutcomeMethod(),
        GetOutcomeRequest.newBuilder().setRequestId(requestId).build());
  }

  public CleanUpResponse cleanUp(CleanUpRequest request) {
    return calls.change(CleanUpServiceGrpc.getCleanUpMethod(), request);
  }

  /// Ends all calls and watches, and closes the connections.
  @Override
  public void close() {
    nodes.close();
  }
}
