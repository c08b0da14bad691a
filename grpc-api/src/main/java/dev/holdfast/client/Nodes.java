package dev.holdfast.client;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.Member;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// The nodes that a client knows: those it was given and those that the cluster has reported. It
/// tracks the node for reads and the presumed leader. A wrong guess of the leader only costs one
/// more hop.
final class Nodes implements AutoCloseable {

  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

  /// How long a node that failed is not used as leader, even if others name it: they may not have
  /// noticed the failure yet, or may reach it under another address.
  private static final Duration AVOID_FOR = Duration.ofSeconds(5);

  private final FormatCheck formats = new FormatCheck(this);
  private final ChannelFactory channels;
  private final CopyOnWriteArrayList<String> addresses;
  private final Map<String, Node> open = new ConcurrentHashMap<>();

  /// Nodes whose channels take no new calls, but may still have calls under way.
  private final List<Node> retired = new CopyOnWriteArrayList<>();

  private final Map<String, String> addressById = new ConcurrentHashMap<>();
  private final Map<String, Long> avoidUntilNanos = new ConcurrentHashMap<>();

  /// The certificates with which the open channels were made.
  private volatile Optional<Object> certificates;

  private volatile String current;
  private volatile Optional<String> leader = Optional.empty();

  /// Opens when the latest search for the leader has ended.
  private final AtomicReference<CountDownLatch> search =
      new AtomicReference<>(new CountDownLatch(0));

  Nodes(List<String> addresses, ClientOptions options, List<ClientInterceptor> interceptors) {
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("a client needs the address of at least one node");
    }
    this.addresses = new CopyOnWriteArrayList<>(addresses.stream().map(HostAndPort::of).toList());
    this.channels = new ChannelFactory(options, interceptors);
    this.certificates = channels.certificates();
    this.addresses.forEach(this::keepTokenPrivate);
    this.current = this.addresses.get(0);
  }

  private void keepTokenPrivate(String address) {
    if (!channels.keepsTokenPrivate(address)) {
      throw new IllegalArgumentException(
          "a token must not be sent over the unencrypted connection to %s; also give the certificate of the cluster's CA"
              .formatted(address));
    }
  }

  FormatCheck formats() {
    return formats;
  }

  List<String> addresses() {
    return List.copyOf(addresses);
  }

  Node at(String address) {
    if (!channels.certificates().equals(certificates)) {
      reconnect();
    }
    return open.computeIfAbsent(address, this::connect);
  }

  /// Replaces all channels after the certificates have changed, because a connection and even a
  /// resumed TLS session keep their certificate. Calls and watches that are under way stay on the
  /// old channels.
  private synchronized void reconnect() {
    Optional<Object> now = channels.certificates();
    if (now.equals(certificates)) {
      return;
    }
    retired.removeIf(node -> node.channel().isTerminated());
    for (String address : open.keySet()) {
      Node node = open.remove(address);
      retired.add(node);
      node.channel().shutdown();
    }
    certificates = now;
  }

  /// The node for reads: the one that served last.
  Node current() {
    return at(current);
  }

  /// The node for changes: the leader if any node has named it, otherwise any node, which forwards
  /// them.
  Node leaderOrCurrent() {
    return at(leader.or(this::searchLeader).filter(this::isTrusted).orElse(current));
  }

  private boolean isTrusted(String address) {
    return Optional.ofNullable(avoidUntilNanos.get(address))
        .map(until -> until - System.nanoTime() <= 0)
        .orElse(true);
  }

  /// Calls that need the leader at the same time share one search. Otherwise every waiting call
  /// would ask each node, and keep the nodes busy just when they are electing a leader.
  private Optional<String> searchLeader() {
    CountDownLatch own = new CountDownLatch(1);
    CountDownLatch shared = search.updateAndGet(latest -> latest.getCount() == 0 ? own : latest);
    try {
      if (shared.equals(own)) {
        askForLeader();
      } else {
        shared.await();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      own.countDown();
    }
    return leader;
  }

  private void askForLeader() {
    for (String address : currentFirst()) {
      try {
        StatusResponse status =
            at(address)
                .call(
                    ClusterServiceGrpc.getStatusMethod(),
                    StatusRequest.getDefaultInstance(),
                    STATUS_TIMEOUT);
        learn(status);
        if (leader.isPresent()) {
          return;
        }
      } catch (StatusRuntimeException failed) {
        // This node may be the failed one, so the others are still asked.
      }
    }
  }

  private List<String> currentFirst() {
    List<String> order = new ArrayList<>(addresses);
    Collections.rotate(order, -Math.max(0, order.indexOf(current)));
    return order;
  }

  void learn(StatusResponse status) {
    formats.learn(status);
    for (Member member : status.getMembersList()) {
      if (isUsable(member.getGrpcAddress())) {
        addressById.put(member.getNodeId(), member.getGrpcAddress());
        addresses.addIfAbsent(member.getGrpcAddress());
      }
    }
    if (isUsable(status.getLeaderAddress())) {
      addresses.addIfAbsent(status.getLeaderAddress());
      leader = Optional.of(status.getLeaderAddress());
    }
  }

  boolean isUsable(String address) {
    return !address.isEmpty() && channels.keepsTokenPrivate(address);
  }

  /// Notes the leader that a response names.
  void learn(ResponseHeader header) {
    if (!header.getLeaderId().isEmpty()) {
      leader = Optional.ofNullable(addressById.get(header.getLeaderId()));
    }
  }

  void served(Node node) {
    avoidUntilNanos.remove(node.address());
  }

  /// Records that `node` failed. Reads move to the next node, and `node` is not used as leader for
  /// [#AVOID_FOR], unless it serves a call before that.
  void failed(Node node) {
    avoidUntilNanos.put(node.address(), System.nanoTime() + AVOID_FOR.toNanos());
    declined(node);
    node.channel().resetConnectBackoff();
  }

  /// Records that `node` asked the client to try again later, as all nodes do during an election.
  /// It is not avoided, because it may be the next leader.
  void declined(Node node) {
    leader = leader.filter(address -> !address.equals(node.address()));
    leave(node);
  }

  /// Moves reads to the next node, if they go to `node`.
  void leave(Node node) {
    if (current.equals(node.address())) {
      int next = (addresses.indexOf(current) + 1) % addresses.size();
      current = addresses.get(next);
    }
  }

  private Node connect(String address) {
    ManagedChannel channel = channels.to(address);
    return new Node(address, channel, !channels.intercepts(), channels.isPlaintext());
  }

  @Override
  public synchronized void close() {
    retired.addAll(open.values());
    retired.forEach(node -> node.channel().shutdownNow());
    try {
      for (Node node : retired) {
        node.channel().awaitTermination(5, TimeUnit.SECONDS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    channels.close();
  }
}
