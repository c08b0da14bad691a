package dev.holdfast.dns.transfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/// A secondary that keeps each NOTIFY and has the serial that the test gives it.
final class RecordingSecondary implements AutoCloseable {

  /// The serial of a secondary that has no copy, and answers SERVFAIL.
  static final long NO_COPY = -1;

  /// The serial of a secondary that lacks the zone, and answers REFUSED.
  static final long NO_ZONE = -2;

  /// The serial of a secondary that drops queries.
  static final long SILENT = -3;

  private static final Name HOST = Name.fromConstantString("ns1.example.");

  private final DatagramSocket socket =
      new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  private final List<Message> notifies = new CopyOnWriteArrayList<>();
  private final Thread thread = Thread.ofVirtual().unstarted(this::run);
  private final AtomicInteger dropped = new AtomicInteger();
  private volatile long serial;
  private volatile InetAddress lastSender;

  RecordingSecondary(long serial) throws SocketException {
    this.serial = serial;
    thread.start();
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  void setSerial(long next) {
    serial = next;
  }

  List<Message> notifies() {
    return notifies;
  }

  int droppedQueries() {
    return dropped.get();
  }

  InetAddress lastSender() {
    return lastSender;
  }

  private void run() {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        lastSender = packet.getAddress();
        Message request = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
        if (serial == SILENT && request.getHeader().getOpcode() == Opcode.QUERY) {
          dropped.incrementAndGet();
          continue;
        }
        byte[] response = answer(request).toWire();
        socket.send(new DatagramPacket(response, response.length, packet.getSocketAddress()));
      }
    } catch (IOException failure) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  private Message answer(Message request) {
    Message response = new Message(request.getHeader().getID());
    response.getHeader().setOpcode(request.getHeader().getOpcode());
    response.getHeader().setFlag(Flags.QR);
    response.addRecord(request.getQuestion(), Section.QUESTION);
    if (request.getHeader().getOpcode() == Opcode.NOTIFY) {
      notifies.add(request);
    } else if (serial == NO_COPY) {
      response.getHeader().setRcode(Rcode.SERVFAIL);
    } else if (serial == NO_ZONE) {
      response.getHeader().setRcode(Rcode.REFUSED);
    } else {
      Name zone = request.getQuestion().getName();
      response.addRecord(
          new SOARecord(zone, DClass.IN, 60, HOST, HOST, serial, 60, 60, 60, 60), Section.ANSWER);
    }
    return response;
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
