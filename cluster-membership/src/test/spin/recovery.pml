/*
 * The recovery of a mesh that has lost its majority, and the formation of a new mesh.
 *
 * No two meshes may hold leases, and a node may exit only if it was downed or its mesh was
 * replaced. Any group of nodes can respond to a probe, and gossip can be delayed indefinitely,
 * which covers all partitions. A member can lose its lease at any time, and a removed member can
 * keep running. A run has at most EVENTS restarts, lost disks, joins, removals and quorums.
 *
 * The model assumes that a node saves its view and its pledges before any other node sees them,
 * that no disk with a pledge is lost, and that the confirmations of dead processes expire before a
 * removal by vote. It has no probation, and a later incarnation has a higher address.
 *
 * Each of these switches removes one step, and leads to a counterexample:
 *
 *   JOIN_WITHOUT_LEASE  A process joins through a member that has no lease.
 *   OWN_LIST_ONLY       A quorum of the candidate's own member list is sufficient.
 *   COUNT_EMPTY_DISK    A process without a saved list counts as present.
 *   COUNT_NEW_MEMBER    A member counts, and can be the candidate, before all have seen it up.
 *   NO_RECOVERY_PLEDGE  A recovery needs no pledges.
 *   NO_FORMATION_PLEDGE The formation of a new mesh needs no pledges.
 *   JOIN_DOWNS          A join at the same address downs the former process without a vote.
 *   JOIN_ENDS_PLEDGES   A process clears its pledges before it is up.
 *   PROBE_BEFORE_WAIT   The candidate uses a probe from before the confirmations expired.
 *   STALE_PROBE         The candidate uses a probe from before the last change of its view.
 *   NO_VOTES            The candidate downs members without the votes of the other survivors.
 *   EXIT_ON_ANY_LEASE   A node exits if any member with a lease lacks it.
 *   EXIT_ON_NEWER_LIST  A node exits if a list that lacks it is newer, which any list can be.
 *
 * With FIND_TAKEOVER, it counts as an error if the only survivor of three members regains its lease
 * by a recovery, which proves that this is reachable. -DNODES=4 and -DEVENTS=5 widen the search.
 * HEAR_REVOKED accepts gossip from a revoked member, and has a counterexample with -DNODES=4.
 */

#define N 4
#ifndef NODES
#define NODES 3
#endif
#ifndef EVENTS
#define EVENTS 4
#endif
#define EACH(i) for (i : 0 .. NODES - 1)

/* A set of names or processes is a bit mask. Bit n + 4 * k is incarnation k of the name n. */
#define BIT(n) (1 << (n))
#define HAS(set, part) (((set) & (part)) != 0)
#define INCARNATIONS(names) ((names) * (1 + BIT(N) + BIT(2 * N)))
#define LOWEST(set) ((set) & -(set))

/* The sets only grow, so gossip merges them. After a restart, they are the saved member list. */
typedef View { short joined, up, down, removed };

View view[N];
short process[N];   /* The current incarnation. */
short revoked[N];   /* Peer.revoked. */
short lingering[N]; /* The dead processes whose confirmations of this node have not expired. */
short missing[N];   /* The members that this candidate has decided to down. */
byte pledges[N];    /* KnownMesh.pledges. */
bool settled[N];    /* The node has seen convergence since it moved to up. */
short excluded;     /* The processes that were downed, or whose mesh was replaced. */
byte leases;        /* The nodes that hold a lease if all of their links work. */
byte events = EVENTS;
#ifdef FIND_TAKEOVER
bool recovered;
#endif

/* The parameters of one step: the acting node, a second node, and the names that respond. */
byte n, m, group;

/* Temporary values, which are not part of the state. */
hidden byte i, j, result, ok;
hidden short supporters, inFavor, against, rest, subjects, winsTie;

