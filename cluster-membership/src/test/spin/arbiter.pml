/*
 * The arbiter as a voter. Node 0 owns the work, nodes 1 and 2 use the arbiter too, and node 3 does
 * not. Node 3 repeatedly joins and leaves, which switches the arbiter off and on. Nodes 1 and 2 can
 * exit, with or without the database, which leaves the owner alone. A stranger has the database or
 * a copy of it, and reaches no member.
 *
 * Every step is optional, so each node can lose any link, or the database, for any time. lease.pml
 * shows that a holder gives up a confirmation before its voter does, so one bit represents both.
 * The same holds for a bound. The owner may or may not have one, and the stranger may claim
 * without waiting for it if at most one node runs.
 *
 * Each of these switches removes a safety step:
 *   MAJORITY_OR_ARBITER  A majority can replace the arbiter's confirmation.
 *   NO_REFUSAL           The successor keeps confirming the owner.
 *   NO_ARBITER_EXPIRY    The successor does not wait for the arbiter's confirmation to expire.
 *   HOLD_FROM_REPLY      The owner counts a slow renewal from its reply.
 *   IGNORE_OWN_ROW       The owner ignores revoked members, although it is revoked too.
 *   REVOKED_ACT          A revoked node revokes others and takes over.
 *   DISMISS_ON_DOWN      The owner ignores a member that only Pekko has removed.
 *   NO_JOINT_QUORUM      The quorum changes in one step.
 *   LONE_LEASE           An owner without other members has no bound.
 *   LONE_FULL_BOUND      An owner without other members uses its full bound.
 *   CLAIM_BEFORE_BOUND   A stranger does not wait for the declared bound.
 *   JOIN_ON_COPY         A member revokes the owner in a copy of the database.
 *   ASYNC_PROMOTION      The database replies before its standby has the commit.
 *   CLAIM_AFTER_ONE_STOP A stranger replaces an owner without a bound while two members are silent.
 *   CLAIM_LIVE_MESH      A stranger replaces an owner without a bound while all members are silent.
 * ASYNC_PROMOTION is a limit of the protocol: no node can detect such a database.
 *
 * With PROGRESS, the faults can end in any state. Any members have then died without closing their
 * ports, the others reach the database, and every step that is due happens. Some node must get the
 * lease. Each of these switches prevents that:
 *   NO_BOUND             The owner has no bound.
 *   OUTSIDER             The stranger is an outsider, which never claims.
 */

#define ABSENT  0
#define JOINING 1
#define UP      2
#define LEAVING 3

#define LONE      0
#define TIMED     1
#define UNLIMITED 2

#define BIT(n) (1 << (n))

byte view[3];    /* The status of node 3 in each view. */
byte primary;    /* The set of revoked rows. */
byte standby;
byte confirms;   /* The members whose confirmation of the owner has not expired. */
byte refuses;    /* The members that will never confirm the owner again. */
byte dismissed;  /* The members that the owner no longer needs. */
byte informed;   /* The members that have read the owner's revocation. */
byte exited;     /* The members that have left gracefully. */
byte ended;      /* The nodes that have read their own revocation. */
bool renewed;    /* The owner's last renewal has not expired. */
bool replying;   /* The reply to that renewal is in transit. */
bool arbitrated; /* The owner relies on the arbiter. */
byte setting;    /* The bound of the owner while it has other members. */
byte declared;   /* The bound in the owner's row. */
bool recent;     /* The bound of a lone node has not passed since the last renewal. */
bool timely;     /* The full bound has not passed since the last renewal. */
byte alive;      /* The members that run after the faults have ended. */
bool taken;

#ifdef NO_JOINT_QUORUM
#define NEEDS_MAJORITY(n) (view[n] == UP)
#else
#define NEEDS_MAJORITY(n) (view[n] != ABSENT)
#endif
#define NEEDS_ARBITER(n) (view[n] != UP)

/* The owner wins ties. A node that is joining or leaving counts only against a group. */
#define PEERS(n) (view[n] == ABSENT -> 6 : 14)
#define HAS_MAJORITY ((confirms & (view[0] == UP -> 14 : 6)) != 0)
#define EXPIRED (refuses & ~confirms)

