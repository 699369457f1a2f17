/*
 * The safety of the lease protocol while nodes join and leave.
 *
 * The owner runs the work, and Pekko can down and remove it at any time. The successor is any
 * other node, which also covers a successor that adopts another node's Vote.stopped. Only these
 * two nodes have views, which they update one member at a time, as LeaseActor does.
 *
 * This model builds on lease.pml, which shows that a confirmation expires on the owner first. A
 * voter therefore has one state: whether it has revoked the owner and its confirmations have
 * expired. Until then, it supports the owner, and afterward the successor has its vote. A lost or
 * delayed message could only end the lease sooner, or delay the takeover. The timeouts in
 * Revocation.hasExpiredOnAll and Revocations.areKnown stand for the expiry of all confirmations.
 *
 * Each of these switches removes one step, and leads to a counterexample:
 *
 *   NO_CONVERGENCE    The leader changes the voters before all members have seen the last change.
 *   IGNORE_PENDING    A joining or leaving member does not count against a group.
 *   COUNT_PENDING     A joining or leaving member counts for a group.
 *   NO_COUNTS_FLAG    The vote of a new member counts while the owner may still excuse it.
 *   NO_FREEZE         The electorate of a revocation follows the views after the owner is down.
 *   NO_WAIT_FOR_ALL   After the removal, a node waits only for its own confirmations.
 *   NO_FORMER_VOTERS  After the removal, a node waits only for the members that are still up.
 *   NO_LEFT_FLAG      A member that has left gracefully is ignored like one that was removed.
 *   NO_WAIT_FOR_DOWN  A majority of votes ends the wait although the owner is still up.
 *   JOINER_TALLIES    A node that may not know all voters trusts a majority of those that it knows.
 *   JOINER_TRUSTS_ALL A node that may not know all voters waits only for those that it knows.
 *   NO_WAIT_FOR_PEERS A new node starts work before it has heard from every member that is up.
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
bool late[N];    /* The node joined after the removal, so it has no revocation of its own. */

/* The state of the successor. */
bool unseen[N];      /* It has yet to apply this part of the gossip that moved it to up. */
bool knowsVoters;    /* Revocation.knowsVoters. */
bool ignoresLeaver;  /* Peer.revoked && !Peer.left, for the leaver. */
bool stopped;        /* Revocation.stopped. */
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

/* Whether the longest hold time may have passed since the removal. */
#define HAS_EXPIRED(n) (gossip.at[n] == ABSENT || expired[n])
#define TIMED_OUT (HAS_EXPIRED(1) && HAS_EXPIRED(2) && HAS_EXPIRED(3) && HAS_EXPIRED(4))

/* Revocation.hasExpiredOnAll. Sets result. */
inline hasExpiredOnAll() {
#ifdef JOINER_TRUSTS_ALL
  result = electorate.at[OWNER] != ABSENT;
#else
  result = knowsVoters;
#endif
#if !defined(NO_WAIT_FOR_ALL) && !defined(NO_FORMER_VOTERS)
  EACH(i) {
    result = result && (i == OWNER || !IS_MEMBER(electorate.at[i]) || expired[i] ||
                        (i == LEAVER && ignoresLeaver))
  }
#endif
  result = (result || TIMED_OUT) && expired[successor];
#ifndef NO_WAIT_FOR_ALL
  EACH(i) { result = result && (successorView.at[i] != UP || expired[i]) }
#endif
}

/* Revocations.areKnown on a successor that has received no vote. Sets result. */
inline areKnown() {
  result = true;
#ifndef NO_WAIT_FOR_PEERS
  EACH(i) { result = result && (successorView.at[i] != UP || late[i] || TIMED_OUT) }
#endif
}

/*
 * Whether a successor that knows of no revocation holds its lease. The earlier members would
 * send it their votes, so only another late joiner can support it. Sets result.
 */
inline holdsLeaseUninformed() {
  inFavor = 0;
  against = 0;
  ofLowest = NOBODY;
  EACH(i) {
    node = (lowest + i) % N;
    if
    :: successorView.at[node] == UP ->
       inFavor = inFavor + late[node];
       against = against + !late[node];
       ofLowest = (ofLowest == NOBODY -> node : ofLowest)
    :: else
    fi
  }
  result = inFavor > against || (inFavor == against && late[ofLowest])
}

