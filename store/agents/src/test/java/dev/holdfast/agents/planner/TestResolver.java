package dev.holdfast.agents.planner;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A resolver on loopback whose records and failures a test sets. It asks no other server.
public final class TestResolver implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 100, InetAddress.ofLiteral("127.0.0.1"));
  private final AtomicInteger queries = new AtomicInteger();
  private volatile List<Record> records = List.of();
  private volatile int failingType;

  public TestResolver() throws IOException {
    Thread.ofVirtual().start(this::serve);
  }

  public InetSocketAddress address() {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }

  /// Replaces all records. Each is written as `lb.example. A 192.0.2.1`, and has a TTL of 0.
  public void has(String... lines) throws IOException {
    List<Record> parsed = new ArrayList<>();
    for (String line : lines) {
      String[] words = line.split(" ");
      parsed.add(
          Record.fromString(
              Name.fromString(words[0]), Type.value(words[1]), DClass.IN, 0, words[2], Name.root));
    }
    records = parsed;
  }

  /// @param type of the queries that get SERVFAIL; ANY for all, and 0 for none
  void fail(int type) {
    failingType = type;
  }

  int queries() {
    return queries.get();
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        DataInputStream in = new DataInputStream(client.getInputStream());
        byte[] response = answer(new Message(in.readNBytes(in.readUnsignedShort()))).toWire();
        DataOutputStream out = new DataOutputStream(client.getOutputStream());
        out.writeShort(response.length);
        out.write(response);
        queries.incrementAndGet();
      } catch (IOException _) {
        // The client or this server has been closed.
      }
    }
  }

  private Message answer(Message query) {
    Record question = query.getQuestion();
    Message response = new Message(query.getHeader().getID());
    response.getHeader().setFlag(Flags.QR);
    response.getHeader().setFlag(Flags.RA);
    response.addRecord(question, Section.QUESTION);
    if (failingType == Type.ANY || failingType == question.getType()) {
      response.getHeader().setRcode(Rcode.SERVFAIL);
      return response;
    }
    Name name = question.getName();
    boolean exists = false;
    for (Record record : records) {
      if (record.getName().equals(name)) {
        exists = true;
        if (record instanceof CNAMERecord cname) {
          response.addRecord(cname, Section.ANSWER);
          name = cname.getTarget();
        } else if (record.getType() == question.getType()) {
          response.addRecord(record, Section.ANSWER);
        }
      }
    }
    response.getHeader().setRcode(exists ? Rcode.NOERROR : Rcode.NXDOMAIN);
    return response;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