#define MEMBERS(k) (view[k].joined & ~view[k].removed)
#define ACTIVE(k) (view[k].joined & ~view[k].down)
#define VOTERS(k) (view[k].up & ~view[k].down)
#define IS_MEMBER(k) HAS(view[k].joined, process[k])
#define IS_UP(k) HAS(view[k].up, process[k])
#define KNOWS(k, other) (IS_MEMBER(k) && HAS(ACTIVE(k), process[other]))
#define CONFIRMS(k, holder) \
  (KNOWS(k, holder) && !HAS(revoked[k], process[holder]) && !HAS(revoked[holder], process[k]))
#define AGREE(k, l) \
  (view[k].joined == view[l].joined && view[k].up == view[l].up && \
   view[k].down == view[l].down && view[k].removed == view[l].removed)

/* Electorate.count and KnownMeshes.hasQuorum on the view or list of a node. Sets result. */
inline tally(k, pending) {
  inFavor = VOTERS(k) & supporters & ~(pending);
  against = MEMBERS(k) & ~supporters;
  winsTie = HAS(inFavor, LOWEST(inFavor | against));
  do
  :: inFavor != 0 && against != 0 -> /* One voter of each side is discarded. */
     inFavor = inFavor & (inFavor - 1);
     against = against & (against - 1)
  :: else -> break
  od;
  result = inFavor != 0 || (against == 0 && winsTie)
}

/* Updates leases and settled. */
inline findLeases() {
  leases = 0;
  EACH(j) {
    if
    :: IS_UP(j) ->
       rest = VOTERS(j);
       EACH(i) { rest = rest & ~(AGREE(i, j) -> INCARNATIONS(BIT(i)) : 0) }
       settled[j] = settled[j] || rest == 0;
       supporters = lingering[j];
       EACH(i) { supporters = supporters | (CONFIRMS(i, j) -> process[i] : 0) }
       supporters = supporters & ~revoked[j];
       tally(j, 0);
       leases = leases | (result << j)
    :: else
    fi
  }
}

inline clearView(k) {
  view[k].joined = 0;
  view[k].up = 0;
  view[k].down = 0;
  view[k].removed = 0;
  settled[k] = false
}

inline onViewChanged(k) {
  revoked[k] = revoked[k] | view[k].down;
  excluded = excluded | view[k].down;
#ifndef STALE_PROBE
  missing[k] = 0
#endif
}

/* Pekko ignores gossip from a member that the recipient has marked as unreachable. */
#ifdef HEAR_REVOKED
#define SENDERS(k) MEMBERS(k)
#else
#define SENDERS(k) (MEMBERS(k) & ~revoked[k])
#endif

inline receiveGossip() {
  view[n].joined = view[n].joined | view[m].joined;
  view[n].up = view[n].up | view[m].up;
  view[n].down = view[n].down | view[m].down;
  view[n].removed = view[n].removed | view[m].removed;
#ifdef JOIN_ENDS_PLEDGES
  pledges[n] = 0;
#else
  pledges[n] = (IS_UP(n) -> 0 : pledges[n]);
#endif
  onViewChanged(n)
}

#ifdef COUNT_EMPTY_DISK
#define HAS_LIST(k) true
#else
#define HAS_LIST(k) (view[k].joined != 0)
#endif

#ifdef COUNT_NEW_MEMBER
#define IS_SETTLED(k) true
#else
#define IS_SETTLED(k) settled[k]
#endif
#define PENDING(k) (IS_SETTLED(k) -> 0 : INCARNATIONS(BIT(k)))

#ifdef OWN_LIST_ONLY
#define CHECKS_LIST(k) (k == n)
#else
#define CHECKS_LIST(k) (HAS(group, BIT(k)) && view[k].joined != 0)
#endif

/* Sets ok if the group is present and a quorum. Other responders could only prevent that. */
inline probe() {
  ok = true;
  supporters = 0;
  EACH(i) {
    if
    :: !HAS(group, BIT(i))
    :: else ->
       ok = ok && (IS_MEMBER(i) -> KNOWS(i, n) && KNOWS(n, i) : HAS_LIST(i));
       supporters = supporters | (HAS(pledges[i], ~group) -> 0 : INCARNATIONS(BIT(i)))
    fi
  }
  EACH(i) {
    if
    :: ok && CHECKS_LIST(i) -> tally(i, PENDING(i)); ok = result
    :: else
    fi
  }
}

