package dev.holdfast.replica.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decodes owners, which are most of a large state, directly into the values of the protocol.
/// Protobuf's own classes would make a dozen more objects for each, and a node answers only after
/// it has read all of them.
///
/// Names and repeated fields are in the order of their field numbers, as [StateWriter] writes them.
/// An unknown field is an error, so that no field added to the format is forgotten here.
final class OwnerReader {

  // The tags of lists, texts and messages, by their place in the records of [StateRecord].
  private static final int OWNER = tag(4);
  private static final int NAME = tag(1);
  private static final int CONTENTS = tag(2);
  private static final int ENDPOINTS = tag(3);
  private static final int WANTED = tag(4);
  private static final int ZONE = tag(1);
  private static final int LIVES = tag(2);
  private static final int REMOVALS = tag(3);

  private static final int FILES = tag(4);
  private static final int BY_HAND = tag(5);
  private static final int POOLS = tag(6);
  private static final int DOUBT = tag(7);
  private static final int CHARGES = tag(8);
  private static final FieldCodec CHARGE_LIST = FieldCodecs.message(BudgetCharges.class);
  private static final FieldCodec POOL_LIST = FieldCodecs.message(Pools.class);
  private static final FieldCodec FILES_VERSION = FieldCodecs.message(FilesVersion.class);
  private static final FieldCodec HAND_EDIT = FieldCodecs.message(StateRecord.HandEdit.class);
  private static final FieldCodec IN_DOUBT = FieldCodecs.message(Provenance.InDoubt.class);
  private static final MessageCodec BASIS = FieldCodecs.message(Basis.class);
  private static final MessageCodec INTENT = FieldCodecs.message(Intent.class);
  private static final int MAX_REMEMBERED = 10_000;
  private static final FieldCodec REMOVAL = FieldCodecs.message(Removals.Removal.class);

  private final ChangeTable changes;
  private final StateBuilder building;

  /// The zones of endpoints, shared: millions of endpoints have the same few.
  private final Map<ByteString, DomainName> apexes = new HashMap<>();

  /// Shared as well: all endpoints of a plan have the same.
  private final Map<FilesVersion, Provenance> versions = new HashMap<>();

  private final Map<Provenance, Provenance> doubts = new HashMap<>();

  /// Shared too: many names have the same balancers.
  private final Map<Pools, Pools> knownPools = new HashMap<>();

  /// By their stored form, which spares most names the decoding of their definition.
  private final Map<ByteString, Object> bases = new HashMap<>();

  private final Map<ByteString, Object> intents = new HashMap<>();
  private final Set<Definition> definitions = Collections.newSetFromMap(new IdentityHashMap<>());

  private final ValueInterner interner = new ValueInterner();

  /// The places of the present owner's contents that have passed the interner.
  private final BitSet interned = new BitSet();

  OwnerReader(ChangeTable changes, StateBuilder building) {
    this.changes = changes;
    this.building = building;
  }

