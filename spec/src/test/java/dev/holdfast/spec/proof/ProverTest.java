package dev.holdfast.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.spec.CheckException;
import dev.holdfast.spec.Model;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The prover proves a small module, and refutes or refuses each change of it that a careless
/// translation would prove.
class ProverTest {

  private static final String MODULE =
      """
      ---- MODULE Small ----
      EXTENDS Integers, FiniteSets, Sequences, TLC
      CONSTANTS Names, Others, Max, Mode
      VARIABLES count, seen, flag
      vars == <<count, seen, flag>>
      Always(x) == TRUE
      Below(x) == x < Max
      Init == count = 0 /\\ seen = [n \\in Names |-> 0] /\\ flag = FALSE
      Count == Below(count) /\\ count' = count + 1 /\\ UNCHANGED <<seen, flag>>
      See(n) == seen' = [seen EXCEPT ![n] = count] /\\ flag' = TRUE /\\ UNCHANGED count
      Next == Count \\/ \\E n \\in Names : See(n)
      Spec == Init /\\ [][Next]_vars /\\ WF_vars(Count)
      Inductive ==
          /\\ count \\in 0..Max
          /\\ seen \\in [Names -> 0..count]
          /\\ flag \\in BOOLEAN
      (* No name goes back.  This sentence is not printed. *)
      Forward == [][\\A n \\in Names : seen'[n] >= seen[n]]_vars
      Claim == TRUE
      Ends == <>(count = Max)
      ====
      """;

  private static final String CONFIGURATION =
      """
      SPECIFICATION Spec
      CONSTANTS Names = {a, b} Others = {c} Max = 2 Mode = "on"
      PROPERTIES Claim Forward Ends
      """;

  @Test
  void saysWhatItHasProvedAndForWhichConstants() {
    assertThat(text(prove(MODULE, CONFIGURATION)))
        .isEqualTo(
            """
            action  result  what Z3 has found
            Init    proved  There is an initial state, and each one satisfies the invariants.
            Count   proved  It can happen, and keeps all properties in every state that satisfies Inductive.
            See     proved  It can happen, and keeps all properties in every state that satisfies Inductive.

            property   result    what it says
            Inductive  proved
            Claim      proved
            Forward    proved    No name goes back.
            Ends       left out  Only TLC checks liveness, within its bounds.

            The proof is complete for any sets Names and Others, and any natural number Max.
            The proof holds only with Mode = "on".
            """);
  }

  @Test
  void namesTheActionTheLineAndTheNextCommand() {
    Proof proof = edited("![n] = count]", "![n] = 0]");

    assertThat(proof.proves("Claim")).isTrue();
    assertThat(proof.proves("Forward")).isFalse();
    assertThat(text(proof))
        .contains("See     NOT PROVED  It breaks Forward.\n")
        .contains("See breaks Forward (Small.tla, line 18):\n    seen'[n] >= seen[n]\n")
        .contains("    holdfast check Small --html counterexample.html\n")
        .doesNotContain("The proof is complete");
  }

  @Test
  void provesNothingIfAReplacementBreaksTheInvariant() {
    Proof proof = prove(MODULE, CONFIGURATION + "CONSTANT Below <- Always");

    assertThat(gaps(proof)).containsExactly("BROKEN Count Inductive 14");
    assertThat(proof.proves("Forward")).isFalse();
  }

