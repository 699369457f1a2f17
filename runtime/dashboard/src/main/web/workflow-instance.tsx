import { useState } from "preact/hooks";
import { change, type Problem, type Reviver } from "./api";
import { Confirmation } from "./confirmation";
import { clock } from "./format";
import { useOnDemand } from "./live";
import { Empty, ErrorNotice, Loading, Panel } from "./parts";
import type { WorkflowInstanceDetails } from "./types";
import { InstanceState, isFinished, StepTimeline } from "./workflow-timeline";
import { workflowLink } from "./workflows";

/** Keeps the source text of each number that JavaScript would print differently, such as a 64-bit ID or an amount in the state. */
const keepDigits: Reviver = (_key, value, context) =>
  typeof value === "number" && context?.source && context.source !== String(value)
    ? (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON(context.source)
    : value;

const PENDING_CANCELLATION = "A cancellation waits for the outcome of the current step: ";
const REASON_LABELS: Record<string, string> = {
  RUNNING: PENDING_CANCELLATION,
  FAILED: PENDING_CANCELLATION,
  ABANDONED: "The instance was abandoned, and its last step may have taken effect: ",
};

/** One instance of a workflow with its timeline, its state and the operator's actions. */
export function WorkflowInstance({ name, id }: { name: string; id: string }) {
  const pathOf = (action: string) => `workflows/${encodeURIComponent(name)}/${action}?id=${encodeURIComponent(id)}`;
  const { data: instance, failure, at, reload } = useOnDemand<WorkflowInstanceDetails>(pathOf("instance"), keepDigits);
  return (
    <>
      <p class="trail">
        <a href="#/workflows">Workflows</a> <span aria-hidden="true">/</span> <a href={workflowLink(name)}>{name}</a>{" "}
        <span aria-hidden="true">/</span>
      </p>
      <div class="heading">
        <h1>
          <bdi>{id}</bdi>
        </h1>
        {instance && <InstanceState instance={instance} />}
        {instance?.lane && (
          <span class="note">
            in lane <bdi>{instance.lane}</bdi>
          </span>
        )}
      </div>
      {instance?.reason && instance.phase !== "COMPLETED" && (
        <p class="notice warn">
          {REASON_LABELS[instance.phase] ?? "Reason for the compensation: "}
          <bdi>{instance.reason}</bdi>
        </p>
      )}
      {instance ? (
        <div class="columns">
          <Panel title="Timeline" note={`as of ${clock(at)}`}>
            <StepTimeline instance={instance} now={at} />
            <Actions instance={instance} pathOf={pathOf} reload={reload} />
            <ErrorNotice failure={failure} />
          </Panel>
          <Panel title="State">
            <pre class="instance-state">{JSON.stringify(instance.state, null, 2)}</pre>
          </Panel>
        </div>
      ) : failure ? (
        <Empty title={failure.message}>
          <button onClick={reload}>Refresh</button>
        </Empty>
      ) : (
        <Loading />
      )}
    </>
  );
}

/** A change that cannot be undone, and therefore needs a confirmation. */
interface Decision {
  title: string;
  text: string;
  action: string;
  path: string;
  /** The message that is shown after the change. */
  done: string;
}

interface ActionsProps {
  instance: WorkflowInstanceDetails;
  pathOf: (action: string) => string;
  reload: () => void;
}

function Actions({ instance, pathOf, reload }: ActionsProps) {
  const [notice, setNotice] = useState({ text: "", tone: "" });
  const [decision, setDecision] = useState<Decision>();
  const [reason, setReason] = useState("");
  const { id, phase } = instance;
  // Unlike instance.step, this name distinguishes a compensation from its step, so an outdated page cannot resolve the wrong one.
  const [step = ""] = instance.remaining;
  const failing = instance.attempts > 0 && !isFinished(instance);
  const advancing = phase === "RUNNING" || phase === "FAILED";
  const refresh = (text: string) => (setNotice({ text, tone: "" }), reload());
  const retry = () =>
    change(pathOf("retry"), { method: "POST" }).then(
      () => refresh(`Retrying ${step}. Refresh to see the outcome.`),
      (failure: Problem) => setNotice({ text: failure.message, tone: "bad" }),
    );
  const resolve = (outcome: "succeeded" | "rejected") =>
    setDecision({
      title: `Resolve ${step} as ${outcome}?`,
      text:
        outcome === "succeeded"
          ? "Confirm only if the step has taken effect. The instance continues without a retry."
          : "Confirm only if the step has had no effect. Only the earlier steps are compensated.",
      action: `Resolve as ${outcome}`,
      path: `${pathOf("resolve")}&step=${encodeURIComponent(step)}&outcome=${outcome}`,
      done: `Resolved ${step} as ${outcome}.`,
    });
  const cancel = () =>
    setDecision({
      title: `Cancel ${id}?`,
      text: "The successful steps are compensated in reverse order. A wait ends immediately, but a running step first needs its outcome.",
      action: "Cancel instance",
      path: pathOf("cancel"),
      done: "The cancellation is stored.",
    });
  return (
    <>
      <div class="tools actions">
        <button onClick={() => refresh("")}>Refresh</button>
        {failing && <button onClick={retry}>Retry</button>}
        {failing && <button onClick={() => resolve("succeeded")}>Resolve as succeeded</button>}
        {failing && advancing && <button onClick={() => resolve("rejected")}>Resolve as rejected</button>}
        {advancing && !instance.reason && <button onClick={cancel}>Cancel instance</button>}
      </div>
      {notice.text && (
        <p class={`notice ${notice.tone}`} role="status">
          {notice.text}
        </p>
      )}
      {decision && (
        <Confirmation
          title={decision.title}
          text={decision.text}
          action={decision.action}
          path={reason ? `${decision.path}&reason=${encodeURIComponent(reason)}` : decision.path}
          dismiss="Back"
          onDone={() => refresh(decision.done)}
          onClose={() => (setDecision(undefined), setReason(""))}
        >
          <label>
            Reason (optional)
            <input maxLength={200} value={reason} onInput={(event) => setReason(event.currentTarget.value)} />
          </label>
        </Confirmation>
      )}
    </>
  );
}
