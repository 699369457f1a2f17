/*
 * The safety of the lease protocol while some members are on probation.
 *
 * As in membership.pml, the owner runs the work, anyone can down it at any time, and only the owner
 * and its successor have views. These two observers also record the standings that they have heard.
 * The echoes of the other nodes could only delay a change of standing. At first, only the founder
 * is established. Either two nodes join it, or both observers and a third starting node are up and
 * the owner can leave. The model omits the excuse of a new member, and takeovers without a quorum.
 *
 * Each of these switches removes one step, and leads to a counterexample:
 *
 *   NO_ANCHOR        A majority needs no established member.
 *   NO_ECHOES        A node is established before all members know that it is ready.
 *   NO_WAIT_FOR_STOP A node is established while a member that it has revoked may hold a lease.
 *   ASSUME_STARTING  Every peer counts as starting until its first heartbeat.
 *   LEAVER_IGNORES   A leaving node ignores starting members, which no longer wait for its echo.
 *   LATE_VOTES       A node uses an echo before it applies the votes of the same heartbeat.
 *
 * With FIND_TAKEOVER, a takeover by a minority counts as an error, which proves that one is
 * reachable.
 */

#define N 4
#define OWNER 0
#define SUCCESSOR 1
#define EACH(i) for (i : 0 .. N - 1)

mtype = { JOINING, UP, LEAVING, EXITING, DOWN, REMOVED };
#define ABSENT 0

/* A node can be ready at any time, so only an observer distinguishes STARTING from READY. */
#define UNKNOWN 0 /* The observer has no heartbeat, and assumes that the peer is ready. */
#define STARTING 1
#define READY 2
#define ESTABLISHED 3

typedef Observer {
  mtype view[N];   /* On the successor, Revocation.electorate. */
  byte standing[N] /* Peer.standing, or the observer's own standing. */
};

Observer observer[2];
mtype gossip[N];
bool established[N];
bool warned[N];  /* The successor's echo of READY carries its vote on the owner. */
bool expired[N]; /* The node has revoked the owner, and its confirmations have expired. */
bool stopped;    /* Revocation.stopped on the successor, which then takes over. */
byte lowest;     /* The node with the lowest address, which is chosen for the first tally. */

/* The parameters of one step: a node and an observer. */
byte n, o;

/* Temporary values, which are not part of the state. */
hidden byte i, node, status, supports, inFavor, against, winsTie, hasAnchor, onlyStarting, result;

/* Electorate.count on the owner's lease, or on its removal by the successor. Sets result. */
inline tally(self) {
  inFavor = 0;
  against = 0;
  winsTie = false;
  hasAnchor = false;
#ifdef LEAVER_IGNORES
  onlyStarting = true;
#else
  onlyStarting = observer[self].view[self] == UP;
#endif
  EACH(i) {
    node = (lowest + i) % N;
    status = observer[self].view[node];
    supports = expired[node] == (self == SUCCESSOR);
    if
    :: supports && (status == UP || node == OWNER) ->
       winsTie = winsTie || against == 0;
       inFavor++;
       hasAnchor = hasAnchor || (status == UP && observer[self].standing[node] == ESTABLISHED)
    :: !supports && status != ABSENT ->
       against++;
       onlyStarting = onlyStarting && observer[self].standing[node] == STARTING
    :: else
    fi
  }
  result = inFavor + winsTie > against;
#ifdef NO_ANCHOR
  result = result || (hasAnchor && onlyStarting)
#else
  result = against == 0 || (hasAnchor && (result || onlyStarting))
#endif
}

#ifdef ASSUME_STARTING
#define IS_NEW(k) true
#else
#define IS_NEW(k) (gossip[k] == JOINING && status != ABSENT && status != JOINING)
#endif

/* Voters.update */
inline updateView() {
  status = observer[o].view[o];
  EACH(i) {
    if
    :: i != o && observer[o].view[i] == ABSENT && gossip[i] != ABSENT && IS_NEW(i) ->
       observer[o].standing[i] = STARTING
    :: else
    fi;
    observer[o].view[i] = gossip[i]
  }
  skip /* Spin cannot end a d_step with a loop. */
}

#define IS_VOTER(k) (gossip[k] == UP || gossip[k] == LEAVING)
#define IS_DOWN (gossip[OWNER] == DOWN || gossip[OWNER] == REMOVED)
#define SEES(k, l) (observer[k].view[l] == gossip[l])
#define SEES_ALL(k) (SEES(k, 0) && SEES(k, 1) && SEES(k, 2) && SEES(k, 3))
#define CONVERGED \
  (IS_DOWN || \
   ((!IS_VOTER(OWNER) || SEES_ALL(OWNER)) && (!IS_VOTER(SUCCESSOR) || SEES_ALL(SUCCESSOR))))