#if defined(NO_RECOVERY_PLEDGE)
#define TAKES_PLEDGES (!IS_MEMBER(n))
#elif defined(NO_FORMATION_PLEDGE)
#define TAKES_PLEDGES IS_MEMBER(n)
#else
#define TAKES_PLEDGES true
#endif

#define HAVE_EXPIRED ((lingering[0] | lingering[1] | lingering[2] | lingering[3]) == 0)
#ifdef PROBE_BEFORE_WAIT
#define MAY_PROBE (IS_MEMBER(n) || HAVE_EXPIRED)
#define MAY_DOWN HAVE_EXPIRED
#else
#define MAY_PROBE HAVE_EXPIRED
#define MAY_DOWN true
#endif

/* RecoveryRule on a member, and FormationRule on an unjoined process. */
inline recoverOrForm() {
  probe();
  if
  :: ok ->
     rest = ACTIVE(n);
     EACH(i) {
       if
       :: HAS(group, BIT(i)) && IS_MEMBER(i) -> rest = rest & ~process[i]
       :: HAS(group, BIT(i)) && !IS_MEMBER(i) && TAKES_PLEDGES -> pledges[i] = pledges[i] | BIT(n)
       :: else
       fi
     }
     if
     :: IS_MEMBER(n) ->
        missing[n] = rest;
        EACH(i) { /* A candidate that was removed replaces the mesh that removed it. */
          excluded = excluded | (HAS(excluded, process[n]) -> view[i].joined & ~ACTIVE(n) : 0)
        }
     :: else ->
        EACH(i) { excluded = excluded | view[i].joined }
        clearView(n);
        view[n].joined = process[n];
        view[n].up = process[n];
        pledges[n] = 0
     fi;
     events = events - (rest != 0)
  :: else
  fi
}

/* Downs the subjects if all supporters vote. A vote also reveals a revocation of its recipient. */
inline downWithVotes() {
  rest = supporters;
  EACH(i) { rest = rest & ~(CONFIRMS(i, n) -> process[i] : 0) }
  if
  :: rest == 0 ->
     view[n].down = view[n].down | subjects;
     EACH(i) { revoked[i] = revoked[i] | (HAS(supporters, process[i]) -> subjects : 0) }
     onViewChanged(n)
  :: else
  fi
}

#ifdef JOIN_WITHOUT_LEASE
#define ADMITS(k) IS_UP(k)
#else
#define ADMITS(k) HAS(leases, BIT(k))
#endif

#define WAS_REMOVED HAS(view[j].removed, process[i])
#define ARE_DISJOINT (!HAS(MEMBERS(i), MEMBERS(j)))

/* The evidence from node j on which node i exits. */
#if defined(EXIT_ON_ANY_LEASE)
#define EXITS (IS_MEMBER(i) && HAS(leases, BIT(j)))
#elif defined(EXIT_ON_NEWER_LIST)
#define EXITS (IS_UP(i) && IS_UP(j))
#else
#define EXITS (WAS_REMOVED || (IS_MEMBER(i) && HAS(leases, BIT(j)) && ARE_DISJOINT))
#endif

inline check() {
  findLeases();
#ifdef FIND_TAKEOVER
  assert(!(recovered && HAS(leases, BIT(2)) && MEMBERS(2) == BIT(2)));
#else
  EACH(i) {
    EACH(j) {
      if
      :: IS_MEMBER(j) && !HAS(MEMBERS(j), process[i]) ->
         assert(!(HAS(leases, BIT(i)) && HAS(leases, BIT(j)) && (WAS_REMOVED || ARE_DISJOINT)));
#ifndef JOIN_WITHOUT_LEASE /* This switch must violate the first property. */
         assert(!EXITS || HAS(excluded, process[i]))
#endif
      :: else
      fi
    }
  }
#endif
  skip /* Spin cannot end a d_step with a loop. */
}

