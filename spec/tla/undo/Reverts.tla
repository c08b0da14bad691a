------------------------------- MODULE Reverts ------------------------------
(***************************************************************************)
(* A revert takes a new name back as a rollback does, if a wildcard then   *)
(* answers for it again. The deletion needs no permission to retire names, *)
(* and does not wait for a delay. So it must only ever restore what        *)
(* clients got less than an hour ago.                                      *)
(*                                                                         *)
(* The module has one name and the wildcard above it. The zone has no      *)
(* permission to retire names, so every deletion here is that of a revert. *)
(* Plans go live at once. One tick is an hour.                             *)
(***************************************************************************)
EXTENDS UndoRules

VARIABLES
    address,     \* of the name; 0 while it does not exist
    inFiles,     \* whether the head has the name
    isMarked,    \* whether the name has left the files
    lastEdit,    \* "none", "creation" by a plan, "plan" or "put"
    isRecent,    \* whether that edit was in this tick
    wildcard,    \* "none", "in files" or "orphan"
    wasCovered   \* whether the wildcard answered before a plan created the name

name == <<address, lastEdit, isRecent, wasCovered>>
vars == <<name, inFiles, isMarked, wildcard>>

Edit(a, kind) == address' = a /\ lastEdit' = kind /\ isRecent' = TRUE

(* A version adds the name, and perhaps the wildcard too. A name that is   *)
(* live already keeps its address.                                         *)
AddName(withWildcard) ==
    /\ ~inFiles /\ inFiles' = TRUE /\ isMarked' = FALSE
    /\ wildcard' = IF withWildcard THEN "in files" ELSE wildcard
    /\ IF address = 0
       THEN Edit(1, "creation") /\ wasCovered' = (wildcard # "none")
       ELSE UNCHANGED name

(* A version changes the address.                                          *)
EditName ==
    /\ inFiles /\ address = 1 /\ Edit(2, "plan")
    /\ UNCHANGED <<inFiles, isMarked, wildcard, wasCovered>>

(* A version lacks the name.                                               *)
RemoveName ==
    /\ inFiles /\ inFiles' = FALSE /\ isMarked' = TRUE
    /\ UNCHANGED <<name, wildcard>>

(* A version adds the wildcard.                                            *)
AddWildcard ==
    /\ wildcard # "in files" /\ wildcard' = "in files"
    /\ UNCHANGED <<name, inFiles, isMarked>>

(* A version lacks the wildcard, which stays live.                         *)
RemoveWildcard ==
    /\ wildcard = "in files" /\ wildcard' = "orphan"
    /\ UNCHANGED <<name, inFiles, isMarked>>

(* An operator creates or changes the name manually.                       *)
Put ==
    /\ address # 3 /\ Edit(3, "put")
    /\ UNCHANGED <<inFiles, isMarked, wildcard, wasCovered>>

(* The leader deletes the name that a revert has removed from the files.   *)
Retire ==
    /\ RevertTakesBack /\ isMarked /\ wildcard # "none"
    /\ RevertedIsRecent => isRecent
    /\ RevertedIsUnchanged => lastEdit = "creation"
    /\ WildcardIsOlder => wasCovered
    /\ WildcardStays => wildcard = "in files"
    /\ address' = 0 /\ lastEdit' = "none" /\ isRecent' = FALSE /\ wasCovered' = FALSE
    /\ isMarked' = FALSE /\ UNCHANGED <<inFiles, wildcard>>

(* An hour passes.                                                         *)
Tick == isRecent' = FALSE /\ UNCHANGED <<address, lastEdit, wasCovered, inFiles, isMarked, wildcard>>

Init ==
    /\ address = 0 /\ lastEdit = "none" /\ isRecent = FALSE /\ wasCovered = FALSE
    /\ inFiles = FALSE /\ isMarked = FALSE /\ wildcard = "none"

Next ==
    \/ \E withWildcard \in BOOLEAN : AddName(withWildcard)
    \/ EditName \/ RemoveName \/ AddWildcard \/ RemoveWildcard \/ Put \/ Retire \/ Tick

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
IsDeleted == address # 0 /\ address' = 0

(* The address of a commit that is reverted at once must not stay.         *)
RevertIsComplete ==
    (isMarked /\ lastEdit = "creation" /\ isRecent /\ wasCovered /\ wildcard = "in files")
        => ENABLED Retire

(* Without a delay, clients may only get back what they got within the     *)
(* last hour.                                                              *)
RestoresRecentAnswer == [][IsDeleted => isRecent /\ wasCovered]_vars

(* A revert must not delete a later edit, or a name that a person created. *)
OnlyCreationIsUndone == [][IsDeleted => lastEdit = "creation"]_vars

(* The deleted name must get an address that the files want.               *)
FallsToWantedWildcard == [][IsDeleted => wildcard = "in files"]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)
Compared == [address |-> address, isMarked |-> isMarked]

SendsRetire == TRUE
=============================================================================
