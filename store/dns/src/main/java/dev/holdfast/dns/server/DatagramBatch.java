package dev.holdfast.dns.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/// Receives and sends up to [#SIZE] datagrams in one system call each, with Linux's `recvmmsg` and
/// `sendmmsg`.
///
/// Both calls take an array of `struct mmsghdr`, whose elements point to the address and the
/// content of each datagram. These structures are in native memory that is set up once. The offsets
/// are those of 64-bit Linux.
@SuppressWarnings("restricted")
public final class DatagramBatch {

  public static final int SIZE = 32;

  /// `struct mmsghdr`: a `struct msghdr` of 56 octets, and the length received.
  private static final int HEADER = 64;

  private static final int NAME = 0;
  private static final int NAME_LENGTH = 8;
  private static final int VECTOR = 16;
  private static final int VECTOR_COUNT = 24;
  private static final int CONTROL = 32;
  private static final int CONTROL_LENGTH = 40;
  private static final int LENGTH = 56;

  /// The space for one `struct cmsghdr` of 16 octets, with the `in_pktinfo` or `in6_pktinfo` that
  /// has the address to which a datagram was sent.
  private static final int CONTROL_SPACE = 40;

  private static final int CONTROL_LEVEL = 8;
  private static final int CONTROL_DATA = 16;
  private static final int IPV6_INTERFACE = 32;

  /// The first octets of `fe80::/64`, as a little-endian CPU reads them.
  private static final short LINK_LOCAL = (short) 0x80fe;

  /// `struct iovec`: the memory address and the length of a datagram's content.
  private static final int IOVEC = 16;

  private static final int IOVEC_LENGTH = 8;

  /// The size of `struct sockaddr_in6`. For IPv4, the kernel ignores the bytes beyond `struct
  /// sockaddr_in`.
  private static final int SOCKET_ADDRESS = 28;

  /// The distance between two socket addresses in memory, rounded up so that each is aligned.
  private static final int ADDRESS_SPACE = 32;

  private static final short AF_INET = 2;

  private static final int PORT = 2;
  private static final int IPV4_ADDRESS = 4;
  private static final int IPV6_ADDRESS = 8;

  /// The third 32-bit word of an IPv4-mapped IPv6 address (`::ffff:0:0/96`), as a little-endian CPU
  /// reads it.
  private static final int MAPPED = 0xffff_0000;

  /// The distance between two datagrams in memory is an odd number of cache lines. Otherwise the
  /// first lines of all datagrams would compete for the same few sets of the CPU's cache.
  private static final int REQUEST = DatagramResponder.MAX_REQUEST_OCTETS + 64;

  private static final int RESPONSE = 21 * 64;

  private static final int MSG_DONTWAIT = 0x40;
  private static final int MSG_WAITFORONE = 0x10000;
  private static final int F_SETFL = 4;

