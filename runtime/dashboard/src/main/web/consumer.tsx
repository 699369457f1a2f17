import { useState } from "preact/hooks";
import { change, type Problem } from "./api";
import { Confirmation } from "./confirmation";
import { ConsumerTable, Incomplete, useConsumers } from "./consumers";
import { clock, count, plural } from "./format";
import { useOnDemand } from "./live";
import { Empty, ErrorNotice, Loaded, Panel, Table } from "./parts";
import type { Consumer as ConsumerStatus, ConsumerDetails, FailingKey } from "./types";

/** One consumer with its failing keys and the operator's actions. */
export function Consumer({ name }: { name: string }) {
  const live = useConsumers();
  return (
    <>
      <p class="trail">
        <a href="#/consumers">Consumers</a> <span aria-hidden="true">/</span>
      </p>
      <h1>{name}</h1>
      <Loaded live={live}>
        {({ consumers, missing }) => {
          const consumer = consumers.find((each) => each.name === name);
          return (
            <>
              <Incomplete missing={missing} />
              {consumer ? <Details consumer={consumer} /> : <Empty title="Consumer not found" />}
            </>
          );
        }}
      </Loaded>
    </>
  );
}

function Details({ consumer }: { consumer: ConsumerStatus }) {
  const [retiring, setRetiring] = useState(false);
  const path = `consumers/${encodeURIComponent(consumer.name)}`;
  return (
    <>
      <Panel title="Backlog">
        <ConsumerTable consumers={[consumer]} />
        {consumer.runningOn.length === 0 && (
          <div class="tools">
            <button onClick={() => setRetiring(true)}>Retire</button>
          </div>
        )}
      </Panel>
      {consumer.failingKeys > 0 && <FailingKeys path={path} />}
      {retiring && (
        <Confirmation
          title={`Retire ${consumer.name}?`}
          text={`The consumer is deleted permanently, with its backlog of ${plural(consumer.pendingEvents, "event")}. Retiring a view also drops its table.`}
          action="Retire"
          path={`${path}/retire`}
          onDone={() => (location.hash = "#/consumers")}
          onClose={() => setRetiring(false)}
        />
      )}
    </>
  );
}

/** A page of failing keys. It is loaded on demand and not polled, because each request is written to the audit log. */
function FailingKeys({ path }: { path: string }) {
  const [after, setAfter] = useState("");
  const { data: page, failure, reload } = useOnDemand<ConsumerDetails>(`${path}?after=${encodeURIComponent(after)}`);
  const [notice, setNotice] = useState({ text: "", tone: "" });
  const [skipping, setSkipping] = useState<FailingKey>();
  const fail = (problem: Problem) => setNotice({ text: problem.message, tone: "bad" });
  const load = (cursor: string, text = "") => {
    setNotice({ text, tone: "" });
    setAfter(cursor);
    reload();
  };
  const retry = (query: string) =>
    change<{ retriedKeys: number }>(`${path}/retry?${query}`, { method: "POST" }).then(
      ({ retriedKeys }) => load(after, `Retrying ${plural(retriedKeys, "key")}.`),
      fail,
    );
  return (
    <Panel title="Failing keys" note="the later events of these keys wait">
      <div class="tools">
        <button onClick={() => load(after)}>Refresh</button>
        <button onClick={() => retry("all=true")}>Retry all</button>
        {after && <button onClick={() => load("")}>First page</button>}
        {page?.next && <button onClick={() => load(page.next)}>Next page</button>}
      </div>
      <ErrorNotice failure={failure} />
      {notice.text && (
        <p class={`notice ${notice.tone}`} role="status">
          {notice.text}
        </p>
      )}
      {page && (
        <Table
          label="Failing keys"
          rows={page.failures}
          id={(failure) => failure.key}
          columns={[
            { name: "Key", cell: (failure) => <bdi>{failure.key}</bdi> },
            { name: "Event", numeric: true, cell: (failure) => failure.sequenceNumber },
            { name: "Attempts", numeric: true, cell: (failure) => count(failure.attempts) },
            { name: "Next attempt", cell: (failure) => clock(failure.nextAttempt) },
            { name: "Error", cell: (failure) => <bdi>{failure.error}</bdi> },
            {
              name: "",
              cell: (failure) => (
                <div class="row-buttons">
                  <button aria-label={`Retry ${failure.key}`} onClick={() => retry(`key=${encodeURIComponent(failure.key)}`)}>
                    Retry
                  </button>
                  <button aria-label={`Skip the event of ${failure.key}`} onClick={() => setSkipping(failure)}>
                    Skip
                  </button>
                </div>
              ),
            },
          ]}
        />
      )}
      {skipping && (
        <Confirmation
          title={`Skip event ${skipping.sequenceNumber} of ${skipping.key}?`}
          text="The consumer will never receive this event. It continues with the next event of the key."
          action="Skip event"
          path={`${path}/skip?key=${encodeURIComponent(skipping.key)}&sequenceNumber=${skipping.sequenceNumber}`}
          onDone={() => load(after, `Skipped event ${skipping.sequenceNumber} of ${skipping.key}.`)}
          onClose={() => setSkipping(undefined)}
        />
      )}
    </Panel>
  );
}
