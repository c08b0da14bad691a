package dev.holdfast.spec.proof;

import dev.holdfast.spec.Model;
import dev.holdfast.spec.ParsedModel;
import dev.holdfast.spec.proof.Proof.Gap;
import dev.holdfast.spec.proof.Proof.Kind;
import dev.holdfast.spec.proof.Solver.Answer;
import dev.holdfast.spec.proof.Theorem.Property;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tla2sany.semantic.OpDeclNode;

/// Proves the safety properties of a model by induction over its steps.
///
/// The module defines the induction invariant `Inductive`. For unknown constants and an unknown
/// state, Z3 has to show:
///
/// 1. Every initial state satisfies `Inductive` and the other invariants.
/// 2. Each action leads from a state that satisfies `Inductive` to one that does so too.
/// 3. From such a state, each action keeps each other invariant, and satisfies each action
///    property.
/// 4. No function is applied outside its domain on the way. [Translator] says why.
/// 5. There is an initial state, and each action can change a state that satisfies `Inductive`.
///    Without this step, a false assumption or a guard that is never true would prove anything.
///
/// The unknown state has the types that the first conjuncts of `Inductive` give the variables. That
/// loses no reachable state, because [Actions] checks that the initial predicate and each action
/// give each variable a value of its type.
public final class Prover {

  private final ParsedModel model;
  private final Solver solver;
  private final Listener listener;
  private final Values values = new Values(new Symbols());
  private final Constants constants;
  private final Theorem theorem;
  private final Translator translator;
  private final Actions actions;
  private final Map<String, Type> types = new LinkedHashMap<>();
  private final Map<String, Value> state = new TreeMap<>();
  private final Set<Gap> gaps = new LinkedHashSet<>();

  /// Follows a proof while it runs.
  public interface Listener {
    void started(String action);

    default void found(Gap gap) {}

    /// Gets each claim of steps 1 to 4, whether Z3 has proved it or not.
    default void checked(Obligation obligation) {}
  }

  /// The action and the property that a step of the proof is about.
  private record Subject(Optional<String> action, Optional<String> property) {}

  private Prover(ParsedModel model, Solver solver, Listener listener) {
    this.listener = listener;
    this.model = model;
    this.solver = solver;
    constants = new Constants(model, values);
    theorem = Theorem.of(model, constants.definitions());
    translator = new Translator(values, constants.byName());
    actions = new Actions(translator, values);
  }

  /// @throws dev.holdfast.spec.CheckException if the model has no translation, or Z3 cannot run
  public static Proof prove(Model model, Listener listener) {
    Z3Library.load();
    return prove(model, Solver.USUAL, listener);
  }

  static Proof prove(Model model, Solver solver, Listener listener) {
    return new Prover(ParsedModel.of(model), solver, listener).prove();
  }

  private Proof prove() {
    String assumed = constants.facts();
    for (Expression assumption : theorem.assumptions()) {
      assumed = Smt.and(assumed, defined(assumption, assumed, Optional.empty()));
    }
    declareState();
    theorem.subscript().ifPresent(this::checkStuttering);
    Property invariant = theorem.invariant();
    String inductive =
        Smt.and(assumed, defined(invariant.body(), assumed, Optional.of(invariant.name())));
    for (Property property : theorem.properties().subList(1, theorem.properties().size())) {
      if (property.subscript().isEmpty()) {
        String _ = defined(property.body(), inductive, Optional.of(property.name()));
      }
    }

    Set<String> names = new LinkedHashSet<>(List.of(Proof.INIT));
    listener.started(Proof.INIT);
    proveInit(assumed);
    List<Claim> conditions = new ArrayList<>();
    for (Actions.Action action :
        actions.split(theorem.next(), Context.in(state, conditions::add))) {
      names.add(action.name());
      listener.started(action.name());
      proveAction(action, inductive);
    }
    show(
        Kind.OUTSIDE_DOMAIN,
        new Subject(Optional.empty(), Optional.empty()),
        inductive,
        conditions);
    return new Proof(
        constants.extent(theorem.assumptions().stream().map(this::excerpt).toList()),
        List.copyOf(names),
        theorem.properties().stream()
            .map(it -> new Proof.Property(it.name(), model.comment(it.name())))
            .toList(),
        theorem.liveness(),
        List.copyOf(gaps));
  }

