------------------------------ MODULE Versions ------------------------------
(***************************************************************************)
(* Which version of the files may become the head. People publish          *)
(* versions, and sometimes go back to an earlier one, by a forced push or  *)
(* by copying an old file. The store must follow them, but must not follow *)
(* a planner that is merely late. It never sees what people have           *)
(* published, only what planners offer.                                    *)
(*                                                                         *)
(* Head.tla shows that the zone follows the head, so this module has no    *)
(* names and no plans. Versions are numbered in the order of their making, *)
(* and each has a digest of its own.                                       *)
(***************************************************************************)
EXTENDS Integers, Sequences, SourceRules

CONSTANTS
    Planners,
    Order,           \* "git", "shallow" (git without ancestors), "numbers" or "none"
    Publications,    \* the greatest length of `published`
    Disturbances,    \* the kinds of disturbance in this model
    MaxDisturbances  \* how many of them happen in one run

ASSUME Disturbances \subseteq
    { "go back", "go back early", "restart", "old clone", "reset", "reset all", "pause", "wait", "accept" }

VARIABLES
    published,  \* the versions that people have wanted, in the true order
    clone,      \* planner -> the place in `published` from which it has its files
    hadHead,    \* the planners that have had the present head since their start
    head,       \* all that the store keeps of the order; see Init
    copies,     \* planner -> the store's record of its last offer, or NoCopy
    reporting,  \* the planners that the store does not count as silent
    disturbed,  \* the number of disturbances so far
    asOf        \* the place in `published` that the head has reached: a witness

storeVars == <<head, copies, reporting, asOf>>
vars      == <<published, clone, hadHead, storeVars, disturbed>>

Min(numbers) == CHOOSE x \in numbers : \A y \in numbers : x <= y

Places(v)  == {i \in DOMAIN published : published[i] = v}
Tip        == published[Len(published)]
Version(p) == published[clone[p]]

RECURSIVE Ancestors(_)
Ancestors(v) ==
    IF v = 1 THEN {}
    ELSE LET parent == published[Min(Places(v)) - 1] IN {parent} \cup Ancestors(parent)

-----------------------------------------------------------------------------
(* The store's verdict on the version of planner p, as in                  *)
(* VersionOrder.java.                                                      *)

NoCopy == [version |-> 0, standing |-> "none", hadHead |-> FALSE, isOld |-> FALSE]

Others(p)     == reporting \ {p}
Reported(p)   == IF copies[p].version = Version(p) THEN copies[p] ELSE NoCopy
IsOutvoted(p) == OutvotedStays /\ Reported(p).standing = "outvoted"

(* A planner that starts with another commit may have got an old clone.    *)
HadHead(p) ==
    \/ p \in hadHead
    \/ IF Order \in {"git", "shallow"} /\ RestartForgetsHead
       THEN Reported(p).hadHead ELSE copies[p].hadHead

(* A shallow clone compares the times of commits, which grow like numbers. *)
ByHistory(v) ==
    IF v \in head.ancestors THEN "behind"
    ELSE IF RejectedStays /\ v \in head.rejected THEN "diverged"
    ELSE IF Order = "git" THEN (IF head.version \in Ancestors(v) THEN "newer" ELSE "diverged")
    ELSE IF v > head.version THEN "newer" ELSE "behind"

ByDigest(p) ==
    IF FormerDigestsCount /\ Version(p) \in head.former THEN "behind"
    ELSE IF \/ HadHead(p) \/ ~UnknownIsContested
            \/ ~IsOutvoted(p) /\ \A q \in Others(p) : copies[q] # NoCopy /\ ~copies[q].hadHead
         THEN "newer" ELSE "contested"

HaveAllLeftTheHead(p) ==
    IF Others(p) = {} \/ ~WayBackNeedsAll THEN (WayBackNeedsHead => HadHead(p)) /\ ~IsOutvoted(p)
    ELSE /\ \A q \in Others(p) : copies[q].version = Version(p)
         /\ IF Order = "none" THEN HadHead(p) \/ \E q \in Others(p) : copies[q].hadHead
            ELSE HadHead(p) /\ \A q \in Others(p) : copies[q].hadHead

Standing(p) ==
    LET byItself == IF Order = "none" THEN ByDigest(p) ELSE ByHistory(Version(p))
    IN  IF Version(p) = head.version THEN "at head"
        ELSE IF byItself = "newer" THEN "newer"
        ELSE IF head.accepted = Version(p) \/ (WayBackExists /\ HaveAllLeftTheHead(p)) THEN "chosen"
        ELSE IF byItself # "contested" /\ ~HadHead(p) THEN byItself
        ELSE IF Reported(p).isOld THEN "outvoted" ELSE "contested"

-----------------------------------------------------------------------------
AtHead(v) == [version |-> v, standing |-> "at head", hadHead |-> TRUE, isOld |-> FALSE]

CopyOf(p) ==
    IF Version(p) = head.version THEN AtHead(Version(p))
    ELSE [version |-> Version(p), standing |-> Standing(p), hadHead |-> HadHead(p),
          isOld |-> Reported(p).isOld]

HeadAfter(v, isChosen) ==
    LET past      == IF Order = "none" THEN {} ELSE {head.version} \cup head.ancestors
        ancestors == (IF Order = "git" THEN Ancestors(v) ELSE {}) \cup (IF isChosen THEN {} ELSE past)
    IN  [version   |-> v,
         ancestors |-> ancestors,
         rejected  |-> (head.rejected \cup past) \ (ancestors \cup {v}),
         former    |-> head.former \cup {head.version},
         accepted  |-> IF AcceptedOnce THEN 0 ELSE head.accepted]

Move(p) ==
    LET v     == Version(p)
        ahead == {i \in Places(v) : i > asOf}
    IN  /\ head' = HeadAfter(v, Standing(p) = "chosen")
        /\ copies' = [q \in Planners |->
              IF q = p \/ copies[q].version = v THEN AtHead(v)
              ELSE IF copies[q].standing = "at head" THEN NoCopy
              ELSE [copies[q] EXCEPT !.hadHead = FALSE]]
        /\ hadHead' = {p}
        /\ asOf' = IF ahead = {} THEN clone[p] ELSE Min(ahead)