  @Test
  void ignoresTheLimitsOfTlcsSearch() {
    String module =
        MODULE.replace(
            "Claim == TRUE", "Claim == count < 2\nFewSteps(x) == x < 1\nIsSmall == count < 1");

    Proof proof = prove(module, CONFIGURATION + "CONSTANT Below <- FewSteps CONSTRAINT IsSmall");

    assertThat(gaps(proof)).containsExactly("BROKEN Count Claim 19");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      quoteCharacter = '`',
      textBlock =
          """
          count <= 2                                      ==> Count
          Max > 0                                         ==> Init
          Names # {}                                      ==> Init
          \\E n \\in Others : TRUE                        ==> Init
          \\A k, m, n \\in Names : k = m \\/ m = n \\/ k = n ==> Init
          \\E top \\in Nat : \\A x \\in Nat : x <= top    ==> Init
          [x \\in {1} |-> 0] = [x \\in {1, 2} |-> 0]      ==> Init
          2 \\in DOMAIN [(1 :> 0) EXCEPT ![2] = 0]        ==> Init
          ENABLED Count                                   ==> Init
          [][count' = count]_vars                         ==> Count
          [][FALSE]_flag                                  ==> See
          [][LET Same(v) == v' = v IN Same(count)]_vars   ==> Count
          """)
  void refutesAClaimThatFailsInSomeSize(String claim, String action) {
    Proof proof = edited("Claim == TRUE", "Claim == " + claim);

    assertThat(proof.proves("Claim")).isFalse();
    assertThat(gaps(proof)).anyMatch(gap -> gap.startsWith("BROKEN " + action + " Claim"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      quoteCharacter = '`',
      textBlock =
          """
          [x \\in {1} |-> x] = [x \\in {1} |-> 1]
          [(1 :> 0) EXCEPT ![2] = @ + 1] = (1 :> 0)
          \\A x \\in Nat : x \\in DOMAIN (1 :> 2) => (1 :> 2)[x] = 2
          count < Max <=> ENABLED Count
          [][\\A v \\in {count} : v' = count]_vars
          [][FALSE]_Max
          Mode = "on" /\\ Mode # "off"
          """)
  void provesAClaimThatIsTrueInEverySize(String claim) {
    assertThat(gaps(edited("Claim == TRUE", "Claim == " + claim))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      quoteCharacter = '`',
      textBlock =
          """
          Claim == TRUE  ==> Claim == (1 :> 2)[3] \\in Int                        ==> - Claim 19
          Claim == TRUE  ==> Claim == {x \\in {1, 2} : (1 :> TRUE)[x]} \\subseteq Nat ==> - Claim 19
          Claim == TRUE  ==> Claim == [][(1 :> 2)[count'] \\in Int]_flag          ==> Count Claim 19
          Claim == TRUE  ==> Claim == ENABLED (count' = (1 :> 2)[count])          ==> - Claim 19
          flag' = TRUE   ==> flag' = (1 :> TRUE)[count]                           ==> See - 10
          flag = FALSE   ==> flag = (1 :> TRUE)[Max]                              ==> Init - 8
          Names : See(n) ==> (1 :> Names)[count] : See(n)                         ==> - - 11
          """)
  void provesNothingOfAValueOutsideADomain(String text, String replacement, String gap) {
    Proof proof = edited(text, replacement);

    assertThat(gaps(proof)).contains("OUTSIDE_DOMAIN " + gap);
    assertThat(proof.proves("Claim")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      textBlock =
          """
          x < Max          ==> x < 0                        ==> VACUOUS Count - 9
          count + 1        ==> count                        ==> VACUOUS Count - 9
          Init == count    ==> Init == FALSE /\\ count      ==> VACUOUS Init - 8
          Always(x) == TRUE ==> ASSUME Max < 0              ==> VACUOUS Init - 8
          flag \\in BOOLEAN ==> flag \\in BOOLEAN /\\ FALSE ==> BROKEN Init Inductive 16
          """)
  void acceptsNoVacuousProof(String text, String replacement, String gap) {
    Proof proof = edited(text, replacement);

    assertThat(gaps(proof)).contains(gap);
    assertThat(proof.proves("Forward")).isFalse();
  }

  @Test
  void usesAnAssumptionAndNamesIt() {
    assertThat(text(edited("Claim == TRUE", "Claim == Max > 0\nASSUME Max > 1")))
        .endsWith("The proof assumes:\n    Max > 1\n");
  }

  @Test
  void aQuestionOnWhichZ3GivesUpIsNotProved() {
    Proof proof = Prover.prove(model(MODULE, CONFIGURATION), new Solver(1), _ -> {});

    assertThat(proof.gaps()).isNotEmpty().noneMatch(Proof.Gap::isRefuted);
    assertThat(proof.proves("Forward")).isFalse();
    assertThat(text(proof)).contains("See may break Forward, and Z3 gave up");
  }

  @Test
  void aQuestionThatZ3CannotReadIsAnError() {
    assertThatThrownBy(() -> Solver.USUAL.check("(assert false)", "undeclared"))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining("nothing is proved");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      quoteCharacter = '`',
      textBlock =
          """
          (CHOOSE x \\in {1} : TRUE) = 1                        ==> no translation of CHOOSE
          CASE flag -> TRUE [] OTHER -> TRUE                    ==> no translation of CASE
          IsFiniteSet(Names)                                    ==> no translation of IsFiniteSet
          Cardinality(Names) >= 0                               ==> no translation of Cardinality
          Len(<<1>>) = 1                                        ==> no translation of Len
          \\A x : x = x                                         ==> \\A without a set
          LET RECURSIVE F(_) F(x) == F(x) IN F(1)               ==> F is recursive
          LET f[x \\in Nat] == f[x] IN f[1]                     ==> a recursive function
          LET F(G(_)) == G(1) IN F(Always)                      ==> operators as arguments
          LET N == INSTANCE Naturals IN N!Nat = Nat             ==> no translation of N!Nat
          3000000000 > 0                                        ==> numbers beyond 32 bits
          count # "a"                                           ==> 'integer' and 'string'
          Names \\cap Others = {}                               ==> 'member of Names' and 'member of Others'
          <<1>> = [x \\in {1} |-> 1]                            ==> mixes the types
          [a |-> 1].b = 1                                       ==> record with .b
          count                                                 ==> needs the type 'Boolean'
          \\A <<x, y>> \\in {1} \\X {2} : x < y                 ==> binds a tuple
          \\A s \\in SUBSET SUBSET Names : TRUE                 ==> an unknown set that contains
          [s \\in SUBSET Names |-> 1][{}] = 1                   ==> function with keys of the type
          UNION SUBSET Names = Names                            ==> UNION only in the form
          [][[<<count>> EXCEPT ![1] = @'] = <<count>>]_vars     ==> @ under a prime
          WF_vars(Count)                                        ==> no translation of $WF
          """)
  void refusesAnExpressionWithItsPlaceAndTheCause(String claim, String cause) {
    assertThatThrownBy(() -> edited("Claim == TRUE", "Claim == " + claim))
        .isInstanceOf(CheckException.class)
        .hasMessageStartingWith("Small.tla, line 19, column ")
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      quoteCharacter = '`',
      textBlock =
          """
          flag' = TRUE      ==> TRUE                         ==> line 10 ==> the variable flag no value
          flag' = TRUE      ==> flag' # FALSE                ==> line 10 ==> flag has no value yet
          flag' = TRUE      ==> (flag' = TRUE \\/ TRUE)      ==> line 10 ==> the variable flag no value
          flag' = TRUE      ==> flag' = 1                    ==> line 10 ==> 'Boolean' and 'integer'
          flag = FALSE      ==> TRUE                         ==> line 8  ==> the variable flag no value
          <<count, seen, flag>> ==> <<count, seen>>          ==> line 5  ==> lacks the variable flag
          flag \\in BOOLEAN ==> TRUE                         ==> line 14 ==> gives flag a type
          [][Next]_vars     ==> TRUE                         ==> line 12 ==> Init /\\ [][Next]_vars
          Inductive ==      ==> Other ==                     ==> Small   ==> with the name Inductive
          count + 1         ==> cuont + 1                    ==> line 9  ==> cuont
          count + 1         ==> count + )                    ==> line 9  ==> does not parse
          Sequences         ==> Missing                      ==> Missing ==> does not parse
          """)
  void refusesAModuleThatTheInductionWouldNotCover(
      String text, String replacement, String place, String cause) {
    assertThatThrownBy(() -> edited(text, replacement))
        .isInstanceOf(CheckException.class)
        .hasMessageContainingAll(place, cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "==>",
      quoteCharacter = '`',
      textBlock =
          """
          Mode = on                                 ==> refuses 'Mode = on'
          Mode = {1, "a"}                           ==> mixes the types
          ``                                        ==> the constant Mode no value
          Mode = 1 Mood = 1                         ==> the module has no Mood
          Mode = 1 Claim = TRUE                     ==> only by a definition
          Mode = 1 Below <- Claim                   ==> with the same parameters
          Mode = 1 Below <- Always Always <- Below  ==> is replaced too
          Mode = 1 Count <- Next                    ==> Next is recursive
          Mode = 1 Below <- [Small] Always          ==> refuses 'Below <- [Small] Always'
          """)
  void refusesASettingThatItDoesNotKnow(String settings, String cause) {
    assertThatThrownBy(() -> prove(MODULE, CONFIGURATION.replace("Mode = \"on\"", settings)))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void refusesAnInstanceAndAnOwnCopyOfAStandardModule() {
    String inner = "---- MODULE Inner ----\nVARIABLE x\nIsTrue == x\n====\n";
    String outer =
        MODULE.replace("Claim == TRUE", "I == INSTANCE Inner WITH x <- flag\nClaim == I!IsTrue");
    Model instance = new Model("Small", CONFIGURATION, Map.of("Small", outer, "Inner", inner));
    Model shadow =
        new Model(
            "Small", CONFIGURATION, Map.of("Small", MODULE, "TLC", "---- MODULE TLC ----\n===="));

    assertThatThrownBy(() -> Prover.prove(instance, _ -> {})).hasMessageContaining("INSTANCE");
    assertThatThrownBy(() -> Prover.prove(shadow, _ -> {}))
        .hasMessageContaining("TLC.tla has the name of a standard module");
  }

  private static Proof edited(String text, String replacement) {
    assertThat(MODULE).containsOnlyOnce(text);
    return prove(MODULE.replace(text, replacement), CONFIGURATION);
  }

  private static Proof prove(String module, String configuration) {
    return Prover.prove(model(module, configuration), _ -> {});
  }

  private static Model model(String module, String configuration) {
    return new Model("Small", configuration, Map.of("Small", module));
  }

  private static String text(Proof proof) {
    return ProofText.of(proof, "holdfast check Small");
  }

  /// The kind, the action, the property and the line of each gap.
  private static List<String> gaps(Proof proof) {
    return proof.gaps().stream()
        .map(gap ->
            "%s %s %s %s"
                .formatted(
                    gap.kind(),
                    gap.action().orElse("-"),
                    gap.property().orElse("-"),
                    gap.excerpt().line()))
        .toList();
  }
}
