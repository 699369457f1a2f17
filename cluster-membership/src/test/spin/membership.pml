/*
 * The safety of the lease protocol while up to two nodes join, or one member leaves.
 *
 * The owner runs the work, and Pekko can down and remove it at any time. The successor is any
 * other node, which also covers a successor that adopts another node's Vote.stopped. Only these
 * two nodes have views, which they update one member at a time, as LeaseActor does.
 *
 * This model builds on lease.pml, which shows that a confirmation expires on the owner first. A
 * voter therefore has one state: whether it has revoked the owner and its confirmations have
 * expired. Until then, it supports the owner, and afterward the successor has its vote. A lost or
 * delayed message could only end the lease sooner, or delay the takeover.
 *
 * Each of these switches removes one step, and leads to a counterexample:
 *
 *   NO_CONVERGENCE    The leader changes the voters before all members have seen the last change.
 *   IGNORE_PENDING    A joining or leaving member does not count against a group.
 *   COUNT_PENDING     A joining or leaving member counts for a group.
 *   NO_COUNTS_FLAG    The vote of a new member counts while the owner may still excuse it.
 *   NO_FREEZE         The electorate of a revocation follows the views after the owner is down.
 *   NO_WAIT_FOR_ALL   After the removal, a node waits only for its own confirmations.
 *
 * Each of these switches drops an assumption that the code does not enforce, and also leads to a
 * counterexample:
 *
 *   LEAVER_CONFIRMS   A leaving member's confirmation can outlast the removal of the owner.
 *   LATE_DOWN         New voters can be added between the end of the owner's lease and its down.
 *   JOINER_UNINFORMED A node that joins after the removal can miss all heartbeats with the vote.
 *   JOINER_SKIPS      A joining node can skip views, because convergence does not include it.
 *
 * With FIND_TAKEOVER, a takeover counts as an error, which proves that one is reachable.
 */

#define N 5
#define OWNER 0
#define LEAVER 2
#define NOBODY N
#define EACH(i) for (i : 0 .. N - 1)

mtype = { JOINING, UP, LEAVING, EXITING, DOWN, REMOVED, FOR, ABSTAINS, AGAINST };
#define ABSENT 0

/* The configuration, which is chosen at the start. The joiners follow the initial members. */
byte members, nodes, successor;
byte lowest; /* The node with the lowest address. The others follow it in cyclic order. */
bool hasLeaver;

/* The status of each node. */
typedef View { mtype at[N] };

View gossip;
View ownerView;
View successorView;
View electorate; /* Revocation.electorate, which is empty if the owner was never in a view. */

bool expired[N]; /* The node has revoked the owner, and its confirmations have expired. */
bool excused[N]; /* Confirmation.excusedUntil on the owner has not passed. */
bool counts[N];  /* Vote.counts. */
bool changedAfterDown;
bool stopped;    /* Revocation.stopped on the successor. */
bool tookOver;

/* Temporary values, which are not part of the state. */
hidden byte i, node, stance, inFavor, against, ofLowest, isAlone, result;

#define IS_MEMBER(status) ((status) != ABSENT && (status) != REMOVED)

/* Electorate.effective */
#if defined(IGNORE_PENDING)
#define HAS_WEIGHT(status) ((status) == UP)
#elif defined(COUNT_PENDING)
#define HAS_WEIGHT(status) ((status) != EXITING)
#else
#define HAS_WEIGHT(status) ((status) == UP || ((status) != EXITING && stance == AGAINST))
#endif

/* The questions that a tally answers, and the stance of a node on each. */
#define ON_LEASE 0   /* Does the owner hold its lease? */
#define ON_HALF 1    /* Is the owner a deciding half of the mesh, apart from the new members? */
#define ON_REMOVAL 2 /* Has the owner's lease ended? */
#define SUPPORT (!expired[node] -> FOR : (excused[node] -> ABSTAINS : AGAINST))
#define OPPOSITION (excused[node] || ownerView.at[node] == JOINING -> ABSTAINS : AGAINST)
#ifdef NO_COUNTS_FLAG
#define BALLOT (expired[node] -> FOR : AGAINST)
#else
#define BALLOT (expired[node] -> (counts[node] -> FOR : ABSTAINS) : AGAINST)
#endif

