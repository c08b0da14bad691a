package dev.holdfast.chaos.incident.outage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// Answers DNS queries for addresses from a [OutageDns], over UDP on a loopback port. It supports
/// only what the stand-in needs.
final class OutageResponder implements AutoCloseable {

  private static final int QUERY_OCTETS_MAX = 512;

  private final OutageDns dns;
  private final DatagramSocket socket;
  private final Thread thread;

  private OutageResponder(OutageDns dns, DatagramSocket socket) {
    this.dns = dns;
    this.socket = socket;
    this.thread = Thread.ofVirtual().name("outage-responder").unstarted(this::serve);
  }

  static OutageResponder start(OutageDns dns) throws IOException {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    OutageResponder responder = new OutageResponder(dns, new DatagramSocket(anyPort));
    responder.thread.start();
    return responder;
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  private void serve() {
    DatagramPacket packet = new DatagramPacket(new byte[QUERY_OCTETS_MAX], QUERY_OCTETS_MAX);
    try {
      while (true) {
        packet.setLength(QUERY_OCTETS_MAX);
        socket.receive(packet);
        byte[] response = respond(Arrays.copyOf(packet.getData(), packet.getLength()));
        socket.send(new DatagramPacket(response, response.length, packet.getSocketAddress()));
      }
    } catch (SocketException closed) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(closed);
      }
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  private byte[] respond(byte[] wire) throws IOException {
    Message query = new Message(wire);
    Record question = query.getQuestion();
    Message response = new Message(query.getHeader().getID());
    response.getHeader().setFlag(Flags.QR);
    response.getHeader().setFlag(Flags.AA);
    response.addRecord(question, Section.QUESTION);
    Optional<List<String>> found = dns.resolve(question.getName().toString());
    response.getHeader().setRcode(found.isPresent() ? Rcode.NOERROR : Rcode.NXDOMAIN);
    found.orElse(List.of()).stream()
        .map(InetAddress::ofLiteral)
        .map(
            address -> OutagePrimary.record(question.getName(), address, OutagePrimary.TTL_SECONDS))
        .filter(record -> record.getType() == question.getType())
        .forEach(record -> response.addRecord(record, Section.ANSWER));
    return response.toWire();
  }

  @Override
  public void close() {
    socket.close();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
