/*
 * The safety steps of the lease protocol in a mesh of three nodes with fixed membership.
 *
 * The owner runs the work, and two voters confirm its lease. The work moves to voter 0, which is
 * no restriction because the voters are symmetric. Every time is a countdown in ticks, so a run
 * can last indefinitely. A message is lost if the next one overwrites it, and can be delayed for
 * any time. A message whose hold time has passed is equivalent to a lost one.
 *
 * To verify the model, and to print a counterexample:
 *
 *   spin -DNO_HALT -a lease.pml && gcc -DSAFETY -o pan pan.c && ./pan -m100000
 *   spin -DNO_HALT -t -p -g lease.pml
 *
 * Each of these switches removes one step, and leads to a counterexample:
 *
 *   HOLD_FROM_ECHO        The owner counts the hold time from the arrival of the echo.
 *   NO_HALT               The owner does not halt if an actor is still running.
 *   CONFIRM_REVOKED       A voter keeps confirming a member that it has revoked.
 *   NO_EXPIRY             A vote counts before the voter's confirmations have expired.
 *   NO_MAJORITY           A node's own vote is sufficient.
 *   NO_REVOCATION_ON_DOWN A node does not revoke a member that something else has downed.
 *   NO_GATE               Assigned work starts immediately.
 *
 * With FIND_TAKEOVER, a takeover counts as an error, which proves that one is reachable.
 */

#define HOLD 3
#define STOP_MARGIN 1 /* The part of a hold time that is left for stopping the actors. */
#define MISSING 15

#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define COUNT_DOWN(time) time = ((time) > 0 && (time) != MISSING -> (time) - 1 : (time))

mtype = { RUNNING, STOPPING, STOPPED, HALTED };

/* A timestamp of the owner appears as the time that is left of a hold that began then. */
typedef Voter {
  byte request;        /* The timestamp in the owner's heartbeat that is in flight. */
  byte latest;         /* The timestamp in Peer.request. */
  byte sinceArrival;   /* The rest of a hold that began at Peer.requestedAt. */
  byte granted = HOLD; /* Peer.grantedUntil. */
  byte echo;           /* The timestamp in the echo that is in flight. */
  bool revoked;        /* Peer.revoked. */
  bool seesDown
};

Voter voter[2];

/* The owner and one voter are a majority, so the lease ends with the latest confirmation. */
byte lease = HOLD;
mtype owner = RUNNING;

/* The vote of voter 1 in flight, which does not age, and its ballot on voter 0. */
byte vote = MISSING;
byte ballot = MISSING;

bool stopped; /* Revocation.stopped on voter 0. */
bool tookOver;

#ifdef CONFIRM_REVOKED
#define CONFIRMS(v) true
#else
#define CONFIRMS(v) (!voter[v].revoked)
#endif

#if defined(NO_EXPIRY)
#define HAS_EXPIRED (ballot != MISSING)
#elif defined(NO_MAJORITY)
#define HAS_EXPIRED (voter[0].granted == 0)
#else
#define HAS_EXPIRED (voter[0].granted == 0 && ballot == 0)
#endif

#ifdef NO_GATE
#define HAVE_ALL_STOPPED true
#else
#define HAVE_ALL_STOPPED (!voter[0].revoked || stopped)
#endif

/* Pekko removes the owner and reassigns its work once all other members have seen it down. */
#define IS_ASSIGNED (voter[0].seesDown && voter[1].seesDown)

inline age(v) {
  COUNT_DOWN(voter[v].request);
  COUNT_DOWN(voter[v].latest);
  COUNT_DOWN(voter[v].sinceArrival);
  COUNT_DOWN(voter[v].granted);
  COUNT_DOWN(voter[v].echo)
}

/* Holder.update. Timers are punctual, so the model has no paused process. */
inline applyDeadlines() {
  if
  :: owner == RUNNING && lease <= STOP_MARGIN -> owner = STOPPING
#ifndef NO_HALT
  :: owner == STOPPING && lease == 0 -> owner = HALTED
#endif
  :: (owner == STOPPING || owner == STOPPED) && lease > STOP_MARGIN -> owner = RUNNING
  :: else
  fi
}

inline stepOfVoter(v) {
  if
  :: d_step { /* Peer.onRequest */
       voter[v].request > 0 ->
       voter[v].latest = voter[v].request;
       voter[v].sinceArrival = HOLD;
       voter[v].request = 0
     }
  :: d_step { /* Peer.respond */
       voter[v].latest > 0 && CONFIRMS(v) ->
       voter[v].granted = MAX(voter[v].granted, voter[v].sinceArrival);
       voter[v].echo = voter[v].latest
     }
  :: d_step { /* Holder.onConfirmed */
       voter[v].echo > 0 ->
#ifdef HOLD_FROM_ECHO
       lease = HOLD;
#else
       lease = MAX(lease, voter[v].echo);
#endif
       voter[v].echo = 0;
       applyDeadlines()
     }
  :: d_step { /* Any accusation, right or wrong, or the vote of another node. */
       !voter[v].revoked -> voter[v].revoked = true
     }
  :: d_step { /* Revocations.onView, after anyone has downed the owner at any time. */
       !voter[v].seesDown ->
       voter[v].seesDown = true;
#ifndef NO_REVOCATION_ON_DOWN
       voter[v].revoked = true
#endif
     }
  fi
}

active proctype mesh() {
  do
  :: d_step { /* One tick passes. */
       age(0);
       age(1);
       COUNT_DOWN(lease);
       COUNT_DOWN(ballot);
       applyDeadlines()
     }
  :: d_step { /* LeaseProtocol.sendRound */
       owner != HALTED -> voter[0].request = HOLD; voter[1].request = HOLD
     }
  :: d_step { /* The actors terminate, which a blocked handler can delay indefinitely. */
       owner == STOPPING -> owner = STOPPED
     }
  :: stepOfVoter(0)
  :: stepOfVoter(1)
  :: d_step { /* Revocation.vote */
       voter[1].revoked -> vote = voter[1].granted
     }
  :: d_step { /* Revocations.onVote */
       vote != MISSING -> voter[0].revoked = true; ballot = MIN(ballot, vote); vote = MISSING
     }
  :: d_step { /* Revocations.update */
       voter[0].revoked && !stopped && HAS_EXPIRED -> stopped = true
     }
  :: d_step { /* Takeovers.proceed. The successor's own lease could only delay this step. */
       IS_ASSIGNED && HAVE_ALL_STOPPED && !tookOver -> tookOver = true
     }
#ifdef FIND_TAKEOVER
  :: tookOver -> assert(!tookOver)
#else
  :: tookOver && (owner == RUNNING || owner == STOPPING) -> assert(!tookOver)
#endif
  od
}