  private static int tag(int field) {
    return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  /// Reads a record if it is an owner; returns whether it is.
  boolean take(CodedInputStream record) throws IOException {
    if (record.readTag() != OWNER) {
      return false;
    }
    int behind = record.pushLimit(record.readRawVarint32());
    owner(record);
    record.popLimit(behind);
    requireEnd(record.readTag());
    return true;
  }

  private void owner(CodedInputStream in) throws IOException {
    if (in.readTag() != NAME) {
      throw new CodecException("an owner has no name");
    }
    DomainName name = DomainName.ofEndpoint(in.readByteArray());
    List<RecordSets> distinct = new ArrayList<>(1);
    int tag = in.readTag();
    for (; tag == CONTENTS; tag = in.readTag()) {
      distinct.add(RecordSetsCodec.read(in));
    }
    List<RecordSets> contents = ValueInterner.recordSets(distinct);
    interned.clear();
    for (; tag == ENDPOINTS; tag = in.readTag()) {
      int behind = in.pushLimit(in.readRawVarint32());
      endpoint(in, name, contents);
      in.popLimit(behind);
    }
    for (; tag == WANTED; tag = in.readTag()) {
      int behind = in.pushLimit(in.readRawVarint32());
      wanted(in, name, contents);
      in.popLimit(behind);
    }
    building.heap().owner(name);
    for (int place = interned.nextClearBit(0);
        place < contents.size();
        place = interned.nextClearBit(place + 1)) {
      building.heap().contents(contents.get(place));
    }
    requireEnd(tag);
  }

  private void endpoint(CodedInputStream in, DomainName owner, List<RecordSets> contents)
      throws IOException {
    if (in.readTag() != ZONE) {
      throw new CodecException("an endpoint has no zone");
    }
    DomainName zone =
        apexes.computeIfAbsent(in.readBytes(), it -> DomainName.ofEndpoint(it.toByteArray()));
    List<Live> lives = new ArrayList<>(1);
    int tag = in.readTag();
    for (; tag == LIVES; tag = in.readTag()) {
      int behind = in.pushLimit(in.readRawVarint32());
      lives.add(live(in, contents));
      in.popLimit(behind);
    }
    if (lives.isEmpty()) {
      throw new CodecException("an endpoint has nothing live");
    }
    List<Removals.Removal> removals = new ArrayList<>(0);
    for (; tag == REMOVALS; tag = in.readTag()) {
      removals.add((Removals.Removal) REMOVAL.read(new WireInput(in, changes)));
    }
    Provenance provenance = Provenance.UNKNOWN;
    if (tag == FILES) {
      var files = (FilesVersion) FILES_VERSION.read(new WireInput(in, changes));
      provenance = versions.computeIfAbsent(files, Provenance.Planned::new);
      tag = in.readTag();
    }
    if (tag == BY_HAND) {
      var edit = (StateRecord.HandEdit) HAND_EDIT.read(new WireInput(in, changes));
      provenance =
          new Provenance.ByHand(
              provenance.files(),
              at(edit.planned(), contents),
              edit.types(),
              edit.definition().orElse(Definition.NONE).shared());
      tag = in.readTag();
    }
    Pools pools = Pools.NONE;
    if (tag == POOLS) {
      pools = pools(in);
      tag = in.readTag();
    }
    if (tag == DOUBT) {
      provenance =
          doubts.computeIfAbsent((Provenance) IN_DOUBT.read(new WireInput(in, changes)), it -> it);
      tag = in.readTag();
    }
    BudgetCharges charges = BudgetCharges.NONE;
    if (tag == CHARGES) {
      charges = (BudgetCharges) CHARGE_LIST.read(new WireInput(in, changes));
      tag = in.readTag();
    }
    requireEnd(tag);
    building.endpoint(
        zone,
        owner,
        new Endpoint(
            lives.getFirst(),
            lives.subList(1, lives.size()),
            removals.isEmpty() ? Removals.NONE : new Removals(removals),
            provenance,
            pools,
            charges));
  }

  private Pools pools(CodedInputStream in) throws IOException {
    Pools read = (Pools) POOL_LIST.read(new WireInput(in, changes));
    if (knownPools.putIfAbsent(read, read) == null) {
      building.heap().pools(read);
    }
    return knownPools.get(read);
  }

  private void wanted(CodedInputStream in, DomainName owner, List<RecordSets> contents)
      throws IOException {
    long generation = 0;
    int place = 0;
    Pools pools = Pools.NONE;
    Intent intent = Intent.NONE;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case 1 -> generation = in.readUInt64();
        case 2 -> place = in.readUInt32();
        case 3 -> pools = pools(in);
        case 4 -> intent = (Intent) shared(in, INTENT, intents);
        default -> requireEnd(tag);
      }
    }
    count(intent.definition());
    building.wanted(generation, owner, at(place, contents, intent.definition()), pools, intent);
  }

  private Live live(CodedInputStream in, List<RecordSets> contents) throws IOException {
    long generation = 0;
    int place = 0;
    Optional<Change> change = Optional.empty();
    Basis basis = Basis.NONE;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case 1 -> generation = in.readUInt64();
        case 2 -> place = in.readUInt32();
        case 3 -> change = Optional.of(changes.read(in));
        case 4 -> basis = (Basis) shared(in, BASIS, bases);
        default -> requireEnd(tag);
      }
    }
    count(basis.definition());
    return new Live(
        generation,
        at(place, contents, basis.definition()),
        change.orElseThrow(OwnerReader::unchanged),
        basis);
  }

  private Object shared(CodedInputStream in, MessageCodec codec, Map<ByteString, Object> known)
      throws IOException {
    ByteString stored = in.readBytes();
    if (!known.containsKey(stored)) {
      if (known.size() == MAX_REMEMBERED) {
        known.clear();
      }
      known.put(stored, codec.readFields(new WireInput(stored.newCodedInput(), changes)));
    }
    return known.get(stored);
  }

  private void count(Definition definition) {
    if (!definition.isEmpty() && definitions.add(definition)) {
      building.heap().definition(definition);
    }
  }

  private static CodecException unchanged() {
    return new CodecException("a record has neither a change nor a reference to one");
  }

  /// Static names seldom have equal contents, so only those of definitions are looked up.
  private RecordSets at(int place, List<RecordSets> contents, Definition definition) {
    RecordSets read = at(place, contents);
    if (!definition.isEmpty() && !interned.get(place)) {
      interned.set(place);
      contents.set(place, interner.answer(read, building.heap()::answer));
    }
    return contents.get(place);
  }

  private static RecordSets at(int place, List<RecordSets> contents) {
    if (place < 0 || place >= contents.size()) {
      throw new CodecException(
          "a record refers to contents %d of %d".formatted(place, contents.size()));
    }
    return contents.get(place);
  }

  static void requireEnd(int tag) {
    if (tag != 0) {
      throw new CodecException(
          "an owner has field %d where none is known".formatted(WireFormat.getTagFieldNumber(tag)));
    }
  }
}
