package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.AnswerCache;
import dev.holdfast.dns.responder.CachedResponder;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.record.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// The responders of all UDP sockets of a server, and the answer caches that they share.
final class DatagramResponders {

  /// Compiled answers may take one sixteenth of the heap. A heap of 512 MiB holds the answers for
  /// about 300 000 names.
  private static final int HEAP_PARTS_FOR_ANSWERS = 16;

  private final RequestHandler handler;
  private final CountedZones counted;
  private final Function<AnswerCache, CachedResponder> cached;
  private final List<DatagramResponder> all = new ArrayList<>();
  private Supplier<DatagramResponder.Clients> clients;

  /// @param cached creates one socket's responder for a cache
  DatagramResponders(
      RequestHandler handler,
      CountedZones counted,
      Function<AnswerCache, CachedResponder> cached,
      ZoneViews views,
      List<Network> proxies) {
    this.handler = handler;
    this.counted = counted;
    this.cached = cached;
    reconfigure(views, proxies);
  }

  /// Creates the responder for one more socket.
  DatagramResponder create() {
    DatagramResponder responder = new DatagramResponder(handler, clients.get());
    all.add(responder);
    return responder;
  }

  /// Gives all responders these views and proxies, and empty caches.
  void reconfigure(ZoneViews views, List<Network> networks) {
    List<AnswerCache> caches = caches(views);
    Proxies proxies = new Proxies(networks, handler.listener());
    clients =
        () -> new DatagramResponder.Clients(views, caches.stream().map(cached).toList(), proxies);
    all.forEach(responder -> responder.use(clients.get()));
  }

  /// One cache for each view, so that no client gets an answer that was compiled for another view.
  /// The public view has half of the memory, however many others there are.
  private List<AnswerCache> caches(ZoneViews views) {
    int others = views.all().size() - 1;
    long bytes = Runtime.getRuntime().maxMemory() / HEAP_PARTS_FOR_ANSWERS / (others == 0 ? 1 : 2);
    return views.all().stream()
        .map(view ->
            new AnswerCache(view.zones(), view.number() == 0 ? bytes : bytes / others, counted))
        .toList();
  }
}