  /// Gives each variable the type of its first conjunct `x \in S` or `x \subseteq S`.
  private void declareState() {
    Context context = Context.in(state, _ -> {});
    for (Expression conjunct : theorem.invariant().body().conjuncts()) {
      boolean isMember = conjunct.operator().equals("\\in");
      if (isMember || conjunct.operator().equals("\\subseteq")) {
        Optional<String> variable = conjunct.argument(0).unfolded().variable();
        if (variable.isPresent() && !types.containsKey(variable.get())) {
          Value.SetValue set = translator.set(conjunct.argument(1), context);
          Type type = isMember ? set.element() : set.type();
          state.put(variable.get(), conjunct.placing(() -> values.symbols().declared(type)));
          types.put(variable.get(), type);
        }
      }
    }
    for (OpDeclNode variable : model.root().getVariableDecls()) {
      if (!types.containsKey(Expression.name(variable))) {
        throw theorem
            .invariant()
            .body()
            .refusal(
                "it has no conjunct '%1$s \\in ...' that gives %1$s a type"
                    .formatted(variable.getName()));
      }
    }
  }

  /// `[][Next]_vars` also allows every step that leaves `vars` unchanged. Such a step needs no
  /// proof only if `vars` has all variables.
  private void checkStuttering(Expression subscript) {
    Context stuttering = actions.unchanged(subscript, Context.in(state, _ -> {}));
    for (String variable : types.keySet()) {
      if (!stuttering.next().containsKey(variable)) {
        throw subscript.unfolded().refusal("it lacks the variable " + variable);
      }
    }
  }

  /// Translates a predicate on the unknown state, and proves its conditions.
  private String defined(Expression predicate, String known, Optional<String> property) {
    List<Claim> conditions = new ArrayList<>();
    String formula = translator.formula(predicate, Context.in(state, conditions::add));
    show(Kind.OUTSIDE_DOMAIN, new Subject(Optional.empty(), property), known, conditions);
    return formula;
  }

  private void proveInit(String assumed) {
    List<Claim> conditions = new ArrayList<>();
    List<Context> branches =
        completed(theorem.init(), Context.in(Map.of(), conditions::add).primed());
    Subject init = new Subject(Optional.of(Proof.INIT), Optional.empty());
    show(Kind.OUTSIDE_DOMAIN, init, assumed, conditions);
    showPossible(
        init,
        theorem.init().getFirst(),
        assumed,
        branches.stream().map(branch -> branch.path().sometimes(Smt.TRUE)).toList());
    for (Property property : theorem.properties()) {
      if (property.subscript().isEmpty()) {
        Subject subject = new Subject(init.action(), Optional.of(property.name()));
        show(Kind.BROKEN, subject, assumed, linesAfter(branches, property));
      }
    }
  }

  private void proveAction(Actions.Action action, String inductive) {
    List<Claim> conditions = new ArrayList<>();
    List<Context> branches =
        completed(List.of(action.body()), action.context().reportingTo(conditions::add));
    Subject step = new Subject(Optional.of(action.name()), Optional.empty());
    show(Kind.OUTSIDE_DOMAIN, step, inductive, conditions);
    showPossible(
        step,
        action.body(),
        inductive,
        branches.stream().map(branch -> branch.path().sometimes(changes(action, branch))).toList());
    for (Property property : theorem.properties()) {
      Subject subject = new Subject(step.action(), Optional.of(property.name()));
      if (property.subscript().isPresent()) {
        proveSteps(subject, property, branches, inductive);
      } else {
        String before = translator.formula(property.body(), Context.in(state, _ -> {}));
        show(Kind.BROKEN, subject, Smt.and(inductive, before), linesAfter(branches, property));
      }
    }
  }

