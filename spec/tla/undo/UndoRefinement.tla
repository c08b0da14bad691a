--------------------------- MODULE UndoRefinement ---------------------------
(***************************************************************************)
(* Undo refines Holdfast.  Each record set is a name of Holdfast, and each *)
(* value stands for one address.  A plan has what its commit has in the    *)
(* repository.                                                             *)
(*                                                                         *)
(* Undo numbers only its plans.  Here they get numbers with gaps, into     *)
(* which the operators' writes fit.                                        *)
(***************************************************************************)
EXTENDS Undo

VARIABLE front

Sets == Names \X Types

Generation(p) == p * (MaxActs + 1)

R == INSTANCE Refinement WITH
    Names     <- Sets,
    Addresses <- {"put"} \cup {Repo[c][t] : c \in DOMAIN Repo, t \in Types},
    MaxPlan   <- Generation(Max(PlanNumbers) + 1),
    MaxCommit <- Len(Repo)

Shown ==
    LET values == [set \in Sets |-> {Has(set[1])[set[2]]}] IN
    [sealed |-> [g \in {Generation(p) : p \in DOMAIN plans} |->
                    LET plan == plans[g \div Generation(1)] IN
                    R!Plan(plan.commit, [set \in plan.names \X Types |-> {Repo[plan.commit][set[2]]}], FALSE)],
     head   |-> commit,
     wanted |-> values,
     answer |-> values]

WrittenNext ==
    [set \in Sets |->
        LET n == set[1] IN
        IF live'[n].fence = live[n].fence /\ Has(n)' = Has(n) THEN front.written[set]
        ELSE Generation(live'[n].fence) + (IF acts' = acts THEN 0 ELSE Len(acts'))]

(* Undo takes any of its steps.                                            *)
StepOfUndo == Next /\ R!Follow([written |-> WrittenNext] @@ Shown')

RefiningSpec == Init /\ R!Begin(Shown, {}) /\ [][StepOfUndo]_<<vars, front>>

(* Every step must be a step of Holdfast, or change nothing that Holdfast  *)
(* has.  Only an operator may write without a plan.                        *)
RefinesHoldfast == R!IsStart /\ [][R!IsStep(acts' # acts)]_front

(* The store has no fence.  One _bug_ configuration puts this in the place *)
(* of Accepts.                                                             *)
AcceptsAnyPlan(p, n) == p \in DOMAIN plans /\ n \in plans[p].names

(* A later plan writes the values of the first commit.  The other _bug_    *)
(* configuration puts this in the place of Allowed.                        *)
ValuesOfFirstPlan(p, n) == IF p = 1 THEN Stated(1) ELSE Repo[1]
=============================================================================
