import { useLive } from "./live";
import { Empty, LivePanel, Table } from "./parts";
import type { Workflow, Workflows as WorkflowsPage } from "./types";
import { counted, nodes, Status } from "./work";

/** Polls the list of workflows. Each request queries the database, so the interval is longer than that of other pages. */
export function useWorkflows() {
  return useLive<WorkflowsPage>("workflows", 3000);
}

/** Returns the link to a workflow, or to one of its instances. */
export function workflowLink(...nameAndId: string[]): string {
  return `#/workflows/${nameAndId.map(encodeURIComponent).join("/")}`;
}

/** The workflows of the mesh with their numbers of unfinished instances. */
export function Workflows() {
  return (
    <>
      <h1>Workflows</h1>
      <LivePanel title="Unfinished instances" live={useWorkflows()}>
        {({ workflows }) =>
          workflows.length > 0 ? (
            <WorkflowTable workflows={workflows} />
          ) : (
            <Empty title="No workflows found">A workflow appears here as soon as a node has hosted it.</Empty>
          )
        }
      </LivePanel>
    </>
  );
}

export function WorkflowTable({ workflows }: { workflows: Workflow[] }) {
  return (
    <Table
      label="Workflows"
      rows={workflows}
      id={(workflow) => workflow.name}
      columns={[
        { name: "Workflow", cell: ({ name }) => <a href={workflowLink(name)}>{name}</a> },
        { name: "Status", cell: (row) => <Status of={row} /> },
        { name: "Running", numeric: true, cell: (row) => counted(row.running, row) },
        { name: "Retrying", numeric: true, cell: (row) => counted(row.retrying, row) },
        { name: "Failing", numeric: true, cell: (row) => counted(row.failing, row) },
        { name: "Stuck", numeric: true, cell: (row) => <span class={row.stuck > 0 ? "fails" : undefined}>{counted(row.stuck, row)}</span> },
        { name: "Failed", numeric: true, cell: (row) => counted(row.failed, row) },
        { name: "Nodes", numeric: true, cell: nodes },
      ]}
    />
  );
}