MayMove(p) == Standing(p) \in {"newer", "chosen"}
HasNews(p) == MayMove(p) \/ p \notin reporting \/ copies[p] # CopyOf(p)
              \/ (Version(p) = head.version /\ p \notin hadHead)

(* A planner offers its version. The store moves the head, or notes why    *)
(* not.                                                                    *)
OfferVersions(p) ==
    /\ HasNews(p) = TRUE
    /\ reporting' = reporting \cup {p}
    /\ IF MayMove(p) THEN Move(p)
       ELSE /\ copies' = [copies EXCEPT ![p] = CopyOf(p)]
            /\ hadHead' = IF Version(p) = head.version THEN hadHead \cup {p} ELSE hadHead
            /\ UNCHANGED <<head, asOf>>
    /\ UNCHANGED <<published, clone, disturbed>>

Disturb(kind) ==
    /\ kind \in Disturbances /\ disturbed < MaxDisturbances
    /\ disturbed' = disturbed + 1

(* An operator accepts the published version, which the store has refused. *)
AcceptVersions ==
    /\ Disturb("accept") /\ head.version # Tip /\ head.accepted # Tip
    /\ \E p \in Planners : copies[p].version = Tip
    /\ head' = [head EXCEPT !.accepted = Tip]
    /\ UNCHANGED <<published, clone, hadHead, copies, reporting, asOf>>

(* Two minutes pass, in which some planners may fall silent.               *)
Wait(silent) ==
    /\ silent \subseteq reporting /\ silent # reporting
    /\ Disturb(IF silent = {} THEN "wait" ELSE "pause")
    /\ reporting' = reporting \ silent
    /\ copies' = [p \in Planners |->
          [copies[p] EXCEPT !.isOld = copies[p].standing \notin {"none", "at head"}]]
    /\ UNCHANGED <<published, clone, hadHead, head, asOf>>

(* People publish a new version, which builds on the last one.             *)
Publish ==
    /\ Len(published) < Publications
    /\ published' = Append(published, Len(published) + 1)
    /\ UNCHANGED <<clone, hadHead, storeVars, disturbed>>