/* Voters.update on the owner, which stops permanently if it sees itself down. */
inline ownerSees(n) {
  excused[n] = excused[n] || (ownerView.at[n] == ABSENT && gossip.at[n] == JOINING);
  ownerView.at[n] = gossip.at[n]
}

/* Peer.left, for the leaver that is about to disappear from the successor's view. */
#ifdef NO_LEFT_FLAG
#define HAS_LEFT false
#else
#define HAS_LEFT (successorView.at[LEAVER] == EXITING && successorView.at[successor] == UP)
#endif

/* Revocations.onView */
inline successorSees(n) {
  ignoresLeaver = ignoresLeaver || (n == LEAVER && gossip.at[n] == REMOVED && !HAS_LEFT);
  unseen[n] = false;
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

/* Convergence does not wait for a joining successor, which can therefore skip views. */
#ifdef NO_CONVERGENCE
#define CONVERGED true
#else
#define CONVERGED \
  ((gossip.at[OWNER] != UP || SEEN_BY(ownerView)) && \
   (gossip.at[successor] != UP || SEEN_BY(successorView)))
#endif

/* The conditions under which Revocations.update trusts a majority of the votes. */
#ifdef NO_WAIT_FOR_DOWN
#define IS_DOWN true
#else
#define IS_DOWN (successorView.at[OWNER] != UP)
#endif
#ifdef JOINER_TALLIES
#define KNOWS_VOTERS (electorate.at[OWNER] != ABSENT)
#else
#define KNOWS_VOTERS knowsVoters
#endif

/* The leader's actions. A member that is down stays until it is unreachable. */
inline lead(removesOwner) {
  isAlone = gossip.at[OWNER] == UP;
  result = gossip.at[successor] == JOINING;
  EACH(i) {
    isAlone = isAlone && (i == OWNER || gossip.at[i] == ABSENT || gossip.at[i] == JOINING);
    stance = (gossip.at[i] == JOINING -> UP
              : (gossip.at[i] == LEAVING -> EXITING
              : (gossip.at[i] == EXITING -> REMOVED : gossip.at[i])));
    gossip.at[i] = stance;
    unseen[i] = unseen[i] || (result && !SEES(successorView, i))
  }
  gossip.at[OWNER] = (removesOwner -> REMOVED : gossip.at[OWNER]);
  unseen[OWNER] = unseen[OWNER] || (result && removesOwner);
  if
  :: isAlone -> EACH(i) { ownerSees(i) }; skip /* The only member that is up is the leader. */
  :: else
  fi
}

inline stepOfNode(n) {
  if
  :: d_step { /* The node joins, and receives the current gossip. */
       n < nodes && gossip.at[n] == ABSENT ->
       gossip.at[n] = JOINING;
       late[n] = gossip.at[OWNER] == REMOVED;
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
    :: members = 3; nodes = 4; hasLeaver = true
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
      knowsVoters = successor < members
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
  :: d_step { CONVERGED && gossip.at[OWNER] == DOWN -> lead(true) }
  :: d_step { /* The removal time passes, which ends all excuses (Voters.isEstablished). */
       EACH(i) { excused[i] = false; counts[i] = counts[i] || gossip.at[i] == UP }
       skip
     }
  :: d_step { /* The successor has been up for the removal time, and the owner is not down. */
       !knowsVoters && successorView.at[successor] == UP && successorView.at[OWNER] == UP ->
       result = true;
       EACH(i) { result = result && !unseen[i] }
       knowsVoters = result
     }
  :: d_step { /* Revocations.update, with a majority of the votes */
       !stopped && IS_DOWN && KNOWS_VOTERS ->
       tally(electorate, successor, ON_REMOVAL);
       stopped = result
     }
  :: d_step { /* Revocations.update, after the removal */
       !stopped && successorView.at[OWNER] == REMOVED -> hasExpiredOnAll(); stopped = result
     }
  :: d_step { /* Takeovers.proceed, here or on a node that has adopted Vote.stopped. */
       stopped && !tookOver && gossip.at[OWNER] == REMOVED -> tookOver = true
     }
  :: d_step { /* Takeovers.proceed on a node that knows of no revocation. */
       !tookOver && late[successor] && successorView.at[successor] == UP ->
       holdsLeaseUninformed();
       tookOver = result;
       areKnown();
       tookOver = tookOver && result
     }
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