/* Electorate.count with the strategy keep-majority. Sets result. */
inline tally(view, self, question) {
  isAlone = view.at[self] == UP;
  EACH(i) { isAlone = isAlone && (i == self || !IS_MEMBER(view.at[i]) || view.at[i] == JOINING) }
  inFavor = 0;
  against = 0;
  ofLowest = ABSTAINS;
  EACH(i) {
    node = (lowest + i) % N;
    if
    :: !IS_MEMBER(view.at[node]) || (isAlone && node != self) -> stance = ABSTAINS
    :: else ->
       stance = (question == ON_LEASE -> SUPPORT : (question == ON_HALF -> OPPOSITION : BALLOT));
       stance = (node == OWNER -> (question == ON_REMOVAL -> AGAINST : FOR)
                 : (HAS_WEIGHT(view.at[node]) -> stance : ABSTAINS))
    fi;
    inFavor = inFavor + (stance == FOR);
    against = against + (stance == AGAINST);
    ofLowest = (ofLowest == ABSTAINS -> stance : ofLowest)
  }
  result = inFavor > against || (inFavor == against && ofLowest == FOR)
}

/* Revocation.hasExpiredOnAll. Sets result. */
inline hasExpiredOnAll() {
  result = expired[successor];
#ifndef NO_WAIT_FOR_ALL
  EACH(i) { result = result && (successorView.at[i] != UP || expired[i]) }
#endif
}

/*
 * Whether a successor that knows of no revocation holds its lease. The initial members would
 * send it their votes, so only the other joiner can support it. Sets result.
 */
inline holdsLeaseUninformed() {
  inFavor = 0;
  against = 0;
  ofLowest = NOBODY;
  EACH(i) {
    node = (lowest + i) % N;
    if
    :: successorView.at[node] == UP ->
       inFavor = inFavor + (node >= members);
       against = against + (node < members);
       ofLowest = (ofLowest == NOBODY -> node : ofLowest)
    :: else
    fi
  }
  result = inFavor > against || (inFavor == against && ofLowest >= members)
}

/* Voters.update on the owner, which stops for good if it sees itself down. */
inline ownerSees(n) {
  excused[n] = excused[n] || (ownerView.at[n] == ABSENT && gossip.at[n] == JOINING);
  ownerView.at[n] = gossip.at[n]
}

/* Revocation.onSeen */
inline successorSees(n) {
  successorView.at[n] = gossip.at[n];
#ifdef NO_FREEZE
  electorate.at[n] = (IS_MEMBER(successorView.at[OWNER]) -> gossip.at[n] : electorate.at[n])
#else
  electorate.at[n] = (successorView.at[OWNER] == UP -> gossip.at[n] : electorate.at[n])
#endif
}

/* The first view of a successor that joins. */
inline welcomeSuccessor() {
  EACH(i) {
    successorView.at[i] = gossip.at[i];
    electorate.at[i] = (gossip.at[OWNER] == REMOVED -> ABSENT : gossip.at[i])
  }
  skip /* Spin cannot end a d_step with a loop. */
}

#define SEES(view, n) (view.at[n] == gossip.at[n])
#define SEEN_BY(view) \
  (SEES(view, 0) && SEES(view, 1) && SEES(view, 2) && SEES(view, 3) && SEES(view, 4))

#ifdef JOINER_SKIPS
#define SUCCESSOR_CONVERGES (gossip.at[successor] == UP)
#define MAY_JOIN true
#else
#define SUCCESSOR_CONVERGES (gossip.at[successor] != ABSENT)
#define MAY_JOIN (gossip.at[OWNER] != DOWN || !changedAfterDown)
#endif

#ifdef NO_CONVERGENCE
#define CONVERGED true
#else
#define CONVERGED \
  ((gossip.at[OWNER] != UP || SEEN_BY(ownerView)) && \
   (!SUCCESSOR_CONVERGES || SEEN_BY(successorView)))
#endif

#ifdef LEAVER_CONFIRMS
#define MAY_REMOVE true
#else
#define MAY_REMOVE (!hasLeaver || expired[LEAVER])
#endif

/* The leader's actions. A member that is down stays until it is unreachable. */
inline lead(removesOwner) {
  isAlone = gossip.at[OWNER] == UP;
  EACH(i) {
    isAlone = isAlone && (i == OWNER || gossip.at[i] == ABSENT || gossip.at[i] == JOINING);
    stance = (gossip.at[i] == JOINING -> UP
              : (gossip.at[i] == LEAVING -> EXITING
              : (gossip.at[i] == EXITING -> REMOVED : gossip.at[i])));
    changedAfterDown = changedAfterDown || (gossip.at[OWNER] == DOWN && stance != gossip.at[i]);
    gossip.at[i] = stance
  }
  gossip.at[OWNER] = (removesOwner -> REMOVED : gossip.at[OWNER]);
  if
  :: isAlone -> EACH(i) { ownerSees(i) }; skip /* The only member that is up is the leader. */
  :: else
  fi
}

