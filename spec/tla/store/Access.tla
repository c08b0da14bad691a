-------------------------------- MODULE Access --------------------------------
(***************************************************************************)
(* Access control.                                                         *)
(*                                                                         *)
(* Principals have roles, and each role has a scope.  The store checks the *)
(* roles in the same step in which it carries a command out, so a request  *)
(* that was on its way cannot use a role that has been revoked.  While     *)
(* access control is enabled, at least one principal is an admin of the    *)
(* whole store.                                                            *)
(*                                                                         *)
(* The model has two names, one of which lies in the part of the store to  *)
(* which a role can be limited.  A write stands for every command that     *)
(* changes names.                                                          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC, Rules

CONSTANTS
    Principals,
    Programs,     \* the principals that can get the roles backup and writer
    Tokens        \* ids of bearer tokens

VARIABLES
    enabled,      \* whether roles count; before that everybody may do everything
    grants,       \* <<principal, role, scope>>
    tokens,       \* the tokens that are known
    late,         \* <<principal, name>>: the write that is on its way, if any
    kept          \* [permitted, enabler]: whether the last step kept what is promised

vars == <<enabled, grants, tokens, late, kept>>

Whole   == "store"
Part    == "part"
Inside  == "inside"
Outside == "outside"
Scopes  == {Whole, Part}
Names   == {Inside, Outside}

\* The operator stands for all roles of people that may do less than an admin.
Admin    == "admin"
Operator == "operator"
Roles    == {Admin, Operator}

\* The role that only writes records is granted over the part.
Writer == "writer"

\* The role that only saves backups is granted over the whole store.
Saver  == "backup"

Includes(role, other) == role = other \/ role = Admin \/ (role = Operator /\ other = Writer)

(* Whether a scope includes an area, which is a name or another scope.     *)
Covers(scope, area) == scope = Whole \/ scope = area \/ (scope = Part /\ area = Inside)

(* The promise: a principal has a right exactly if this is true.           *)
Rightful(p, role, area) ==
    enabled => \E g \in grants : g[1] = p /\ Includes(g[2], role) /\ Covers(g[3], area)

IsAdmin(p, given) == <<p, Admin, Whole>> \in given
HasAdmin(given)   == \E p \in Principals : IsAdmin(p, given)

(* The check that the state machine makes.                                 *)
May(p, role, area) ==
    \/ ~enabled
    \/ ~DenyByDefault /\ \A g \in grants : g[1] # p
    \/ \E g \in grants :
        /\ g[1] = p
        /\ Includes(g[2], role)
        /\ ScopeHeeded => Covers(g[3], area)

(* Principal p takes a step that needs this role in this area.             *)
Takes(p, role, area) ==
    /\ May(p, role, area)
    /\ kept' = [permitted |-> Rightful(p, role, area), enabler |-> TRUE]

-----------------------------------------------------------------------------
(* The commands, in the order of the Java state machine.                   *)

(* A principal enables access control.                                     *)
EnableAccess(p) ==
    /\ ~enabled
    /\ EnablerIsAdmin => IsAdmin(p, grants)
    /\ enabled' = TRUE
    /\ kept' = [permitted |-> TRUE, enabler |-> IsAdmin(p, grants)]
    /\ UNCHANGED <<grants, tokens, late>>

(* An admin disables access control.                                       *)
DisableAccess(p) ==
    /\ enabled
    /\ Takes(p, Admin, Whole)
    /\ enabled' = FALSE
    /\ UNCHANGED <<grants, tokens, late>>

(* A principal grants a role.  The admin of a part may grant roles for     *)
(* that part.                                                              *)
GrantRole(p, q, role, scope) ==
    /\ <<q, role, scope>> \notin grants
    /\ Takes(p, Admin, scope)
    /\ grants' = grants \cup {<<q, role, scope>>}
    /\ UNCHANGED <<enabled, tokens, late>>

(* A principal revokes a role.                                             *)
RevokeRole(p, q, role, scope) ==
    /\ <<q, role, scope>> \in grants
    /\ Takes(p, Admin, scope)
    /\ grants' = grants \ {<<q, role, scope>>}
    /\ (enabled /\ LastAdminStays) => HasAdmin(grants')
    /\ UNCHANGED <<enabled, tokens, late>>

(* A principal adds a token.  A token can stand for any principal, so this *)
(* needs an admin of the whole store.                                      *)
AddToken(p, t) ==
    /\ t \notin tokens
    /\ Takes(p, Admin, Whole)
    /\ tokens' = tokens \cup {t}
    /\ UNCHANGED <<enabled, grants, late>>

(* A principal revokes a token.                                            *)
RevokeToken(p, t) ==
    /\ t \in tokens
    /\ Takes(p, Admin, Whole)
    /\ tokens' = tokens \ {t}
    /\ UNCHANGED <<enabled, grants, late>>

(* An admin's change of the members is noted in the audit log.             *)
NoteMembers(p) ==
    /\ Takes(p, Admin, Whole)
    /\ UNCHANGED <<enabled, grants, tokens, late>>

(* A principal reports that it has saved a backup.                         *)
ReportBackup(p) ==
    /\ Takes(p, Saver, Whole)
    /\ UNCHANGED <<enabled, grants, tokens, late>>

(* A principal writes a name.  Only `kept` changes here, because Store.tla *)
(* specifies the effect of a write.  The write may bring the overrides     *)
(* without an end, which only let leases end.                              *)
Write(p, name) ==
    /\ Takes(p, Writer, name)
    /\ UNCHANGED <<enabled, grants, tokens, late>>

(* A principal writes a name, and brings an override that has an end.      *)
(* Such an override lifts a guard, which only an operator may do.          *)
WriteWithOverride(p, name) ==
    /\ May(p, IF OverrideNeedsOperator THEN Operator ELSE Writer, name)
    /\ kept' = [permitted |-> Rightful(p, Operator, name), enabler |-> TRUE]
    /\ UNCHANGED <<enabled, grants, tokens, late>>

-----------------------------------------------------------------------------
(* The rules by which the state machine refuses each command.              *)

NotPermitted == {"not-permitted"}

WhyNotEnableAccess(p) ==
    IF ~May(p, Admin, Whole) THEN NotPermitted
    ELSE IF ~IsAdmin(p, grants) THEN {"enabler-not-admin"} ELSE {}

WhyNotDisableAccess(p) == IF ~May(p, Admin, Whole) THEN NotPermitted ELSE {}

WhyNotGrantRole(p, q, role, scope) == IF ~May(p, Admin, scope) THEN NotPermitted ELSE {}

WhyNotRevokeRole(p, q, role, scope) ==
    IF ~May(p, Admin, scope) THEN NotPermitted
    ELSE IF <<q, role, scope>> \notin grants THEN {"role-not-granted"}
    ELSE IF enabled /\ ~HasAdmin(grants \ {<<q, role, scope>>}) THEN {"last-admin"} ELSE {}

WhyNotAddToken(p, t) ==
    IF ~May(p, Admin, Whole) THEN NotPermitted
    ELSE IF t \in tokens THEN {"token-exists"} ELSE {}

WhyNotRevokeToken(p, t) ==
    IF ~May(p, Admin, Whole) THEN NotPermitted
    ELSE IF t \notin tokens THEN {"no-such-token"} ELSE {}

WhyNotNoteMembers(p) == IF ~May(p, Admin, Whole) THEN NotPermitted ELSE {}

WhyNotReportBackup(p) == IF ~May(p, Saver, Whole) THEN NotPermitted ELSE {}

WhyNotWrite(p, name) == IF ~May(p, Writer, name) THEN NotPermitted ELSE {}

WhyNotWriteWithOverride(p, name) == IF ~May(p, Operator, name) THEN NotPermitted ELSE {}

-----------------------------------------------------------------------------
(* A principal sends a write, which stays on its way while roles change.   *)
Send(p, name) ==
    /\ late = {}
    /\ PermittedInWrite \/ May(p, Writer, name)
    /\ late' = {<<p, name>>}
    /\ UNCHANGED <<enabled, grants, tokens, kept>>

(* The write arrives and is carried out.                                   *)
Arrive(p, name) ==
    /\ <<p, name>> \in late
    /\ PermittedInWrite => May(p, Writer, name)
    /\ kept' = [permitted |-> Rightful(p, Writer, name), enabler |-> TRUE]
    /\ late' = {}
    /\ UNCHANGED <<enabled, grants, tokens>>

(* The write arrives and is refused.                                       *)
Refused(p, name) ==
    /\ <<p, name>> \in late
    /\ PermittedInWrite /\ ~May(p, Writer, name)
    /\ late' = {}
    /\ UNCHANGED <<enabled, grants, tokens, kept>>

Init ==
    /\ enabled = FALSE
    /\ grants = {}
    /\ tokens = {}
    /\ late = {}
    /\ kept = [permitted |-> TRUE, enabler |-> TRUE]

Commands ==
    \/ \E p \in Principals : EnableAccess(p)
    \/ \E p \in Principals : DisableAccess(p)
    \/ \E p \in Principals, q \in Principals, role \in Roles, scope \in Scopes :
        GrantRole(p, q, role, scope)
    \/ \E p \in Principals, q \in Principals, role \in Roles, scope \in Scopes :
        RevokeRole(p, q, role, scope)
    \/ \E p \in Principals, t \in Tokens : AddToken(p, t)
    \/ \E p \in Principals, t \in Tokens : RevokeToken(p, t)
    \/ \E p \in Principals : NoteMembers(p)
    \/ \E p \in Principals : ReportBackup(p)
    \/ \E p \in Principals, q \in Programs, role \in {Saver}, scope \in {Whole} :
        GrantRole(p, q, role, scope)
    \/ \E p \in Principals, q \in Programs, role \in {Saver}, scope \in {Whole} :
        RevokeRole(p, q, role, scope)
    \/ \E p \in Principals, q \in Programs, role \in {Writer}, scope \in {Part} :
        GrantRole(p, q, role, scope)
    \/ \E p \in Principals, q \in Programs, role \in {Writer}, scope \in {Part} :
        RevokeRole(p, q, role, scope)

Travel ==
    \/ \E p \in Principals, name \in Names : Send(p, name)
    \/ \E p \in Principals, name \in Names : Arrive(p, name)
    \/ \E p \in Principals, name \in Names : Refused(p, name)

Spec == Init /\ [][Commands \/ Travel]_vars

(* The comparison with the state machine uses writes that arrive at once.  *)
AtOnce ==
    \/ \E p \in Principals, name \in Names : Write(p, name)
    \/ \E p \in Principals, name \in Names : WriteWithOverride(p, name)

CommandsSpec == Init /\ [][Commands \/ AtOnce]_vars

Compared == [enabled |-> enabled, grants |-> grants, tokens |-> tokens]

-----------------------------------------------------------------------------
TypeOK ==
    /\ enabled \in BOOLEAN
    /\ grants \subseteq Principals \X (Roles \cup {Saver, Writer}) \X Scopes
    /\ tokens \subseteq Tokens
    /\ late \subseteq Principals \X Names
    /\ Cardinality(late) <= 1

(* A command may take effect only if its principal has the right at that   *)
(* moment.                                                                 *)
OnlyPermitted == kept.permitted

(* While access control is enabled, some principal must be an admin of the *)
(* whole store.                                                            *)
AdminStays == enabled => HasAdmin(grants)

(* A principal who enables access control must be an admin of the whole    *)
(* store, so that nobody locks themselves out.                             *)
EnablerStaysAdmin == kept.enabler

Symmetry == Permutations(Principals)

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* A write is on its way, and its sender does not have the right to make   *)
(* it.                                                                     *)
NoneIsTooLate == ~(enabled /\ \E r \in late : ~May(r[1], Writer, r[2]))
=============================================================================
