import { duration } from "./format";
import { useLive } from "./live";
import { Empty, LivePanel, Table } from "./parts";
import type { Consumer, Consumers as ConsumersPage } from "./types";
import { counted, nodes, Status } from "./work";

/** Polls the list of consumers. Each request queries the database, so the interval is longer than that of other pages. */
export function useConsumers() {
  return useLive<ConsumersPage>("consumers", 3000);
}

/** The event consumers of the mesh, including views and topic subscriptions. */
export function Consumers() {
  return (
    <>
      <h1>Consumers</h1>
      <LivePanel title="Backlog" note="including views and topic subscriptions" live={useConsumers()}>
        {({ consumers }) =>
          consumers.length > 0 ? (
            <ConsumerTable consumers={consumers} />
          ) : (
            <Empty title="No consumers found">A consumer appears here as soon as a node has registered it.</Empty>
          )
        }
      </LivePanel>
    </>
  );
}

export function ConsumerTable({ consumers }: { consumers: Consumer[] }) {
  return (
    <Table
      label="Consumers"
      rows={consumers}
      id={(consumer) => consumer.name}
      columns={[
        { name: "Consumer", cell: ({ name }) => <a href={`#/consumers/${encodeURIComponent(name)}`}>{name}</a> },
        { name: "Status", cell: (consumer) => <Status of={consumer} /> },
        { name: "Service", cell: ({ service }) => <a href={`#/services/${encodeURIComponent(service)}`}>{service}</a> },
        { name: "Pending", numeric: true, cell: (consumer) => counted(consumer.pendingEvents, consumer) },
        { name: "Oldest", numeric: true, cell: (consumer) => (consumer.pendingEvents ? duration(consumer.oldestPendingMs) : "–") },
        { name: "Failing keys", numeric: true, cell: (consumer) => counted(consumer.failingKeys, consumer) },
        { name: "Nodes", numeric: true, cell: nodes },
      ]}
    />
  );
}
