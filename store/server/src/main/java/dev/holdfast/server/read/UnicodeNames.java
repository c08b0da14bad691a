package dev.holdfast.server.read;

import com.ibm.icu.text.IDNA;
import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Reads stored A-labels as Unicode, for people who search for a name or look at one.
public final class UnicodeNames {

  private static final String PREFIX = "xn--";
  private static final IDNA UTS46 = IDNA.getUTS46Instance(IDNA.NONTRANSITIONAL_TO_UNICODE);

  /// The scripts that one language writes together: the level "highly restrictive" of UTS 39.
  private static final List<Set<UnicodeScript>> COMBINATIONS =
      List.of(
          EnumSet.of(
              UnicodeScript.LATIN,
              UnicodeScript.HAN,
              UnicodeScript.HIRAGANA,
              UnicodeScript.KATAKANA),
          EnumSet.of(UnicodeScript.LATIN, UnicodeScript.HAN, UnicodeScript.BOPOMOFO),
          EnumSet.of(UnicodeScript.LATIN, UnicodeScript.HAN, UnicodeScript.HANGUL));

  private UnicodeNames() {}

  /// The Unicode form of `name`, if it has one that is safe to show. The form must lead back to the
  /// same name, which excludes control characters. No label may mix scripts, as `pаypal` with a
  /// Cyrillic letter does.
  public static Optional<String> toShow(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    String unicode = decoded(lower);
    return Optional.of(unicode)
        .filter(_ -> !unicode.equals(lower) && ALabelForm.orUnchanged(unicode).equals(lower))
        .filter(_ -> Arrays.stream(unicode.split("\\.")).allMatch(UnicodeNames::hasOneScript));
  }

  /// Whether a name contains `part`, in any case. The A-label of a part of a label is no part of
  /// that label's A-label, so a part that is not ASCII is also sought in the Unicode form.
  public static Predicate<DomainName> containing(String part) {
    String stored = ALabelForm.orUnchanged(part).toLowerCase(Locale.ROOT);
    if (part.chars().allMatch(c -> c < 0x80)) {
      return name -> name.contains(stored);
    }
    String typed = Normalizer.normalize(part.toLowerCase(Locale.ROOT), Normalizer.Form.NFKC);
    return name ->
        name.contains(stored)
            || (name.contains(PREFIX) && decoded(name.toString()).contains(typed));
  }

  private static String decoded(String name) {
    return UTS46.nameToUnicode(name, new StringBuilder(), new IDNA.Info()).toString();
  }

  private static boolean hasOneScript(String label) {
    Set<UnicodeScript> scripts =
        label
            .codePoints()
            .mapToObj(UnicodeScript::of)
            .filter(it -> it != UnicodeScript.COMMON && it != UnicodeScript.INHERITED)
            .collect(Collectors.toSet());
    return scripts.size() <= 1 || COMBINATIONS.stream().anyMatch(it -> it.containsAll(scripts));
  }
}