#ifdef MAJORITY_OR_ARBITER
#define HAS_ALL HAS_MAJORITY
#else
#define HAS_ALL (((confirms | dismissed) & PEERS(0)) == PEERS(0) && WITHIN_BOUND)
#endif

#define IS_ALONE ((PEERS(0) & ~dismissed) == 0)
#define WITHIN(bound) (bound == UNLIMITED || (bound == TIMED -> timely : recent))

#if defined(LONE_LEASE)
#define WITHIN_BOUND (IS_ALONE || WITHIN(declared))
#elif defined(LONE_FULL_BOUND)
#define WITHIN_BOUND (WITHIN(declared) && (!IS_ALONE || timely))
#else
#define WITHIN_BOUND (WITHIN(declared) && (!IS_ALONE || recent))
#endif

#define HAS_LEASE (!(ended & 1) && (!NEEDS_MAJORITY(0) || HAS_MAJORITY) \
  && (!NEEDS_ARBITER(0) || arbitrated || HAS_ALL))

#ifdef ASYNC_PROMOTION
#define COMMITTED true
#else
#define COMMITTED (standby == primary)
#endif

#ifdef REVOKED_ACT
#define IS_VOTER(n) true
#define HAS_ENDED(n) false
#else
#define IS_VOTER(n) !(primary & BIT(n))
#define HAS_ENDED(n) (ended & BIT(n))
#endif

#ifdef NO_REFUSAL
#define HAS_REFUSED(n) true
#else
#define HAS_REFUSED(n) (EXPIRED & BIT(n))
#endif

#ifdef NO_ARBITER_EXPIRY
#define RENEWAL_EXPIRED true
#else
#define RENEWAL_EXPIRED !renewed
#endif

/* A member that has stopped refuses all confirmations, and its address is vacant. */
#if defined(CLAIM_LIVE_MESH)
#define AT_MOST_ONE_RUNS true
#elif defined(CLAIM_AFTER_ONE_STOP)
#define AT_MOST_ONE_RUNS (EXPIRED & ~primary & 6)
#else
#define AT_MOST_ONE_RUNS ((EXPIRED & 6) == 6)
#endif

#ifdef CLAIM_BEFORE_BOUND
#define BOUND_HAS_PASSED (declared != UNLIMITED)
#else
#define BOUND_HAS_PASSED !WITHIN(declared)
#endif

/* Under either condition, the stranger waits for the bound of a lone node. */
#define MAY_CLAIM (view[0] == ABSENT && !renewed && !recent && (BOUND_HAS_PASSED || AT_MOST_ONE_RUNS))
#define CLAIM primary = 7; standby = 7; taken = true

#define RENEW \
  renewed = true; recent = true; timely = true; declared = (IS_ALONE -> LONE : setting)

#define MAY_TAKE_OVER(n) (!HAS_ENDED(n) && !(exited & BIT(n)) \
  && (!NEEDS_MAJORITY(n) || (EXPIRED & PEERS(n)) == PEERS(n)) \
  && (!NEEDS_ARBITER(n) || ((informed & BIT(n)) && RENEWAL_EXPIRED && HAS_REFUSED(n))))

/* Pekko advances a status only after all members have seen it. A removed owner sees no change. */
#define SEEN(n, other) (view[other] == view[n] || view[other] == (view[n] + 1) % 4)
#define MAY_ADVANCE(n) (!taken && SEEN(n, 0) && SEEN(n, 1) && SEEN(n, 2))

#define REVOKE(n, subject) \
  :: d_step { IS_VOTER(n) -> primary = primary | BIT(subject) }

#define MEMBER(n) \
  :: d_step { !(refuses & BIT(n)) -> confirms = confirms | BIT(n) } \
  :: confirms = confirms & ~BIT(n) \
  :: refuses = refuses | BIT(n)

/*
 * The owner learns of a graceful exit from gossip, even if the row remains that of a voter. After a
 * takeover, that gossip would also show the owner as down.
 */
