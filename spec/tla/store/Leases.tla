-------------------------------- MODULE Leases --------------------------------
(***************************************************************************)
(* An operator grants one override that allows DHCP leases to end.  The    *)
(* names of these leases are then removed, but the override empties no     *)
(* other name, however long it lasts.                                      *)
(***************************************************************************)
EXTENDS FiniteSets, TLC, Rules

CONSTANT Names

VARIABLES
    names,        \* by name: "free", "lease" or "server"
    permitted,    \* whether the override is in force
    ended         \* the names whose leases have ended: a witness

vars == <<names, permitted, ended>>

(* An operator grants the override.                                        *)
GrantOverride  == ~permitted /\ permitted' = TRUE  /\ UNCHANGED <<names, ended>>

(* An operator revokes the override.                                       *)
RevokeOverride == permitted  /\ permitted' = FALSE /\ UNCHANGED <<names, ended>>

(* A free name is given to a lease or to a server.                         *)
PutRecordSets(n, kind) ==
    /\ names[n] = "free"
    /\ names' = [names EXCEPT ![n] = kind]
    /\ UNCHANGED <<permitted, ended>>

(* A name is removed by using the override.                                *)
DeleteRecordSets(n) ==
    /\ names[n] # "free"
    /\ LeasesNeedOverride => permitted
    /\ LeasesOnly => names[n] = "lease"
    /\ names' = [names EXCEPT ![n] = "free"]
    /\ ended' = ended \cup {n}
    /\ UNCHANGED permitted

Init ==
    /\ names = [n \in Names |-> "free"]
    /\ permitted = FALSE
    /\ ended = {}

Next ==
    \/ GrantOverride
    \/ RevokeOverride
    \/ \E n \in Names, kind \in {"lease", "server"} : PutRecordSets(n, kind)
    \/ \E n \in Names : DeleteRecordSets(n)

Spec == Init /\ [][Next]_vars

Symmetry == Permutations(Names)

-----------------------------------------------------------------------------
TypeOK ==
    /\ names \in [Names -> {"free", "lease", "server"}]
    /\ permitted \in BOOLEAN

(* The name of a server must never be removed.                             *)
ServersStay == [][\A n \in Names : names[n] = "server" => names'[n] = "server"]_vars

(* The name of a lease may be removed only while the override is in force. *)
NoneEndsUnpermitted ==
    [][\A n \in Names : names[n] = "lease" /\ names'[n] # "lease" => permitted]_vars

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* A lease has ended.                                                      *)
NoneEnded == ended = {}
=============================================================================
