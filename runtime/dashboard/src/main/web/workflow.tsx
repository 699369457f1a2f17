import { useState } from "preact/hooks";
import { Incomplete } from "./consumers";
import { ago, count } from "./format";
import { useOnDemand } from "./live";
import { Empty, ErrorNotice, Loaded, Panel, Table } from "./parts";
import type { WorkflowInstances } from "./types";
import { InstanceState } from "./workflow-timeline";
import { useWorkflows, workflowLink, WorkflowTable } from "./workflows";

/** One workflow with its running instances and a lookup by ID. */
export function Workflow({ name }: { name: string }) {
  const live = useWorkflows();
  return (
    <>
      <p class="trail">
        <a href="#/workflows">Workflows</a> <span aria-hidden="true">/</span>
      </p>
      <h1>{name}</h1>
      <Loaded live={live}>
        {({ workflows, missing }) => {
          const workflow = workflows.find((each) => each.name === name);
          return (
            <>
              <Incomplete missing={missing} />
              {workflow ? (
                <>
                  <Panel title="Summary">
                    <WorkflowTable workflows={[workflow]} />
                    <Lookup name={name} />
                  </Panel>
                  <Instances name={name} />
                </>
              ) : (
                <Empty title="Workflow not found" />
              )}
            </>
          );
        }}
      </Loaded>
    </>
  );
}

/** A form that opens an instance by its ID. It is the only way to reach a finished or failed instance, because those are not listed. */
function Lookup({ name }: { name: string }) {
  const [id, setId] = useState("");
  return (
    <form class="tools lookup" onSubmit={(event) => (event.preventDefault(), (location.hash = workflowLink(name, id)))}>
      <input
        type="search"
        aria-label="Instance ID"
        placeholder="Instance ID"
        required
        autocapitalize="none"
        spellcheck={false}
        value={id}
        onInput={(event) => setId(event.currentTarget.value)}
      />
      <button>Show</button>
      <span class="note">Finished and failed instances are not listed below.</span>
    </form>
  );
}

function Instances({ name }: { name: string }) {
  const [{ stuck, after }, setQuery] = useState({ stuck: false, after: "" });
  const path = `workflows/${encodeURIComponent(name)}?stuck=${stuck}&after=${encodeURIComponent(after)}`;
  const { data: page, failure, reload } = useOnDemand<WorkflowInstances>(path);
  return (
    <Panel title="Running instances" note="ordered by ID">
      <div class="tools">
        <button onClick={reload}>Refresh</button>
        {after && <button onClick={() => setQuery({ stuck, after: "" })}>First page</button>}
        {page?.next && <button onClick={() => setQuery({ stuck, after: page.next })}>Next page</button>}
        <label class="check">
          <input type="checkbox" checked={stuck} onChange={() => setQuery({ stuck: !stuck, after: "" })} />
          Only stuck instances
        </label>
      </div>
      <ErrorNotice failure={failure} />
      {page?.instances.length === 0 && (
        <Empty title={`No ${stuck ? "stuck" : "running"} instances${after || page.next ? " on this page" : ""}`} />
      )}
      {page && page.instances.length > 0 && (
        <div class="instances">
          <Table
            label="Running instances"
            rows={page.instances}
            id={(instance) => instance.id}
            tone={(instance) => (instance.stuck ? "bad" : undefined)}
            columns={[
              {
                name: "Instance",
                cell: ({ id }) => (
                  <a href={workflowLink(name, id)}>
                    <bdi>{id}</bdi>
                  </a>
                ),
              },
              { name: "State", cell: (instance) => <InstanceState instance={instance} /> },
              { name: "Step", cell: ({ phase, step }) => <bdi>{phase === "COMPENSATING" ? `undo:${step}` : step || "–"}</bdi> },
              { name: "Time in step", numeric: true, cell: ({ since }) => (since ? ago(since) : "–") },
              { name: "Attempts", numeric: true, cell: ({ attempts }) => (attempts > 0 ? count(attempts) : "–") },
              { name: "Error", cell: ({ error }) => error && <bdi>{error}</bdi> },
            ]}
          />
        </div>
      )}
    </Panel>
  );
}