inline stepOfNode(n) {
  if
  :: d_step { /* The node joins, and receives the current gossip. */
       n < nodes && gossip.at[n] == ABSENT && MAY_JOIN ->
       gossip.at[n] = JOINING;
       if
       :: n == successor -> welcomeSuccessor()
       :: else
       fi
     }
  :: d_step {
       gossip.at[OWNER] == UP && !SEES(ownerView, n) -> ownerSees(n)
     }
  :: d_step {
       gossip.at[successor] != ABSENT && !SEES(successorView, n) ->
       successorSees(n)
     }
  :: d_step { n != OWNER && gossip.at[n] != ABSENT && !expired[n] -> expired[n] = true }
  :: d_step { /* The owner receives the node's first confirmation, and acknowledges it. */
       ownerView.at[n] != ABSENT && !counts[n] && !expired[n] ->
       excused[n] = false;
       counts[n] = true
     }
  fi
}

active proctype mesh() {
  atomic {
    if
    :: members = 1; nodes = 3
    :: members = 2; nodes = 4
    :: members = 3; nodes = 3; hasLeaver = true
    :: members = 4; nodes = 4; hasLeaver = true
    :: members = 3; nodes = 5
    fi;
    if
    :: successor = 1
    :: nodes > members -> successor = nodes - 1
    fi;
    do
    :: lowest < nodes - 1 -> lowest++
    :: break
    od;
    d_step {
      for (i : 0 .. members - 1) {
        gossip.at[i] = UP;
        ownerView.at[i] = UP;
        successorView.at[i] = (successor < members -> UP : ABSENT);
        electorate.at[i] = successorView.at[i];
        counts[i] = true
      }
      skip
    }
  }
  do
  :: stepOfNode(0)
  :: stepOfNode(1)
  :: stepOfNode(2)
  :: stepOfNode(3)
  :: stepOfNode(4)
  :: d_step { hasLeaver && gossip.at[LEAVER] == UP -> gossip.at[LEAVER] = LEAVING }
  :: d_step { /* Anyone downs the owner. Downing a deciding half is a documented limit. */
       gossip.at[OWNER] == UP ->
       tally(ownerView, OWNER, ON_HALF);
       gossip.at[OWNER] = (result -> UP : DOWN)
     }
  :: d_step { CONVERGED -> lead(false) }
  :: d_step { CONVERGED && gossip.at[OWNER] == DOWN && MAY_REMOVE -> lead(true) }
  :: d_step { /* The removal time passes, which ends all excuses (Voters.isEstablished). */
       EACH(i) { excused[i] = false; counts[i] = counts[i] || gossip.at[i] == UP }
       skip
     }
  :: d_step { /* Revocation.hasExpired, after which Revocations.downIfDue downs the owner. */
       !stopped && electorate.at[OWNER] != ABSENT && gossip.at[successor] != ABSENT ->
       tally(electorate, successor, ON_REMOVAL);
       stopped = result;
#ifndef LATE_DOWN
       gossip.at[OWNER] = (stopped && gossip.at[OWNER] == UP -> DOWN : gossip.at[OWNER])
#endif
     }
  :: d_step { /* Revocations.update, after the removal */
       !stopped && successorView.at[OWNER] == REMOVED -> hasExpiredOnAll(); stopped = result
     }
  :: d_step { /* Takeovers.proceed */
       stopped && !tookOver && gossip.at[OWNER] == REMOVED && successorView.at[successor] == UP ->
       tookOver = true
     }
#ifdef JOINER_UNINFORMED
  :: d_step { /* Takeovers.proceed on a node that knows of no revocation. */
       !tookOver && electorate.at[OWNER] == ABSENT && successorView.at[successor] == UP ->
       holdsLeaseUninformed();
       tookOver = result
     }
#endif
  :: d_step { /* The owner can run the work whenever it holds its lease. */
       tookOver ->
#ifdef FIND_TAKEOVER
       assert(!tookOver)
#else
       tally(ownerView, OWNER, ON_LEASE);
       assert(!result)
#endif
     }
  od
}