  private static final Linker LINKER = Linker.nativeLinker();
  private static final MethodHandle RECVMMSG =
      function(
          "recvmmsg",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));
  private static final MethodHandle SENDMMSG =
      function("sendmmsg", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT));
  private static final MethodHandle FCNTL =
      function(
          "fcntl",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
          Linker.Option.firstVariadicArg(2));

  private final MemorySegment addresses;
  private final boolean isWildcard;
  private final MemorySegment controls;
  private final MemorySegment received;
  private final MemorySegment sent;
  private final MemorySegment sentVectors;

  /// Octets are copied through buffers. A copy between a segment and an array takes twice as long
  /// with the little inlining that a node allows its compiler.
  private final ByteBuffer requestOctets;

  private final ByteBuffer responseOctets;
  private final ByteBuffer addressOctets;
  private final byte[] ipv4Sender = new byte[4];
  private final byte[] ipv6Sender = new byte[16];
  private int socket;
  private int waiting;

  /// @param socket the file descriptor of a blocking UDP socket
  public DatagramBatch(int socket, Arena memory) {
    this(socket, false, memory);
  }

  /// @param isWildcard whether the socket reports the address that was asked. Each response is then
  ///   sent from that address
  DatagramBatch(int socket, boolean isWildcard, Arena memory) {
    this.isWildcard = isWildcard;
    controls = memory.allocate((long) SIZE * CONTROL_SPACE, 8);
    this.socket = socket;
    addresses = memory.allocate((long) SIZE * ADDRESS_SPACE, 8);
    MemorySegment requests = memory.allocate((long) SIZE * REQUEST, 64);
    MemorySegment responses = memory.allocate((long) SIZE * RESPONSE, 64);
    requestOctets = requests.asByteBuffer();
    responseOctets = responses.asByteBuffer();
    addressOctets = addresses.asByteBuffer();
    received = memory.allocate((long) SIZE * HEADER, 64);
    sent = memory.allocate((long) SIZE * HEADER, 64);
    MemorySegment receivedVectors = memory.allocate((long) SIZE * IOVEC, 64);
    sentVectors = memory.allocate((long) SIZE * IOVEC, 64);
    for (int i = 0; i < SIZE; i++) {
      setUp(i, received, receivedVectors, requests.address() + (long) i * REQUEST);
      if (isWildcard) {
        setControl(received, i, controls.address() + (long) i * CONTROL_SPACE, CONTROL_SPACE);
      }
      setUp(i, sent, sentVectors, responses.address() + (long) i * RESPONSE);
      receivedVectors.set(
          JAVA_LONG, (long) i * IOVEC + IOVEC_LENGTH, DatagramResponder.MAX_REQUEST_OCTETS);
    }
  }

  private void setUp(int i, MemorySegment headers, MemorySegment vectors, long octets) {
    headers.set(JAVA_LONG, (long) i * HEADER + NAME, address(i));
    headers.set(JAVA_INT, (long) i * HEADER + NAME_LENGTH, SOCKET_ADDRESS);
    headers.set(JAVA_LONG, (long) i * HEADER + VECTOR, vectors.address() + (long) i * IOVEC);
    headers.set(JAVA_LONG, (long) i * HEADER + VECTOR_COUNT, 1);
    vectors.set(JAVA_LONG, (long) i * IOVEC, octets);
  }

  private static void setControl(MemorySegment headers, int i, long control, long length) {
    headers.set(JAVA_LONG, (long) i * HEADER + CONTROL, control);
    headers.set(JAVA_LONG, (long) i * HEADER + CONTROL_LENGTH, length);
  }

  /// Turns the control data of the request at `i` into that of its response, and returns its
  /// length. The interface is cleared, because the route back may use another one. Only a
  /// link-local address needs it.
  private long replyControl(int i) {
    long start = (long) i * CONTROL_SPACE;
    if (controls.get(JAVA_INT, start + CONTROL_LEVEL) == LinuxDatagramSocket.IPPROTO_IP) {
      controls.set(JAVA_INT, start + CONTROL_DATA, 0);
    } else if (controls.get(JAVA_SHORT, start + CONTROL_DATA) != LINK_LOCAL) {
      controls.set(JAVA_INT, start + IPV6_INTERFACE, 0);
    }
    return received.get(JAVA_LONG, (long) i * HEADER + CONTROL_LENGTH);
  }

  private long address(int i) {
    return addresses.address() + (long) i * ADDRESS_SPACE;
  }

  private static MethodHandle function(
      String name, FunctionDescriptor descriptor, Linker.Option... options) {
    return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), descriptor, options);
  }

  /// Puts `socket` into blocking mode, so that [#receive] waits for a datagram.
  public static void block(int socket) {
    try {
      int result = (int) FCNTL.invokeExact(socket, F_SETFL, 0);
      if (result != 0) {
        throw new IllegalStateException("fcntl failed for the UDP socket");
      }
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// Receives and sends on another socket from now on. A client with many source ports thus needs
  /// the memory of only one batch.
  public void use(int otherSocket) {
    socket = otherSocket;
  }

  /// Waits for at least one datagram, and returns how many it has received, or -1 if the call
  /// fails.
  public int receive() {
    try {
      return (int) RECVMMSG.invokeExact(socket, received, SIZE, MSG_WAITFORONE, MemorySegment.NULL);
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// Copies the datagram received at `i` to `target`, and returns its length.
  public int copyReceived(int i, byte[] target) {
    int length = received.get(JAVA_INT, (long) i * HEADER + LENGTH);
    requestOctets.get(i * REQUEST, target, 0, length);
    return length;
  }

  /// The address of the sender of the datagram received at `i`, in 4 or 16 octets. An IPv4 address
  /// that an IPv6 socket received has 4 octets too. The next call changes the array.
  byte[] sender(int i) {
    long start = (long) i * ADDRESS_SPACE;
    if (addresses.get(JAVA_SHORT, start) == AF_INET) {
      return copied(start + IPV4_ADDRESS, ipv4Sender);
    }
    boolean mapped =
        addresses.get(JAVA_LONG, start + IPV6_ADDRESS) == 0
            && addresses.get(JAVA_INT, start + IPV6_ADDRESS + 8) == MAPPED;
    return mapped
        ? copied(start + IPV6_ADDRESS + 12, ipv4Sender)
        : copied(start + IPV6_ADDRESS, ipv6Sender);
  }

  /// The source port of the datagram received at `i`.
  int senderPort(int i) {
    return Short.toUnsignedInt(
        Short.reverseBytes(addresses.get(JAVA_SHORT, (long) i * ADDRESS_SPACE + PORT)));
  }

  private byte[] copied(long from, byte[] address) {
    addressOctets.get((int) from, address);
    return address;
  }

  /// Returns a function that answers the datagram received at `i` later, from any thread, and
  /// returns whether the kernel has accepted the response.
  Predicate<byte[]> lateResponse(int i) {
    byte[] client = addresses.asSlice((long) i * ADDRESS_SPACE, SOCKET_ADDRESS).toArray(JAVA_BYTE);
    byte[] control = controls.asSlice((long) i * CONTROL_SPACE, replyControl(i)).toArray(JAVA_BYTE);
    return response -> {
      try (Arena memory = Arena.ofConfined()) {
        MemorySegment header = memory.allocate(HEADER, 8);
        MemorySegment vector = memory.allocate(IOVEC, 8);
        setUp(0, header, vector, memory.allocateFrom(JAVA_BYTE, response).address());
        vector.set(JAVA_LONG, IOVEC_LENGTH, response.length);
        header.set(JAVA_LONG, NAME, memory.allocateFrom(JAVA_BYTE, client).address());
        setControl(header, 0, memory.allocateFrom(JAVA_BYTE, control).address(), control.length);
        return send(header, 1) == 1;
      }
    };
  }

  /// Adds the first `length` octets of `response` for the sender of the datagram received at `i`.
  public void addResponse(int i, byte[] response, int length) {
    if (isWildcard) {
      setControl(sent, waiting, controls.address() + (long) i * CONTROL_SPACE, replyControl(i));
    }
    add(address(i), response, length);
  }

  /// Adds the first `length` octets of `request` for the address that the socket is connected to.
  public void addRequest(byte[] request, int length) {
    add(0, request, length);
  }

  private void add(long address, byte[] octets, int length) {
    responseOctets.put(waiting * RESPONSE, octets, 0, length);
    sent.set(JAVA_LONG, (long) waiting * HEADER + NAME, address);
    sentVectors.set(JAVA_LONG, (long) waiting * IOVEC + IOVEC_LENGTH, length);
    waiting++;
  }

  /// Sends what was added, and returns how many responses the kernel did not accept.
  public int send() {
    int next = 0;
    int refused = 0;
    while (next < waiting) {
      int accepted = send(sent.asSlice((long) next * HEADER), waiting - next);
      if (accepted < 1) {
        refused++;
        next++;
      } else {
        next += accepted;
      }
    }
    waiting = 0;
    return refused;
  }

  private int send(MemorySegment headers, int count) {
    try {
      return (int) SENDMMSG.invokeExact(socket, headers, count, MSG_DONTWAIT);
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
