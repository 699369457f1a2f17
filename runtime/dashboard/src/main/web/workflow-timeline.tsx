import type { ComponentChildren } from "preact";
import { ago, duration, moment, plural } from "./format";
import type { Tone } from "./parts";
import type { WorkflowHistoryEntry, WorkflowInstance, WorkflowInstanceDetails } from "./types";
import { nextAttempt, toneOf } from "./work";

/** The history of an instance, followed by its current step and the remaining ones, or by its result. */
export function StepTimeline({ instance, now }: { instance: WorkflowInstanceDetails; now: number }) {
  const { status, remaining } = instance;
  return (
    <ol class="steps" aria-label="Steps">
      {instance.history.map((entry) => (
        <PastStep entry={entry} />
      ))}
      {remaining.length === 0 ? (
        <Item name={status.charAt(0).toUpperCase() + status.slice(1)} tone={toneOf(status)} time={instance.since} />
      ) : (
        <CurrentStep instance={instance} now={now} />
      )}
      {remaining.slice(1).map((step) => (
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

function CurrentStep({ instance, now }: { instance: WorkflowInstance; now: number }) {
  const { task, status, since, attempts, error, due } = instance;
  const outcome = since ? `${status}, started ${ago(since, now)} ago` : status;
  return (
    <Item name={task} tone={attempts > 0 ? toneOf(status) : "active"} outcome={outcome} current>
      {due && <p>The wait ends no later than {moment(due)}.</p>}
      {attempts > 0 && (
        <p>
          {plural(attempts, "attempt")} failed. Next attempt: {nextAttempt(instance)}.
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
