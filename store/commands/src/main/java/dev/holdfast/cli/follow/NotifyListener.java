package dev.holdfast.cli.follow;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;

/// Receives NOTIFY messages of a zone's primary (RFC 1996) and confirms them.
final class NotifyListener implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(NotifyListener.class);
  private static final int MAX_OCTETS = 1232;

  /// Each unknown sender gets one line in the log, and only so many do: addresses can be forged.
  private static final int LOGGED_SENDERS = 20;

  private final DomainName zone;
  private final Set<InetAddress> senders;
  private final Set<InetAddress> logged = new HashSet<>();
  private final Optional<DatagramSocket> socket;
  private final Semaphore received = new Semaphore(0);

  private NotifyListener(
      DomainName zone, Set<InetAddress> senders, Optional<DatagramSocket> socket) {
    this.zone = zone;
    this.senders = Set.copyOf(senders);
    this.socket = socket;
  }

  /// @param senders whose messages count
  /// @param address absent to receive nothing
  static NotifyListener open(
      DomainName zone, Set<InetAddress> senders, Optional<InetSocketAddress> address)
      throws IOException {
    Optional<DatagramSocket> socket =
        address.isPresent() ? Optional.of(new DatagramSocket(address.get())) : Optional.empty();
    NotifyListener listener = new NotifyListener(zone, senders, socket);
    socket.ifPresent(open ->
        RepeatedWork.start(
            "receiving NOTIFY", () -> !open.isClosed(), () -> listener.receive(open)));
    return listener;
  }

  /// Waits for a message, and returns whether one came.
  boolean await(Duration timeout) throws InterruptedException {
    boolean notified = received.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
    received.drainPermits();
    return notified;
  }

  private void receive(DatagramSocket open) {
    DatagramPacket packet = new DatagramPacket(new byte[MAX_OCTETS], MAX_OCTETS);
    try {
      open.receive(packet);
    } catch (IOException failed) {
      if (open.isClosed()) {
        return;
      }
      throw new UncheckedIOException(failed);
    }
    try {
      Message message = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
      if (isNotify(message)) {
        byte[] response = response(message, accept(packet.getAddress())).toWire();
        open.send(new DatagramPacket(response, response.length, packet.getSocketAddress()));
      }
    } catch (IOException | IllegalArgumentException invalid) {
      log.debug("a datagram was ignored", invalid);
    }
  }

  private int accept(InetAddress sender) {
    if (senders.contains(sender)) {
      received.release();
      return Rcode.NOERROR;
    }
    if (logged.size() < LOGGED_SENDERS && logged.add(sender)) {
      log.warn(
          "A NOTIFY for zone {} came from {}, which is not the primary's address, and was refused."
              + " If it is the primary's, add --notify-from {}",
          zone,
          HostAndPort.text(sender),
          HostAndPort.text(sender));
    }
    return Rcode.REFUSED;
  }

  private boolean isNotify(Message message) {
    return message.getHeader().getOpcode() == Opcode.NOTIFY
        && !message.getHeader().getFlag(Flags.QR)
        && message.getQuestion() != null
        && DnsjavaRecords.name(message.getQuestion().getName()).equals(zone);
  }

  private static Message response(Message notify, int rcode) {
    Message response = new Message(notify.getHeader().getID());
    response.getHeader().setOpcode(Opcode.NOTIFY);
    response.getHeader().setFlag(Flags.QR);
    response.getHeader().setFlag(Flags.AA);
    response.getHeader().setRcode(rcode);
    response.addRecord(notify.getQuestion(), 0);
    return response;
  }

  @Override
  public void close() {
    socket.ifPresent(DatagramSocket::close);
  }
}
