import type { ComponentChildren } from "preact";
import { ago, duration, moment, plural } from "./format";
import { State, type Tone } from "./parts";
import type { WorkflowHistoryEntry, WorkflowInstance, WorkflowInstanceDetails } from "./types";

export function isFinished({ phase }: WorkflowInstance): boolean {
  return phase === "COMPLETED" || phase === "COMPENSATED" || phase === "ABANDONED";
}

export function InstanceState({ instance }: { instance: WorkflowInstance }) {
  const [tone, label] = statusOf(instance);
  return <State tone={tone}>{label}</State>;
}

function statusOf(instance: WorkflowInstance): [Tone, string] {
  if (instance.stuck) {
    return ["bad", "stuck"];
  }
  if (instance.phase === "FAILED") {
    return ["bad", "failed"];
  }
  if (instance.attempts > 0 && !isFinished(instance)) {
    return ["warn", "failing"];
  }
  switch (instance.phase) {
    case "RUNNING":
      return instance.due ? ["idle", "waiting"] : ["good", "running"];
    case "COMPLETED":
      return ["good", "completed"];
    case "UNKNOWN":
      return ["warn", "no response"];
    default:
      return ["warn", instance.phase.toLowerCase()];
  }
}

/** The history of an instance, followed by its current step and the remaining ones, or by its result. */
export function StepTimeline({ instance, now }: { instance: WorkflowInstanceDetails; now: number }) {
  const [current = instance.step, ...later] = instance.remaining;
  return (
    <ol class="steps" aria-label="Steps">
      {instance.history.map((entry) => (
        <PastStep entry={entry} />
      ))}
      {isFinished(instance) ? (
        <Item name={instance.phase.charAt(0) + instance.phase.slice(1).toLowerCase()} tone={statusOf(instance)[0]} time={instance.since} />
      ) : (
        <CurrentStep name={current} instance={instance} now={now} />
      )}
      {later.map((step) => (
        <Item name={step} tone="pending" outcome="pending" />
      ))}
    </ol>
  );
}

const OUTCOMES: Record<WorkflowHistoryEntry["outcome"], [Tone, string]> = {
  SUCCEEDED: ["good", "succeeded"],
  REJECTED: ["bad", "rejected"],
  UNKNOWN: ["bad", "gave up, outcome unknown"],
  NOT_STARTED: ["warn", "not started"],
  TIMED_OUT: ["bad", "timed out"],
  CANCELED: ["warn", "cancellation received"],
  RECEIVED: ["idle", "signal received"],
  DISCARDED: ["warn", "signal discarded"],
  FAILED: ["warn", "attempt failed"],
  ABANDONED: ["bad", "abandoned, may have taken effect"],
  OMITTED: ["idle", "omitted"],
};

function PastStep({ entry }: { entry: WorkflowHistoryEntry }) {
  // Another node can run a later release, which has more outcomes.
  const [tone, outcome] = OUTCOMES[entry.outcome] ?? ["idle", entry.outcome];
  const millis = Date.parse(entry.time) - Date.parse(entry.since);
  const took = millis > 0 ? ` after ${millis < 1000 ? `${millis} ms` : duration(millis)}` : "";
  return (
    <Item name={entry.step} tone={tone} outcome={outcome + took} time={entry.time}>
      {entry.detail && (
        <p>
          <bdi>{entry.detail}</bdi>
        </p>
      )}
    </Item>
  );
}

function CurrentStep({ name, instance, now }: { name: string; instance: WorkflowInstance; now: number }) {
  const { since, attempts, error, nextAttempt, due } = instance;
  const [tone, status] = statusOf(instance);
  return (
    <Item name={name} tone={attempts > 0 ? tone : "active"} outcome={since ? `${status}, started ${ago(since, now)} ago` : status} current>
      {due && <p>The wait ends no later than {moment(due)}.</p>}
      {attempts > 0 && (
        <p>
          {plural(attempts, "attempt")} failed.{nextAttempt && ` Next attempt: ${moment(nextAttempt)}.`}
        </p>
      )}
      {error && <pre>{error}</pre>}
    </Item>
  );
}

interface ItemProps {
  name: string;
  tone: Tone | "active" | "pending";
  outcome?: string;
  time?: string;
  current?: boolean;
  children?: ComponentChildren;
}

function Item({ name, tone, outcome, time, current, children }: ItemProps) {
  return (
    <li class={tone} aria-current={current ? "step" : undefined}>
      <div>
        <strong>{name}</strong> {outcome && <span class="outcome">{outcome}</span>} {time && <time dateTime={time}>{moment(time)}</time>}
      </div>
      {children}
    </li>
  );
}