(* Whether the store knows the commits that people drop if they go back to *)
(* v. A shallow clone cannot list those that the head has skipped.         *)
KnowsDropped(v) ==
    /\ head.version = Tip
    /\ Order = "shallow" => Ancestors(Tip) \ (Ancestors(v) \cup {v}) \subseteq head.ancestors

(* People go back to an earlier version. That is early if the store does   *)
(* not know all that they leave.                                           *)
GoBack(v) ==
    /\ Len(published) < Publications /\ Places(v) # {} /\ v # Tip
    /\ Disturb(IF KnowsDropped(v) THEN "go back" ELSE "go back early")
    /\ published' = Append(published, v)
    /\ UNCHANGED <<clone, hadHead, storeVars>>

(* A planner gets the version that is published.                           *)
Pull(p) ==
    /\ clone[p] < Len(published)
    /\ clone' = [clone EXCEPT ![p] = Len(published)]
    /\ UNCHANGED <<published, hadHead, storeVars, disturbed>>

(* A planner restarts, possibly with old files.                            *)
Restart(p, i) ==
    /\ i <= clone[p] /\ Disturb(IF i = clone[p] THEN "restart" ELSE "old clone")
    /\ clone' = [clone EXCEPT ![p] = i] /\ hadHead' = hadHead \ {p}
    /\ UNCHANGED <<published, storeVars>>

(* Whether all other planners went back from the head to the version v.    *)
OthersWereReset(p, v) ==
    /\ v < head.version \/ \A i \in Places(v) : i < asOf
    /\ Planners # {p}
    /\ \A q \in Planners \ {p} :
          (q \in hadHead \/ copies[q].hadHead) /\ v \in {Version(q), copies[q].version}

(* The files of a running planner are replaced with old ones by mistake.   *)
Reset(p, i) ==
    /\ i < clone[p] /\ Disturb(IF OthersWereReset(p, published[i]) THEN "reset all" ELSE "reset")
    /\ clone' = [clone EXCEPT ![p] = i]
    /\ UNCHANGED <<published, hadHead, storeVars>>

Init ==
    /\ published = <<1>> /\ clone = [p \in Planners |-> 1] /\ hadHead = Planners
    /\ head = [version   |-> 1,
               ancestors |-> {},  \* as far as the store has learnt them
               rejected  |-> {},  \* the commits or numbers that people went back from
               former    |-> {},  \* the digests of earlier heads
               accepted  |-> 0]   \* a version that an operator lets pass
    /\ copies = [p \in Planners |-> AtHead(1)] /\ reporting = Planners
    /\ disturbed = 0 /\ asOf = 1

Next ==
    \/ \E p \in Planners : OfferVersions(p) \/ Pull(p)
    \/ AcceptVersions
    \/ \E silent \in SUBSET Planners : Wait(silent)
    \/ Publish
    \/ \E v \in 1..Publications : GoBack(v)
    \/ \E p \in Planners, i \in 1..Publications : Restart(p, i) \/ Reset(p, i)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The head must not move to an older version, unless people have gone     *)
(* back to that version.                                                   *)
NoOlderVersion == [][asOf' >= asOf]_vars

(* When all reporting planners have offered the published version, it must *)
(* be the head. It may wait for an operator only if it was outvoted, or if *)
(* a planner has missed the head after people or the head itself have gone *)
(* back.                                                                   *)
PublishedOrListed ==
    (\A p \in reporting : Version(p) = Tip /\ ~HasNews(p)) =>
        \/ head.version = Tip
        \/ \E p \in reporting : copies[p].standing = "outvoted"
        \/ /\ Tip \in head.former \/ \E i \in DOMAIN published : published[i] # i
           /\ \E p \in reporting : ~copies[p].hadHead

(* A version that running planners have contested for two minutes must not *)
(* take the head back just because they fall silent.                       *)
SilenceDecidesNothing ==
    [][\A p \in Planners :
          reporting' = {p} /\ Reported(p).standing = "outvoted" => asOf' >= asOf]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared ==
    [head |-> head, copies |-> copies, reporting |-> reporting,
     standings |-> [p \in Planners |-> Standing(p)]]

SendsOfferVersions(p) == TRUE
=============================================================================
