package dev.holdfast.dns.subnet;

import com.maxmind.db.CHMCache;
import com.maxmind.db.DatabaseRecord;
import com.maxmind.db.InvalidNetworkException;
import com.maxmind.db.MaxMindDbConstructor;
import com.maxmind.db.MaxMindDbParameter;
import com.maxmind.db.Networks;
import com.maxmind.db.Reader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads a MaxMind DB file with the layout of the Country and City databases. The library creates
/// the nested classes by reflection, so they are public. It passes null for an absent key.
public final class PlaceDatabase {
  /// The file is in memory while it is read, and may take this part of the heap.
  private static final int HEAP_PARTS = 4;

  private PlaceDatabase() {}

  /// The data of one network.
  public static final class Entry {
    private final long code;

    @MaxMindDbConstructor
    public Entry(
        @MaxMindDbParameter(name = "continent") Region continent,
        @MaxMindDbParameter(name = "country") Region country,
        @MaxMindDbParameter(name = "subdivisions") List<Region> provinces) {
      Region province = provinces == null || provinces.isEmpty() ? null : provinces.getFirst();
      this.code = Places.code(code(continent), code(country), code(province));
    }

    private static String code(Region region) {
      return region == null ? "" : region.code;
    }
  }

  /// A continent has a `code`, and a country or a province has an `iso_code`.
  public static final class Region {
    private final String code;

    @MaxMindDbConstructor
    public Region(
        @MaxMindDbParameter(name = "code") String code,
        @MaxMindDbParameter(name = "iso_code") String isoCode) {
      this.code = isoCode != null ? isoCode : code != null ? code : "";
    }
  }

  /// The file is read into memory. The library would otherwise map it, and crash the node when an
  /// updater overwrites it.
  ///
  /// @throws IOException if the file cannot be read, is damaged, or has no places
  static Places read(Path file) throws IOException {
    long most = Runtime.getRuntime().maxMemory() / HEAP_PARTS;
    if (Files.size(file) > most) {
      throw new IOException(
          "it is larger than %d bytes, a quarter of the heap; use a database of countries, or a larger heap"
              .formatted(most));
    }
    try (Reader reader = new Reader(file.toFile(), Reader.FileMode.MEMORY, new CHMCache())) {
      Places.Builder places = new Places.Builder();
      Networks<Entry> networks = reader.networks(Entry.class);
      for (long count = 0; networks.hasNext(); count++) {
        if (count > reader.getMetadata().nodeCount()) {
          throw new IOException(
              "it is damaged: it has more networks than its search tree can hold");
        }
        DatabaseRecord<Entry> next = networks.next();
        places.add(
            ClientSubnet.of(
                next.network().networkAddress().getAddress(), next.network().prefixLength()),
            next.data().code);
      }
      if (places.isEmpty()) {
        throw new IOException(
            "no network in it has a continent or a country; use a database of countries or cities");
      }
      return places.build(reader.getMetadata().buildTime());
    } catch (InvalidNetworkException | RuntimeException damaged) {
      throw new IOException("it is damaged: " + damaged, damaged);
    }
  }
}
