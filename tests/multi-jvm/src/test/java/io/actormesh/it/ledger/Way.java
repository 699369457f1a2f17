package io.actormesh.it.ledger;

/** The ways in which a transfer's credit reaches its account. */
public enum Way {
  HTTP_REQUEST,
  HTTP_ONE_WAY,
  JAVA_CLIENT,
  CONSUMER_ASK,
  CONSUMER_TELL,
  SUBSCRIPTION,
  REMINDER,
  WORKFLOW_STEP
}
