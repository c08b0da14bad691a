package dev.holdfast.replica.codec;

import dev.holdfast.access.KeyLimit;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.access.TsigSecret;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.guard.TtlRange;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.ZoneSettings;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;

/// Random values of the protocol's types, made from their record components and permitted
/// subclasses, so that new commands and outcomes are included.
final class Samples {

  private final Random random;

  Samples(long seed) {
    random = new Random(seed);
  }

  /// Every record a sealed type permits, found through nested sealed types too.
  static List<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses())
            .flatMap(permitted -> leaves(permitted).stream())
            .toList()
        : List.of(type);
  }

  Object of(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type element = generic.getActualTypeArguments()[0];
      if (generic.getRawType() == List.class) {
        return list(element);
      }
      if (generic.getRawType() == Optional.class) {
        return random.nextBoolean() ? Optional.of(of(element)) : Optional.empty();
      }
      throw new IllegalArgumentException("no samples of " + type);
    }
    return of((Class<?>) type);
  }

  private List<Object> list(Type element) {
    List<Object> list = new ArrayList<>();
    for (int size = 1 + random.nextInt(3); list.size() < size; ) {
      list.add(of(element));
    }
    return List.copyOf(list);
  }

  private Object of(Class<?> type) {
    if (type == long.class || type == Long.class) {
      return random.nextLong(1, 1L << random.nextInt(1, 63));
    }
    if (type == int.class || type == Integer.class) {
      return random.nextInt(1, 1 << random.nextInt(1, 31));
    }
    if (type == OptionalInt.class) {
      return percent();
    }
    if (type == boolean.class) {
      return random.nextBoolean();
    }
    if (type == String.class) {
      return "text-" + Integer.toString(random.nextInt(1 << 20), 36) + " ü€😀";
    }
    if (type == Instant.class) {
      return Instant.ofEpochSecond(
          random.nextLong(-1L << 33, 1L << 33), random.nextInt(1_000_000_000));
    }
    if (type == Duration.class) {
      return Duration.ofSeconds(random.nextLong(1, 86_400), random.nextInt(1_000_000_000));
    }
    if (type == Digest.class) {
      return Digest.of(octets(Digest.OCTETS));
    }
    if (type == Rdata.class) {
      return Rdata.of(octets(36));
    }
    if (type == TsigSecret.class) {
      return TsigSecret.of(octets(64));
    }
    if (type == KeyLimit.class) {
      return new KeyLimit(List.of(RecordType.TXT), "label-" + random.nextInt(100));
    }
    if (type == Dnskey.class) {
      return Dnskey.of(Dnskey.KSK, 15, octets(32));
    }
    if (type == SigningPolicy.class) {
      Duration[] days = random.ints(4, 1, 30).mapToObj(Duration::ofDays).toArray(Duration[]::new);
      return new SigningPolicy(
          days[0],
          days[1],
          days[2].plus(days[0]),
          days[3].plus(days[0]),
          random.nextBoolean(),
          List.of("192.0.2.1:53"));
    }
    if (type == Retirement.Terms.class) {
      return new Retirement.Terms(
          Duration.ofSeconds(random.nextInt(1, 100_000)),
          random.nextInt(1, 1_000),
          Duration.ofHours(random.nextInt(1, 100)));
    }
    if (type == RollOutPolicy.class) {
      List<Gate> gates =
          List.of(
              Gate.APPROVAL,
              new Gate(
                  Gate.Kind.PROMETHEUS,
                  "http://127.0.0.1",
                  "up",
                  Optional.of("0.5"),
                  Optional.of("2.0")),
              Gate.http("http://127.0.0.1/healthy"),
              new Gate(Gate.Kind.PROMETHEUS, "http://127.0.0.1", (String) of(String.class)));
      return new RollOutPolicy(
          List.of(random.nextInt(1, 100), 100),
          (Duration) of(Duration.class),
          gates.get(random.nextInt(gates.size())));
    }
    if (type == Checkout.class) {
      return checkout();
    }
    if (type == Commit.class) {
      return commit();
    }
    if (type == FilesSample.class) {
      return new FilesSample(
          (String) of(String.class), (String) of(String.class), List.of(name()), 1 + weight());
    }
    if (type == DomainName.class) {
      return name();
    }
    if (type == RecordSets.class) {
      return RecordSets.of(addresses(), text());
    }
    if (type == RecordSet.class) {
      return random.nextBoolean() ? addresses() : text();
    }
    if (type == RecordType.class) {
      return new RecordType(random.nextInt(1, 0x10000));
    }
    if (type == Serial.class) {
      return new Serial(random.nextInt() | 1);
    }
    if (type == Pools.Pool.class) {
      return new Pools.Pool(RecordType.A, random.nextInt(3_600), addresses().rdata(), 0);
    }
    if (type == Definition.class) {
      return definition();
    }
    if (type == ProbeOptions.class) {
      Rdata address = addresses().rdata().getFirst();
      return new ProbeOptions(
          List.of(new ProbeOptions.StatusRange(200, random.nextInt(200, 600))),
          (String) of(String.class),
          List.of(new ProbeOptions.Header("X-Token", "HEALTHCHECK_TOKEN", random.nextBoolean())),
          Optional.of((Duration) of(Duration.class)),
          random.nextBoolean(),
          List.of(new ProbeOptions.CheckAddress(address, Rdata.of(octets(16)))));
    }
    if (type == Backend.class) {
      return new Backend(
          (String) of(String.class),
          (String) of(String.class),
          weight(),
          List.of((String) of(String.class)),
          maybe(addresses().rdata()));
    }
    if (type == Network.class) {
      return Network.of("192.0.%d.0/24".formatted(random.nextInt(256)));
    }
    if (type == GuardSettings.class) {
      return guards();
    }
    if (type == Command.SetGuards.class) {
      return random.nextBoolean()
          ? new Command.SetGuards(name(), Optional.empty(), guards())
          : new Command.SetGuards(name(), Optional.of(name()), GuardSettings.NONE);
    }
    if (type == Command.GrantOverride.class) {
      return grantOverride();
    }
    if (type == Command.SetHistoryLimit.class) {
      return new Command.SetHistoryLimit(name(), random.nextInt(ZoneSettings.MAX_HISTORY + 1));
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
    }
    if (type.isSealed()) {
      List<Class<?>> leaves = leaves(type);
      return of(leaves.get(random.nextInt(leaves.size())));
    }
    if (type.isRecord()) {
      return record(type);
    }
    throw new IllegalArgumentException("no samples of " + type);
  }

  private Object record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values = Arrays.stream(components).map(this::component).toArray();
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(type + " of " + Arrays.toString(values), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " has no public canonical constructor", e);
    }
  }

  private Object component(RecordComponent component) {
    return switch (component.getName()) {
      case "target" -> "bind-" + random.nextInt(100);
      case "source" ->
          component.getType() == String.class
              ? "team-" + random.nextInt(100)
              : of(component.getGenericType());
      case "ancestors" -> List.of(HexFormat.of().formatHex(octets(Commit.KEY_DIGITS / 2)));
      case "comparedWith" -> commit().key();
      case "branch" ->
          component.getType() == String.class
              ? "release/" + random.nextInt(100)
              : of(component.getGenericType());
      case "tsig" -> Optional.of(of(TsigAlgorithm.class));
      case "token" -> "ci-" + random.nextInt(100);
      case "weight" -> random.nextInt(Limits.WEIGHT + 1);
      default -> of(component.getGenericType());
    };
  }

  /// An override for one plan is for enactors, and has one use.
  private Command.GrantOverride grantOverride() {
    boolean isForPlan = random.nextBoolean();
    return new Command.GrantOverride(
        List.of((String) of(String.class), (String) of(String.class)),
        List.of(name(), name()),
        (Duration) of(Duration.class),
        isForPlan ? 1 : (int) of(int.class),
        isForPlan || random.nextBoolean(),
        isForPlan ? (long) of(long.class) : 0);
  }

  private Checkout checkout() {
    return random.nextBoolean()
        ? Checkout.of(commit()).on(random.nextBoolean() ? "main" : "")
        : Checkout.of(random.nextInt(3));
  }

  private Commit commit() {
    return new Commit(
        HexFormat.of().formatHex(octets(20)),
        (Instant) of(Instant.class),
        (String) of(String.class),
        (String) of(String.class));
  }

  private Definition definition() {
    List<Pool> pools =
        List.of(
            new Pool(
                (String) of(String.class),
                addresses().rdata().stream()
                    .map(it ->
                        new Pool.Member(
                            it, 1 + random.nextInt(100), (Pool.Status) of(Pool.Status.class)))
                    .toList()));
    Clients clients =
        new Clients(List.of((Network) of(Network.class)), List.of(new GeoLocation("EU")));
    PooledSet pooled =
        new PooledSet(
            addresses(),
            pools,
            new FailurePolicy(
                random.nextInt(101), (FailurePolicy.Action) of(FailurePolicy.Action.class)),
            List.of(new PooledSet.Rule(clients, pools)),
            (HealthCheck.Options) of(HealthCheck.Options.class));
    return new Definition(
        List.of(pooled), List.of(new Alias(RecordType.AAAA, random.nextInt(3_600), name())));
  }

  private GuardSettings guards() {
    return new GuardSettings(
        percent(),
        percent(),
        maybe(new VelocityLimit(random.nextInt(101), Duration.ofSeconds(1 + random.nextInt(99)))),
        percent(),
        maybe(new TtlRange(random.nextInt(60), 60 + random.nextInt(60))),
        maybe(random.nextBoolean()),
        maybe(List.of(Network.of("192.0.2.0/24"), Network.of("2001:db8::/32"))));
  }

  private OptionalInt percent() {
    return random.nextBoolean() ? OptionalInt.of(random.nextInt(101)) : OptionalInt.empty();
  }

  private <T> Optional<T> maybe(T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }

  DomainName name() {
    return DomainName.of("n%d.z%d.example.".formatted(random.nextInt(1000), random.nextInt(10)));
  }

  private RecordSet addresses() {
    return new RecordSet(
        RecordType.A,
        random.nextInt(100_000),
        List.of(Rdata.of(octets(4)), Rdata.of(new byte[4])),
        random.nextBoolean() ? List.of() : List.of(weight(), weight()));
  }

  private int weight() {
    return random.nextInt(RecordSet.MAX_WEIGHT + 1);
  }

  private RecordSet text() {
    return RecordSet.of(RecordType.TXT, random.nextInt(100_000), Rdata.of(octets(20)));
  }

  private byte[] octets(int length) {
    byte[] octets = new byte[length];
    random.nextBytes(octets);
    octets[0] |= 1;
    return octets;
  }
}