/* Probation.isKnownAsReady. A joiner that has no heartbeat from the node may be unknown to it. */
#ifdef NO_ECHOES
#define HAS_ECHOED(k) true
#else
#define HAS_ECHOED(k) \
  (k == n || observer[k].standing[n] == READY || gossip[k] == EXITING || gossip[k] == REMOVED || \
   ((gossip[k] == ABSENT || gossip[k] == JOINING) && observer[k].standing[n] == UNKNOWN))
#endif

/* Whether the node is certain to have a vote on the owner. The owner stops when it gets one. */
#ifdef LATE_VOTES
#define HAS_VOTE (expired[n] || gossip[OWNER] == REMOVED)
#else
#define HAS_VOTE (expired[n] || gossip[OWNER] == REMOVED || warned[n])
#endif
#ifdef NO_WAIT_FOR_STOP
#define HAVE_ALL_STOPPED (!HAS_VOTE || n != OWNER)
#else
#define HAVE_ALL_STOPPED (!HAS_VOTE || (n != OWNER && stopped))
#endif

#define HEARS (n != o && observer[o].view[n] != ABSENT && !(o == OWNER && HAS_VOTE))

active proctype mesh() {
  atomic {
    if
    :: established[SUCCESSOR] = true
    :: established[OWNER] = true
    :: established[2] = true
    :: established[2] = true; gossip[3] = UP /* Three starting nodes are already up. */
    fi;
    d_step {
      EACH(i) { gossip[i] = (established[i] -> UP : gossip[3]) }
      for (node : OWNER .. SUCCESSOR) {
        EACH(i) {
          if
          :: gossip[node] == UP && gossip[i] == UP ->
             observer[node].view[i] = UP;
             observer[node].standing[i] = (established[i] -> ESTABLISHED : STARTING)
          :: else
          fi
        }
      }
      skip
    }
  }
  do
  :: atomic {
       select (n : 0 .. 3);
       if
       :: d_step { n < 3 && gossip[n] == ABSENT && !IS_DOWN -> gossip[n] = JOINING }
       :: d_step { /* A vote before the owner is down could only prevent other steps. */
            IS_DOWN && n != OWNER && gossip[n] != ABSENT && !expired[n] -> expired[n] = true
          }
       :: d_step { /* Probation.update */
            !established[n] && (n == OWNER -> observer[n].view[n] : gossip[n]) == UP &&
            HAS_ECHOED(OWNER) && HAS_ECHOED(SUCCESSOR) && HAVE_ALL_STOPPED ->
            established[n] = true;
            if
            :: n <= SUCCESSOR -> observer[n].standing[n] = ESTABLISHED
            :: else
            fi
          }
       :: select (o : 0 .. 1);
          if
          :: d_step { n == o && gossip[o] != ABSENT && !IS_DOWN && !SEES_ALL(o) -> updateView() }
          :: d_step {
               HEARS && !established[n] && observer[o].standing[n] == UNKNOWN ->
               observer[o].standing[n] = STARTING
             }
          :: d_step {
               HEARS && !established[n] && observer[o].standing[n] < READY ->
               observer[o].standing[n] = READY;
               warned[n] = warned[n] || expired[o]
             }
          :: d_step { HEARS && established[n] -> observer[o].standing[n] = ESTABLISHED }
          :: else
          fi
       fi;
       n = 0;
       o = 0
     }
  :: d_step { gossip[3] == UP && gossip[OWNER] == UP -> gossip[OWNER] = LEAVING }
  :: d_step { /* Anyone downs the owner. The successor must know the voters to count the votes. */
       !IS_DOWN && observer[SUCCESSOR].view[SUCCESSOR] == UP &&
       observer[OWNER].view[OWNER] != ABSENT && observer[OWNER].view[OWNER] != JOINING ->
       gossip[OWNER] = DOWN
     }
  :: d_step { /* The leader's actions. */
       CONVERGED ->
       EACH(i) {
         status = (gossip[i] == JOINING -> UP
                   : (gossip[i] == LEAVING -> EXITING
                   : (gossip[i] == DOWN -> REMOVED : gossip[i])));
         gossip[i] = status
       }
       skip
     }
  :: atomic { /* Revocations.update */
       !stopped && expired[SUCCESSOR] ->
       select (lowest : 0 .. 3);
       d_step {
         tally(SUCCESSOR);
         stopped = result;
         lowest = (stopped -> lowest : 0);
#ifdef FIND_TAKEOVER
         assert(!(stopped && inFavor < against))
#endif
       }
     }
#ifndef FIND_TAKEOVER
  :: d_step { stopped -> tally(OWNER); assert(!result) }
#endif
  od
}