  /// `[A]_v` demands `A` of the steps that change `v`.
  private void proveSteps(
      Subject subject, Property property, List<Context> branches, String inductive) {
    List<Claim> conditions = new ArrayList<>();
    List<Claim> lines = new ArrayList<>();
    for (Context branch : branches) {
      Context step = branch.reportingTo(conditions::add);
      String unchanged = translator.unchanged(property.subscript().orElseThrow(), step);
      String _ = translator.formula(property.body(), step);
      lines.addAll(lines(property.body(), step.silent().given(Smt.not(unchanged))));
    }
    show(Kind.OUTSIDE_DOMAIN, subject, inductive, conditions);
    show(Kind.BROKEN, subject, inductive, lines);
  }

  private List<Context> completed(List<Expression> conjuncts, Context context) {
    return actions.branches(conjuncts, context).stream()
        .map(branch -> Actions.completed(conjuncts.getFirst(), branch, types))
        .toList();
  }

  private String changes(Actions.Action action, Context branch) {
    Value before = new Value.RecordValue(state);
    Value after = new Value.RecordValue(new TreeMap<>(branch.next()));
    return action.body().placing(() -> Smt.not(values.equal(before, after)));
  }

  /// The lines of an invariant in the next states. Its conditions were proved for all states.
  private List<Claim> linesAfter(List<Context> branches, Property invariant) {
    return branches.stream()
        .map(it -> new Context(it.next(), Map.of(), false, it.path(), _ -> {}))
        .flatMap(after -> lines(invariant.body(), after).stream())
        .toList();
  }

  /// Splits a formula into claims that together mean the same, so that a failure can name a line.
  private List<Claim> lines(Expression formula, Context context) {
    Expression e = formula.unfolded();
    if (e.isConjunction()) {
      return e.arguments().stream().flatMap(part -> lines(part, context).stream()).toList();
    }
    if (e.operator().equals("=>") && e.argument(1).unfolded().isConjunction()) {
      return lines(e.argument(1), context.given(translator.formula(e.argument(0), context)));
    }
    if (e.operator().equals("$BoundedForall")) {
      Translator.Range range = translator.range(e, context);
      return e.placing(() -> values.anyMember(range.set())).stream()
          .flatMap(x -> lines(range.body().apply(x.value()), context.given(x.premise())).stream())
          .toList();
    }
    return List.of(new Claim(e, context.path().always(translator.formula(e, context))));
  }

  /// Proves all claims at once, or else looks for those that fail.
  private void show(Kind kind, Subject subject, String known, List<Claim> claims) {
    String all = Smt.and(claims.stream().map(Claim::formula).toList());
    if (claims.size() > 1 && check(known, Smt.not(all)) == Answer.UNSATISFIABLE) {
      report(kind, subject, known, all, Answer.UNSATISFIABLE);
      return;
    }
    for (Claim claim : claims) {
      Answer answer = check(known, Smt.not(claim.formula()));
      report(kind, subject, known, claim.formula(), answer);
      if (answer != Answer.UNSATISFIABLE) {
        addGap(kind, subject, claim.source(), answer == Answer.SATISFIABLE);
      }
    }
  }

  private void report(Kind kind, Subject subject, String known, String claim, Answer answer) {
    String question = Smt.question(values.symbols().declarations(), Smt.and(known, Smt.not(claim)));
    listener.checked(new Obligation(kind, subject.action(), subject.property(), question, answer));
  }

  /// One example is enough, and Z3 finds one soonest in the sizes of the configuration.
  private void showPossible(Subject subject, Expression source, String known, List<String> ways) {
    if (check(known, Smt.and(constants.example(), Smt.or(ways))) == Answer.SATISFIABLE) {
      return;
    }
    Answer answer = check(known, Smt.or(ways));
    if (answer != Answer.SATISFIABLE) {
      addGap(Kind.VACUOUS, subject, source, answer == Answer.UNSATISFIABLE);
    }
  }

  private Answer check(String known, String formula) {
    return solver.check(values.symbols().declarations(), Smt.and(known, formula));
  }

  private void addGap(Kind kind, Subject subject, Expression source, boolean isRefuted) {
    Gap gap = new Gap(kind, subject.action(), subject.property(), excerpt(source), isRefuted);
    gaps.add(gap);
    listener.found(gap);
  }

  private Excerpt excerpt(Expression e) {
    return Excerpt.of(e.node().getLocation(), model.sources());
  }
}