active proctype mesh() {
  atomic {
    if
    :: group = 3 /* Two members. */
    :: group = 7 /* Three members. */
    fi;
    d_step {
      EACH(i) {
        process[i] = BIT(i);
        view[i].joined = (HAS(group, BIT(i)) -> group : 0);
        view[i].up = view[i].joined;
        settled[i] = HAS(group, BIT(i))
      }
      leases = group;
      group = 0
    }
  }
  do
  :: atomic {
       if :: n = 0 :: n = 1 :: n = 2 :: NODES > 3 -> n = 3 fi;
       if
       :: d_step { /* The process restarts. */
            events > 0 && IS_MEMBER(n) && process[n] < BIT(2 * N) ->
            events--;
            EACH(i) { lingering[i] = lingering[i] | (CONFIRMS(n, i) -> process[n] : 0) }
            process[n] = process[n] << N;
            lingering[n] = 0;
            revoked[n] = 0;
            missing[n] = 0
          }
       :: d_step { /* The disk is lost. */
            events > 0 && !IS_MEMBER(n) && view[n].joined != 0 && pledges[n] == 0 ->
            events--;
            clearView(n)
          }
       :: d_step { n == 0 && !HAVE_EXPIRED -> EACH(i) { lingering[i] = 0 }; skip }
       :: d_step { /* The leader's actions, after convergence. */
            IS_UP(n) && MEMBERS(n) != VOTERS(n) ->
            rest = VOTERS(n);
            EACH(i) { rest = rest & ~(AGREE(i, n) -> process[i] : 0) }
            if
            :: rest == 0 ->
               view[n].up = view[n].joined;
               view[n].removed = view[n].down;
               onViewChanged(n)
            :: else
            fi
          }
       :: d_step { /* The candidate downs the missing members. */
            missing[n] != 0 && MAY_DOWN ->
#ifdef NO_VOTES
            supporters = process[n];
#else
            supporters = ACTIVE(n) & ~missing[n];
#endif
#ifdef FIND_TAKEOVER
            recovered = recovered || (process[n] == BIT(2) && missing[n] == 3);
#endif
            subjects = missing[n];
            downWithVotes();
            missing[n] = 0
          }
       :: events > 0 ->
          group = BIT(n);
          if :: n != 0 -> group = group | 1 :: skip fi;
          if :: n != 1 -> group = group | 2 :: skip fi;
          if :: n != 2 -> group = group | 4 :: skip fi;
          if :: n != 3 && NODES > 3 -> group = group | 8 :: skip fi;
          if
          :: d_step {
               MAY_PROBE && (!IS_MEMBER(n) || (IS_UP(n) && IS_SETTLED(n))) -> recoverOrForm()
             }
          :: d_step { /* A majority removes the other members. */
               IS_UP(n) && HAVE_EXPIRED ->
               supporters = 0;
               EACH(i) { supporters = supporters | (HAS(group, BIT(i)) -> process[i] : 0) }
               tally(n, 0);
               subjects = ACTIVE(n) & ~supporters;
               if
               :: result && subjects != 0 -> downWithVotes(); events = events - (rest == 0)
               :: else
               fi
             }
          :: else
          fi
       :: if :: m = 0 :: m = 1 :: m = 2 :: NODES > 3 -> m = 3 fi;
          if
          :: d_step {
               IS_MEMBER(n) && KNOWS(m, n) && HAS(SENDERS(n), process[m]) && !AGREE(n, m) ->
               receiveGossip()
             }
#ifdef JOIN_DOWNS
          :: d_step {
               events > 0 && !IS_MEMBER(n) && ADMITS(m) && HAS(ACTIVE(m), INCARNATIONS(BIT(n))) ->
               events--;
               view[m].down = view[m].down | (ACTIVE(m) & INCARNATIONS(BIT(n)));
               onViewChanged(m)
             }
#endif
          :: d_step { /* The process joins. At a new address, its predecessor can remain. */
               events > 0 && !IS_MEMBER(n) && ADMITS(m) ->
               events--;
               view[m].joined = view[m].joined | process[n];
               onViewChanged(m);
               clearView(n);
               receiveGossip()
             }
          :: else
          fi
       fi;
       d_step { check(); n = 0; m = 0; group = 0 }
     }
  od
}