#define EXIT(n) \
  :: d_step { !taken && view[0] == ABSENT && (EXPIRED & BIT(n)) -> \
       dismissed = dismissed | BIT(n); exited = exited | BIT(n) }

#define SUCCESSOR(n) \
  :: d_step { COMMITTED -> \
       informed = informed | (primary & 1) << n; ended = ended | (primary & BIT(n)) } \
  :: d_step { MAY_TAKE_OVER(n) -> taken = true }

#define GOSSIP(n) \
  :: d_step { MAY_ADVANCE(n) -> view[n] = (view[n] + 1) % 4 }

/* After the faults, a member that has no vote exits. */
#define RUNS(n) (alive & ~primary & ~exited & BIT(n))

#define SURVIVOR(n) \
  :: d_step { RUNS(n) && !RUNS(0) && !((informed & EXPIRED) & BIT(n)) -> \
       primary = primary | 1; informed = informed | BIT(n); \
       refuses = refuses | BIT(n); confirms = confirms & ~BIT(n) } \
  :: d_step { !taken && RUNS(n) && MAY_TAKE_OVER(n) -> taken = true }

active proctype mesh() {
#if defined(NO_BOUND)
  setting = UNLIMITED;
#elif defined(PROGRESS)
  setting = TIMED;
#else
  if
  :: setting = TIMED
  :: setting = UNLIMITED
  fi;
#endif
  declared = setting;
  do
  MEMBER(1) MEMBER(2) MEMBER(3)
  EXIT(1) EXIT(2)
  SUCCESSOR(1) SUCCESSOR(2)
  GOSSIP(0) GOSSIP(1) GOSSIP(2)
  REVOKE(0, 1) REVOKE(0, 2) REVOKE(1, 0) REVOKE(1, 2) REVOKE(2, 0) REVOKE(2, 1)

  /* The owner renews its row. */
  :: d_step { !(primary & 1) -> RENEW; replying = true }
  :: d_step { replying -> arbitrated = true; replying = false }
  :: d_step {
       renewed = false; arbitrated = false;
#ifndef HOLD_FROM_REPLY
       replying = false
#endif
     }
  :: d_step { !renewed -> recent = false }
  :: d_step { !recent -> timely = false }
  :: d_step {
       COMMITTED -> dismissed = dismissed | (primary & 6);
#ifndef IGNORE_OWN_ROW
       ended = ended | (primary & 1)
#endif
     }
#ifdef DISMISS_ON_DOWN
  :: dismissed = dismissed | 2
#endif

  /* The standby receives the commits, or is promoted without them. */
  :: standby = primary
  :: primary = standby

  /* The stranger claims the arbiter. */
  :: d_step { MAY_CLAIM -> CLAIM }

#ifdef JOIN_ON_COPY
  /* The owner's row is idle in the copy, in which node 1 is a voter. */
  :: d_step { !NEEDS_MAJORITY(1) && HAS_REFUSED(1) -> taken = true }
#endif

#if defined(FIND_TAKEOVER)
  :: assert(!(taken && informed == 2 && refuses == 2 && primary == 1))
#elif defined(PROGRESS)
  :: !taken && view[0] == ABSENT && view[1] == ABSENT && view[2] == ABSENT && !(ended & ~primary) ->
       break
#else
  :: assert(!(taken && HAS_LEASE))
#endif
  od;

  /* Each step changes the state, so the loop ends exactly when no step is due. */
  select(alive : 0 .. 7);
  do
  SURVIVOR(1) SURVIVOR(2)
  :: d_step { RUNS(0) && !arbitrated -> RENEW; arbitrated = true }
  :: d_step { !RUNS(0) && (renewed || recent || timely) ->
       renewed = false; arbitrated = false; recent = false; timely = false }
#ifndef OUTSIDER
  :: d_step { !taken && !RUNS(0) && !RUNS(1) && !RUNS(2) && MAY_CLAIM -> CLAIM }
#endif
  :: else -> break
  od;
  assert(taken || (RUNS(0) && HAS_LEASE))
}
