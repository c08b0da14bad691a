------------------------------ MODULE Branches ------------------------------
(***************************************************************************)
(* Only the production branch goes live. People push to "main", work on    *)
(* the side branch "idea", and merge or abandon it. Clones lag, get        *)
(* checked out at the wrong commit, or hold half-written files, and CI     *)
(* jobs are repeated. The store never sees the repository, and the         *)
(* promises speak of nothing else.                                         *)
(*                                                                         *)
(* Versions.tla has the order of versions without a branch, which decides  *)
(* here wherever no rule of the branch does. As there, names and plans are *)
(* left out. Commits are numbered in the order of their making.            *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, SourceRules

CONSTANTS
    Planners,
    Strict,          \* those that run with `--branch main`
    Zones,           \* those that have a head from the start
    NewZones,        \* those that get their first head during the run
    Commits,         \* the greatest number of commits
    SendsAncestors,  \* FALSE stands for more commits than an offer can list
    Disturbances,    \* the kinds of disturbance in this model
    MaxDisturbances  \* how many of them happen in one run

ASSUME Disturbances \subseteq
    { "side branch", "merge", "force push", "checkout", "edit", "unreadable",
      "job", "plain job", "pause", "wait", "accept", "set branch",
      "shallow clones", "wrong clock" }

VARIABLES
    repo,       \* the commits, and the tips of the branches; see Init
    clone,      \* planner -> its work tree; see Pulled
    source,     \* what the store keeps for all zones; see Init
    head,       \* zone -> what the store keeps for it; see HeadOf
    copies,     \* zone -> planner -> the store's record of its last offer
    named,      \* planner -> the branch in its last report
    reporting,  \* the planners that the store does not count as silent
    disturbed,  \* the number of disturbances so far
    live,       \* zone -> the version whose records it serves
    past        \* what has really happened: a witness; see Init

storeVars == <<source, head, copies, named, reporting>>
vars      == <<repo, clone, storeVars, disturbed, live, past>>

AllZones == Zones \cup NewZones

Disturb(kind) ==
    /\ kind \in Disturbances /\ disturbed < MaxDisturbances
    /\ disturbed' = disturbed + 1

-----------------------------------------------------------------------------
(* The repository and its clones. Commit 0 stands for none.                *)

Made         == DOMAIN repo.ancestors
Ancestors(c) == IF c = 0 THEN {} ELSE repo.ancestors[c]
History(c)   == IF c = 0 THEN {} ELSE Ancestors(c) \cup {c}

(* The time in a commit. A wrong clock dates the side branch too late.     *)
Time(c) ==
    IF "wrong clock" \in Disturbances /\ c \in History(repo.idea) \ History(repo.main)
    THEN c + Commits ELSE c

AreShallow == "shallow clones" \in Disturbances

(* The files of a version are "clean", "edited" or "unreadable". The last  *)
(* means that the planner can read the files, but not their repository.    *)
Clean(c)  == [commit |-> c, files |-> "clean"]
NoVersion == Clean(0)

(* A work tree has a version, a local branch, and the remote ref of main.  *)
Pulled == [version |-> Clean(repo.main), local |-> "main", remote |-> repo.main]

CheckedOut(c) ==
    [Pulled EXCEPT !.version = Clean(c),
                   !.local = IF c \in History(repo.main) THEN "main" ELSE "idea"]

(* A clone that lacks the other commit cannot tell that it is behind.      *)
Ancestry(tree, other) ==
    IF AreShallow /\ other # tree.version.commit THEN "unknown"
    ELSE IF other \in History(tree.version.commit) THEN "after"
    ELSE IF tree.version.commit \in Ancestors(other) /\ other \in History(tree.remote) THEN "before"
    ELSE "apart"

(* The branch that a client states for its commit. A shallow clone has     *)
(* only the tip of the side branch.                                        *)
BranchOf(sender, tree) ==
    LET onIdea == IF AreShallow THEN {repo.idea} ELSE History(repo.idea)
    IN  IF sender \notin Strict /\ source.branch = "idea" /\ tree.version.commit \in onIdea
        THEN "idea" ELSE tree.local

Job == "job"  \* in place of a planner

Offer(sender, tree, z) ==
    [sender  |-> sender,
     zone    |-> z,
     version |-> tree.version,
     commit  |-> tree.version.commit,
     branch  |-> BranchOf(sender, tree),
     toHead  |-> Ancestry(tree, head[z].version.commit),
     toLast  |-> Ancestry(tree, source.last)]

OfferOf(p, z)  == Offer(p, clone[p], z)
JobOffer(c, z) == Offer(Job, CheckedOut(c), z)

-----------------------------------------------------------------------------
(* The store's comparison of an offer with the head, as in                 *)
(* VersionOrder.java. First come the rules of Versions.tla.                *)

NoCopy == [version |-> NoVersion, standing |-> "none", hadHead |-> FALSE, isOld |-> FALSE]

HasHead(z)      == head[z].version # NoVersion
IsEditOfHead(o) == o.commit = head[o.zone].version.commit
IsAccepted(o)   == o.version = head[o.zone].accepted
IsRejected(o)   == o.commit \in source.rejected
Others(o)       == reporting \ {o.sender}
CopyOf(o)       == IF o.sender = Job THEN NoCopy ELSE copies[o.zone][o.sender]
HadHead(o)      == CopyOf(o).hadHead
Reported(o)     == IF CopyOf(o).version = o.version THEN CopyOf(o) ELSE NoCopy
IsOutvoted(o)   == Reported(o).standing = "outvoted"
Contested(o)    == IF Reported(o).isOld THEN "outvoted" ELSE "contested"

(* A shallow clone leaves the order to the times. Unless the commit is a   *)
(* head, it may be one of those that people have gone back over.           *)
IsLaterByTime(o, other) ==
    /\ Time(o.commit) > Time(other)
    /\ \/ RejectedTimeCounts => Time(o.commit) > source.rejectedUntil
       \/ \E z \in AllZones : head[z].version.commit = o.commit

ByHistory(o) ==
    IF o.commit \in source.lineages[head[o.zone].version.commit] THEN "behind"
    ELSE IF IsRejected(o) THEN "diverged"
    ELSE CASE o.toHead = "after"   -> "newer"
           [] o.toHead = "before"  -> "behind"
           [] o.toHead = "apart"   -> "diverged"
           [] o.toHead = "unknown" -> IF IsLaterByTime(o, head[o.zone].version.commit) THEN "newer" ELSE "behind"

ByDigest(o) ==
    IF o.version \in head[o.zone].former THEN "behind"
    ELSE IF \/ HadHead(o)
            \/ /\ ~IsOutvoted(o)
               /\ \A q \in Others(o) : copies[o.zone][q] # NoCopy /\ ~copies[o.zone][q].hadHead
         THEN "newer" ELSE "contested"

OthersHaveIt(o) == \A q \in Others(o) : copies[o.zone][q].version = o.version

HaveAllLeftTheHead(o) ==
    LET Had(q) == copies[o.zone][q].hadHead
    IN  IF Others(o) = {} THEN HadHead(o) /\ ~IsOutvoted(o)
        ELSE /\ OthersHaveIt(o)
             /\ IF IsEditOfHead(o) THEN HadHead(o) \/ \E q \in Others(o) : Had(q)
                ELSE HadHead(o) /\ \A q \in Others(o) : Had(q)

(* The rules of the branch, as in BranchOrder.java.                        *)

IsBeforeLast(o) ==
    \/ o.toLast = "before"
    \/ o.toLast = "unknown" /\ o.branch = source.branch /\ Time(o.commit) < Time(source.last)

IsOutdated(o) ==
    \/ /\ OutdatedEverywhere
       /\ \E c \in 1..Commits : c \notin source.rejected /\ o.commit \in source.lineages[c]
    \/ BeforeLastIsOutdated /\ IsBeforeLast(o) /\ source.last \notin source.rejected

IsCleanOnBranch(o) == o.version.files = "clean" /\ o.branch = source.branch
IsCandidate(o)     == IsCleanOnBranch(o) /\ ~IsRejected(o) /\ ~IsOutdated(o)
IsAfterLast(o)     == o.toLast = "after" \/ (o.toLast = "unknown" /\ IsLaterByTime(o, source.last))

(* A head may be later on the branch than the last commit, if it came      *)
(* while the source had another branch.                                    *)
IsBeforeHead(o) ==
    \/ o.toHead = "before"
    \/ /\ HeadTimeCounts /\ o.toHead = "unknown" /\ head[o.zone].branch = o.branch
       /\ Time(o.commit) < Time(head[o.zone].version.commit)

(* The comparison is with the branch's last commit, and not with the head. *)
(* So no side branch that has become the head can lock the branch out.     *)
(* Without a last commit, the times of the commits decide.                 *)
PassesByBranch(o) ==
    /\ BranchPasses /\ IsCandidate(o) /\ ~IsBeforeHead(o)
    /\ CASE source.last = 0        -> Time(o.commit) > Time(head[o.zone].version.commit)
         [] source.last = o.commit -> LastReachesAllZones /\ head[o.zone].isBeforeLast /\ ~IsEditOfHead(o)
         [] OTHER                  -> IsAfterLast(o)

NeedsAgreement(o) == OthersMustAgree /\ o.sender # Job /\ ~IsCleanOnBranch(o)

DoAllAgree(o) == IF Others(o) = {} THEN OutvotedNeedsOthers => ~IsOutvoted(o) ELSE OthersHaveIt(o)

(* Both together.                                                          *)

ByOrder(o) ==
    IF ~HasHead(o.zone) \/ PassesByBranch(o) THEN "newer"
    ELSE LET inZone == IF IsEditOfHead(o) THEN ByDigest(o) ELSE ByHistory(o)
         IN  IF inZone = "diverged" /\ IsOutdated(o) THEN "behind" ELSE inZone

(* A version that is newer than the zone's head may be older than the head *)
(* of another zone, or be an accident in one clone.                        *)
OfNewerVersion(o) ==
    IF IsOutdated(o)
    THEN IF IsAccepted(o) \/ (~ForwardIsNoWayBack /\ HaveAllLeftTheHead(o)) THEN "chosen" ELSE "behind"
    ELSE IF IsAccepted(o) THEN "newer"
    ELSE IF RejectedEverywhere /\ ~HasHead(o.zone) /\ IsRejected(o) THEN "diverged"
    ELSE IF NeedsAgreement(o) /\ ~DoAllAgree(o) THEN Contested(o) ELSE "newer"

OfOtherVersion(o, byOrder) ==
    LET mayGoBack == StrictNeverGoesBack => o.sender \notin Strict
    IN  IF IsAccepted(o) \/ (mayGoBack /\ HaveAllLeftTheHead(o)) THEN "chosen"
        ELSE IF byOrder = "contested" \/ (mayGoBack /\ HadHead(o)) THEN Contested(o) ELSE byOrder

Standing(o) ==
    IF o.version.files = "unreadable" /\ (UnreadableIsRefused \/ HasHead(o.zone)) THEN "not comparable"
    ELSE IF o.version = head[o.zone].version THEN "at head"
    ELSE LET byOrder == ByOrder(o)
         IN  IF byOrder = "newer" THEN OfNewerVersion(o) ELSE OfOtherVersion(o, byOrder)

-----------------------------------------------------------------------------
(* The store's steps.                                                      *)

AtHead(v) == [version |-> v, standing |-> "at head", hadHead |-> TRUE, isOld |-> FALSE]

HeadOf(v, branch, former) ==
    [version      |-> v,
     branch       |-> branch,     \* as the sender of the version has stated it
     former       |-> former,     \* the versions of earlier heads
     isBeforeLast |-> FALSE,      \* whether the store accepted it before `source.last`
     accepted     |-> NoVersion]  \* a version that an operator lets pass

(* Whether a commit that is or becomes a head also becomes the last one.   *)
BecomesLast(o, standing) ==
    /\ IsCleanOnBranch(o) /\ o.commit # source.last
    /\ IF standing = "chosen" THEN GoingBackResetsLast
       ELSE /\ standing \in {"newer", "at head"} /\ IsCandidate(o)
            /\ IF source.last = 0
               THEN \A z \in AllZones \ {o.zone} : Time(head[z].version.commit) <= Time(o.commit)
               ELSE LastOnlyAdvances => IsAfterLast(o) \/ source.last \in source.rejected

LastAfter(o, standing) == IF BecomesLast(o, standing) THEN o.commit ELSE source.last

(* If people go back, each zone has to go back by itself.                  *)
HeadsAfter(o, standing) ==
    IF BecomesLast(o, standing)
    THEN [z \in AllZones |-> [head[z] EXCEPT !.isBeforeLast = HasHead(z) /\ standing # "chosen"]]
    ELSE head

(* The former head counts as an ancestor of a newer version, also if it is *)
(* none in git. It is rejected if people go back from it, and so is the    *)
(* last commit that they replace.                                          *)
SourceAfter(o, standing) ==
    LET Known(c) == IF c = 0 THEN {} ELSE {c} \cup source.lineages[c]
        old      == head[o.zone].version.commit
        left     == IF standing # "chosen" THEN {}
                    ELSE {old} \cup IF BecomesLast(o, standing) THEN {source.last} ELSE {}
        listed   == IF SendsAncestors THEN Ancestors(o.commit) ELSE {}
        gained   == (listed \cup IF standing = "chosen" THEN {} ELSE Known(old)) \ {o.commit}
        lineage  == source.lineages[o.commit] \cup gained
        heads    == {head'[z].version.commit : z \in AllZones}
        times    == {source.rejectedUntil} \cup IF AreShallow THEN {Time(c) : c \in left} ELSE {}
    IN  [source EXCEPT
            !.last          = LastAfter(o, standing),
            !.lineages      = [c \in 1..Commits |->
                                  IF c = o.commit THEN lineage ELSE IF c \in heads THEN @[c] ELSE {}],
            !.rejected      = (@ \cup UNION {Known(c) : c \in left}) \ (lineage \cup {o.commit}),
            !.rejectedUntil = CHOOSE t \in times : \A it \in times : it <= t]

(* People ask for a version by putting such files into the clones of all   *)
(* reporting planners, unless these have `--branch`, or by accepting it.   *)
IsAskedFor(z) ==
    \/ \A p \in reporting : p \notin Strict /\ <<p, live'[z].files>> \in past.manual
    \/ head[z].accepted = live'[z]

(* A commit is outdated once a later commit of main has been live, or once *)
(* a zone has left it while main does not contain it.                      *)
GoLive(z, v) ==
    LET main   == History(repo.main)
        passed == IF v.commit \in main THEN Ancestors(v.commit) ELSE {}
        left   == {live[z].commit} \ (main \cup {0, v.commit})
    IN  /\ live' = [live EXCEPT ![z] = v]
        /\ past' = [past EXCEPT !.outdated = @ \cup passed \cup left,
                                !.wayBack = IF v = @ \/ (v.commit \in past.outdated /\ IsAskedFor(z))
                                            THEN v ELSE NoVersion,
                                !.isOverridden = @ \/ v.files # "clean" \/ v.commit \notin main \ past.outdated]

Move(o, standing) ==
    LET z == o.zone
        Kept(copy) == IF copy.version = o.version THEN AtHead(o.version)
                      ELSE IF copy.standing \in {"none", "at head"} THEN NoCopy
                      ELSE [copy EXCEPT !.hadHead = FALSE]
    IN  /\ head' = [HeadsAfter(o, standing) EXCEPT
                       ![z] = HeadOf(o.version, o.branch, (@.former \cup {@.version}) \ {NoVersion})]
        /\ source' = SourceAfter(o, standing)
        /\ copies' = [copies EXCEPT ![z] =
              [q \in Planners |-> IF q = o.sender THEN AtHead(o.version) ELSE Kept(@[q])]]
        /\ GoLive(z, o.version)

(* The store notes a planner's version, also in a zone without a head.     *)
Note(o, standing) ==
    LET copy == IF standing = "at head" THEN AtHead(o.version)
                ELSE [version |-> o.version, standing |-> standing, hadHead |-> HadHead(o),
                      isOld |-> Reported(o).isOld]
    IN  /\ copies' = IF o.sender = Job THEN copies ELSE [copies EXCEPT ![o.zone][o.sender] = copy]
        /\ head' = HeadsAfter(o, standing)
        /\ source' = [source EXCEPT !.last = LastAfter(o, standing)]
        /\ UNCHANGED <<live, past>>

MayMove(standing) == standing \in {"newer", "chosen"}

Receive(o) ==
    \E standing \in {Standing(o)} :
        /\ IF MayMove(standing) THEN Move(o, standing) ELSE Note(o, standing)
        /\ UNCHANGED <<repo, clone, named, reporting>>

Naming(p) == IF p \in Strict THEN "main" ELSE clone[p].local

SendsOfferVersions(p, z) ==
    /\ p \in reporting
    /\ p \in Strict /\ StrictOffersBranch =>
          clone[p].version.files = "clean" /\ clone[p].local = "main"

(* A planner offers its version for one zone. The store moves the head, or *)
(* notes why not.                                                          *)
OfferVersions(p, z) ==
    SendsOfferVersions(p, z) = TRUE /\ Receive(OfferOf(p, z)) /\ UNCHANGED disturbed

(* A job runs `plan submit --source` with any commit. It may be the job of *)
(* a pull request, or an old job that somebody repeats.                    *)
RunJob(c, z) == c \in Made /\ Disturb("job") /\ Receive(JobOffer(c, z))

(* Somebody repeats a job that runs `plan submit` without `--source`. Its  *)
(* plan moves no head.                                                     *)
RepeatPlainJob(c, z) ==
    /\ Clean(c) \in head[z].former \cup {head[z].version} /\ Disturb("plain job")
    /\ PlainJobAsks => Standing(JobOffer(c, z)) \notin {"behind", "diverged"}
    /\ GoLive(z, Clean(c))
    /\ UNCHANGED <<repo, clone, storeVars>>

(* A former production branch continues from its last commit. That of a    *)
(* new one is the commit of a clean head on it, unless another head has a  *)
(* later commit.                                                           *)
ChangeBranch(branch) ==
    LET TimeIn(z) == Time(head[z].version.commit)
        newest    == {z \in AllZones : \A it \in AllZones : TimeIn(it) <= TimeIn(z)}
        on        == {z \in newest : head[z].branch = branch /\ head[z].version.files = "clean"}
        first     == IF on = {} THEN 0 ELSE head[CHOOSE z \in on : TRUE].version.commit
        resumes   == FormerBranchResumes /\ source.formerLast # 0
    IN  /\ source' = [source EXCEPT !.branch = branch, !.formerLast = source.last,
                                    !.last = IF resumes THEN source.formerLast ELSE first]
        /\ head' = [z \in AllZones |->
              [head[z] EXCEPT !.isBeforeLast = ~resumes /\ HasHead(z) /\ head[z].version.commit < first]]

(* A planner reports after its silence, or names another branch.           *)
ReportPlanner(p) ==
    /\ p \notin reporting \/ named[p] # Naming(p)
    /\ reporting' = reporting \cup {p} /\ named' = [named EXCEPT ![p] = Naming(p)]
    /\ IF /\ named[p] # Naming(p) /\ Naming(p) # source.branch
          /\ BranchNeedsAll => \A q \in reporting' : named'[q] = Naming(p)
          /\ SilentPlannerKeepsBranch => \A q \in Planners \ reporting' : named[q] # source.branch
       THEN ChangeBranch(Naming(p)) ELSE UNCHANGED <<source, head>>
    /\ UNCHANGED <<repo, clone, copies, disturbed, live, past>>

(* An operator makes main the source's branch again.                       *)
SetSourceBranch ==
    /\ source.branch # "main" /\ Disturb("set branch") /\ ChangeBranch("main")
    /\ UNCHANGED <<repo, clone, copies, named, reporting, live, past>>

(* An operator accepts the tip of main, which the store has refused.       *)
AcceptVersions(z) ==
    /\ Disturb("accept") /\ Clean(repo.main) \notin {head[z].version, head[z].accepted}
    /\ \E p \in Planners : copies[z][p].version = Clean(repo.main)
    /\ head' = [head EXCEPT ![z].accepted = Clean(repo.main)]
    /\ UNCHANGED <<repo, clone, source, copies, named, reporting, live, past>>

(* Two minutes pass, in which some planners may fall silent.               *)
Wait(silent) ==
    /\ silent \subseteq reporting /\ silent # reporting
    /\ Disturb(IF silent = {} THEN "wait" ELSE "pause")
    /\ reporting' = reporting \ silent
    /\ copies' = [z \in AllZones |-> [p \in Planners |->
          [copies[z][p] EXCEPT !.isOld = copies[z][p].standing \notin {"none", "at head"}]]]
    /\ UNCHANGED <<repo, clone, source, head, named, live, past>>

-----------------------------------------------------------------------------
(* What people do to the repository.                                       *)

NextCommit == Len(repo.ancestors) + 1

CommitOnMain(ancestors) ==
    /\ NextCommit <= Commits
    /\ repo' = [repo EXCEPT !.ancestors = Append(@, ancestors), !.main = NextCommit]
    /\ past' = [past EXCEPT !.tips = @ \cup {NextCommit}, !.isOverridden = FALSE,
                            !.haveMoved = @ /\ \E p \in Planners : {clone[p].local, named[p]} # {"main"}]
    /\ UNCHANGED <<clone, storeVars, live>>

MoveMain(c) ==
    /\ repo' = [repo EXCEPT !.main = c]
    /\ past' = [past EXCEPT !.tips = @ \cup {c}, !.outdated = @ \ {c}]
    /\ UNCHANGED <<clone, storeVars, live>>

(* People push a commit to main. That may be the squash or rebase merge of *)
(* the side branch, whose own commits then never get into main, just like  *)
(* those of an abandoned pull request.                                     *)
Push == CommitOnMain(History(repo.main)) /\ UNCHANGED disturbed

(* People push a commit to the side branch, which begins at main's tip.    *)
PushAside ==
    /\ "side branch" \in Disturbances /\ NextCommit <= Commits
    /\ repo.idea \notin History(repo.main)
    /\ repo' = [repo EXCEPT !.idea = NextCommit,
                            !.ancestors = Append(@, History(IF repo.idea = 0 THEN repo.main ELSE repo.idea))]
    /\ UNCHANGED <<clone, storeVars, disturbed, live, past>>

(* People merge the side branch, by a fast-forward if main has not moved.  *)
Merge ==
    /\ repo.idea \notin History(repo.main) \cup {0} /\ Disturb("merge")
    /\ IF repo.main \in Ancestors(repo.idea) THEN MoveMain(repo.idea)
       ELSE CommitOnMain(History(repo.main) \cup History(repo.idea))

(* People drop the tip of main by a force push, after it has gone live.    *)
ForcePush(c) ==
    /\ c \in Ancestors(repo.main) /\ \E z \in Zones : live[z] = Clean(repo.main)
    /\ Disturb("force push") /\ MoveMain(c)

(* What happens to a clone.                                                *)

Replace(p, tree, act) ==
    /\ tree # clone[p] /\ clone' = [clone EXCEPT ![p] = tree]
    /\ LET manual == past.manual \cup {<<p, it>> : it \in act}
           moves  == "clean" \in act /\ \A q \in Planners : q \notin Strict /\ <<q, "clean">> \in manual
       IN  past' = [past EXCEPT !.manual = manual, !.haveMoved = @ \/ moves]
    /\ UNCHANGED <<repo, storeVars, live>>

(* A clone gets the tip of main, with clean files.                         *)
Pull(p) == Replace(p, Pulled, {}) /\ UNCHANGED disturbed

(* Somebody checks out the side branch or an old commit in a clone.        *)
CheckOut(p, c) ==
    /\ c \in Ancestors(repo.main) \cup History(repo.idea) /\ c # repo.main
    /\ Disturb("checkout") /\ Replace(p, CheckedOut(c), {"clean"})

(* The files in a clone are edited, or left half-written by a failed pull. *)
Edit(p) ==
    Disturb("edit") /\ Replace(p, [clone[p] EXCEPT !.version.files = "edited"], {"edited"})

(* A planner loses the permission to read its clone's repository.          *)
LoseRepository(p) ==
    /\ clone[p].version.files = "clean" /\ Disturb("unreadable")
    /\ Replace(p, [clone[p] EXCEPT !.version.files = "unreadable"], {})

-----------------------------------------------------------------------------
Init ==
    /\ repo = [ancestors |-> <<{}>>, main |-> 1, idea |-> 0]
    /\ clone = [p \in Planners |-> Pulled]
    /\ source = [branch        |-> "main",
                 last          |-> 1,   \* the last clean commit that was accepted from the branch
                 formerLast    |-> 0,   \* that of the other branch
                 lineages      |-> [c \in 1..Commits |-> {}],  \* the known ancestors of each head
                 rejected      |-> {},  \* the commits that people went back from
                 rejectedUntil |-> 0]   \* their latest time, which only shallow clones need
    /\ live = [z \in AllZones |-> IF z \in Zones THEN Clean(1) ELSE NoVersion]
    /\ head = [z \in AllZones |-> HeadOf(live[z], IF z \in Zones THEN "main" ELSE "", {})]
    /\ copies = [z \in AllZones |-> [p \in Planners |-> IF z \in Zones THEN AtHead(Clean(1)) ELSE NoCopy]]
    /\ named = [p \in Planners |-> "main"] /\ reporting = Planners /\ disturbed = 0
    /\ past = [tips         |-> {1},    \* the commits that have been the tip of main
               outdated     |-> {},     \* see GoLive
               wayBack      |-> NoVersion,  \* an outdated one that went live last, as people had asked
               manual       |-> {},     \* who had a checkout ("clean") or an edit ("edited")
               haveMoved    |-> FALSE,  \* whether all had a checkout, and main no commit after their return
               isOverridden |-> FALSE]  \* whether other files went live after main's last commit

Next ==
    \/ \E p \in Planners, z \in AllZones : OfferVersions(p, z)
    \/ \E c \in 1..Commits, z \in AllZones : RunJob(c, z) \/ RepeatPlainJob(c, z)
    \/ \E p \in Planners : ReportPlanner(p) \/ Pull(p) \/ Edit(p) \/ LoseRepository(p)
    \/ SetSourceBranch
    \/ \E z \in AllZones : AcceptVersions(z)
    \/ \E silent \in SUBSET Planners : Wait(silent)
    \/ Push
    \/ PushAside
    \/ Merge
    \/ \E c \in 1..Commits : ForcePush(c)
    \/ \E p \in Planners, c \in 1..Commits : CheckOut(p, c)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The promises.                                                           *)

Changed == {z \in AllZones : live'[z] # live[z]}

(* The steps of jobs count as disturbances, and those of planners do not.  *)
IsByJob == disturbed' # disturbed

(* Planners must publish only clean commits that main has or had, unless   *)
(* people ask for other files.                                             *)
OnlyProductionGoesLive ==
    [][\A z \in Changed :
          \/ \E tip \in past.tips : \E c \in History(tip) : live'[z] = Clean(c)
          \/ IsAskedFor(z) \/ IsByJob]_vars

(* No outdated commit may go live in any zone, unless people ask for it.   *)
(* They may have asked when it went live in another zone. Taking back an   *)
(* edit of a zone's own commit does not count. A checkout in the clones of *)
(* the planners does not ask for the commit of a job.                      *)
NoOutdatedCommit ==
    [][\A z \in Changed :
          live'[z].commit \in past.outdated \ {live[z].commit} =>
              \/ IF IsByJob THEN head[z].accepted = live'[z] ELSE IsAskedFor(z)
              \/ live'[z] = past.wayBack]_vars

(* A commit that main has merged must not replace one of main's own that   *)
(* it lacks, unless people ask for that.                                   *)
NoCommitIsUndone ==
    [][\A z \in Changed :
          live[z].commit \in past.tips /\ live'[z].commit \in History(repo.main) \ past.tips
              => live[z].commit \in History(live'[z].commit) \/ IsAskedFor(z)]_vars

(* Once one reporting planner has the tip of main, it must be able to make *)
(* it live in every zone, without an operator. The exceptions are that     *)
(* people have since asked for other files, have moved all planners to the *)
(* side branch, or have dropped a live commit by a force push.             *)
NewCommitGoesLive ==
    \A p \in reporting, z \in AllZones :
        clone[p] = Pulled /\ live[z] # Clean(repo.main) =>
            \/ MayMove(Standing(OfferOf(p, z)))
            \/ past.isOverridden
            \/ past.haveMoved
            \/ \E it \in AllZones : (History(live[it].commit) \cap past.tips) \ History(repo.main) # {}

(* A version that running planners have contested for two minutes must not *)
(* go live just because they fall silent.                                  *)
SilencePublishesNothing ==
    [][\A z \in Changed, p \in Planners :
          reporting = {p} /\ ~IsByJob /\ copies[z][p].version = live'[z] /\ live'[z] # Clean(repo.main)
              => copies[z][p].standing # "outvoted"]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared ==
    [branch    |-> source.branch,
     last      |-> source.last,
     rejected  |-> source.rejected,
     reporting |-> reporting,
     zones     |-> [z \in AllZones |->
         [version  |-> head[z].version,
          accepted |-> head[z].accepted,
          lineage  |-> IF HasHead(z) THEN source.lineages[head[z].version.commit] ELSE {},
          copies   |-> copies[z],
          planners |-> [p \in Planners |-> Standing(OfferOf(p, z))],
          jobs     |-> {[commit |-> c, standing |-> Standing(JobOffer(c, z))] : c \in Made}]]]
=============================================================================
