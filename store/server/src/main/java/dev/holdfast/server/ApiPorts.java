package dev.holdfast.server;

import dev.holdfast.connection.OpenConnections;
import dev.holdfast.server.call.AccessInterceptor;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.CallLimits;
import dev.holdfast.server.call.CallLogContext;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.FailureInterceptor;
import dev.holdfast.server.call.Forwarding;
import dev.holdfast.server.call.RateLimiter;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.console.Console;
import dev.holdfast.server.gateway.Gateway;
import dev.holdfast.server.gateway.JsonApi;
import dev.holdfast.server.http.HttpHandler;
import dev.holdfast.server.http.HttpPort;
import dev.holdfast.server.http.Pages;
import dev.holdfast.server.metrics.CallMeter;
import dev.holdfast.server.parts.Closer;
import dev.holdfast.server.parts.NodeParts;
import dev.holdfast.server.powerdns.PowerDnsApi;
import dev.holdfast.server.service.Services;
import dev.holdfast.server.tracing.Tracing;
import dev.holdfast.server.translation.refusal.Refusals;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Connects the services to the gRPC port and to the HTTP port. A call passes the same interceptors
/// at both.
final class ApiPorts {

  private final NodeParts node;
  private final Services services;
  private final NodeTls nodeTls;
  private final Authentication authentication;
  private final AccessInterceptor gate;
  private final List<ServerInterceptor> interceptors;
  private final PortShares shares;

  /// Counts the connections of the gRPC port, and those of the HTTP port that carry a stream.
  private final OpenConnections connections;

  ApiPorts(
      NodeParts node,
      Services services,
      NodeTls nodeTls,
      Authentication authentication,
      Tracing tracing,
      PortShares shares) {
    this.shares = shares;
    this.connections = new OpenConnections(shares.grpc(), (shares.grpc() + 1) / 2);
    this.node = node;
    this.services = services;
    this.nodeTls = nodeTls;
    this.authentication = authentication;
    this.gate =
        new AccessInterceptor(
            Services.needs(),
            () -> node.replica().applied().state(),
            authentication,
            nodeTls.tls().isPresent(),
            Refusals::denied);
    this.interceptors = interceptors(tracing);
  }

  void openHttp(OwnAddresses addresses, NodeReadiness readiness) {
    Gateway gateway = gateway();
    Map<String, HttpHandler> directories = new HashMap<>();
    directories.put(Console.PATH, console(gateway));
    directories.put(JsonApi.PATHS, new JsonApi(gateway));
    if (node.config().hasPowerDnsApi()) {
      directories.put(
          PowerDnsApi.PATH, new PowerDnsApi(gateway, () -> node.replica().applied().state()));
    }
    Pages pages =
        new Pages(
            new HttpPages.PageAccess(authentication, gate)::refusal,
            HttpPages.of(node.context().metrics(), readiness),
            directories,
            Console.PATH);
    node.context()
        .closing()
        .add(
            HttpPort.open(
                addresses.http(), nodeTls.openToAll(), shares.http(), connections, pages));
  }

  void openGrpc(OwnAddresses addresses, HealthReporter health) {
    List<BindableService> all = new ArrayList<>(services.all());
    all.add(health.healthService());
    Closer closing = node.context().closing();
    closing.add(
        GrpcPort.open(
            addresses.grpc(),
            nodeTls.ofCalls(),
            all,
            interceptors,
            node.config().limits(),
            connections));
    // The streams must end before the port closes, or the port would wait for them.
    closing.add(node.store().watches()::close);
    closing.add(node.store().audit()::endStreams);
  }

  /// The interceptors of every call, from the outermost to the innermost.
  private List<ServerInterceptor> interceptors(Tracing tracing) {
    NodeConfig.Limits limits = node.config().limits();
    CallLimits callLimits =
        new CallLimits(Services.lanes(), limits.calls(), limits.streams(), limits.requestOctets());
    CallMeter calls = node.context().calls();
    calls.watch(callLimits);
    List<ServerInterceptor> all = new ArrayList<>(tracing.ofServer());
    all.addAll(
        List.of(
            calls,
            new FailureInterceptor(),
            new CallerInterceptor(authentication),
            new CallLogContext(),
            // A second time, so that a failure inside is logged with the call's names.
            new FailureInterceptor(),
            gate,
            new RateLimiter(Services.lanes(), limits.ratePerCaller(), System::nanoTime),
            callLimits,
            new Forwarding(
                Services.lanes(),
                node.replica()::standing,
                node.cluster().peers(),
                tracing.ofClient())));
    return all;
  }

  private Gateway gateway() {
    return new Gateway(
        new Gateway.Ground(
            node.config().node(),
            node.config().self().http().host(),
            nodeTls.tls().isPresent(),
            authentication,
            node.cluster().peers(),
            services.all(),
            interceptors));
  }

  private Console console(Gateway gateway) {
    return new Console(
        node.config().node(),
        nodeTls.tls().isPresent(),
        authentication,
        () -> node.replica().applied().state(),
        gateway);
  }
}
