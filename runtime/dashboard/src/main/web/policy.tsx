import { useEffect, useRef, useState } from "preact/hooks";
import { ChangeForm, type EditorProps, PolicyEditor } from "./editor";
import { ago, setting, settings } from "./format";
import { useLive } from "./live";
import { Dialog, Empty, LivePanel, Loaded, Panel, Table, Warnings } from "./parts";
import type { Applied, History, Policy, PolicyValue, Revision } from "./types";

const NO_SETTINGS = "no runtime settings; only the configuration files apply";
/** The revision that precedes the stored revisions of every policy. */
const CONFIGURATION_FILES: Revision = { revision: 0, author: "configuration files", at: "", settings: "" };

/** The effective policy of a service, with its revision history and an editor. */
export function PolicyPanel({ name }: { name: string }) {
  const path = `policies/${encodeURIComponent(name)}`;
  const history = useLive<History>(`${path}/history`);
  const effective = useLive<Policy>(path);
  const [applied, onApplied] = useState<Applied | null>(null);
  return (
    <>
      <Loaded live={history}>
        {({ revisions }) => {
          const props = { path, current: revisions[0] ?? CONFIGURATION_FILES, onApplied };
          return (
            <>
              {applied && applied.revision >= props.current.revision && <Outcome applied={applied} />}
              <div class="columns even">
                <Panel title="Edit policy" note="applies immediately to all nodes">
                  <PolicyEditor name={name} {...props} />
                </Panel>
                <Panel title="History" note={`revision ${props.current.revision} is active`}>
                  <Revisions revisions={[...revisions, CONFIGURATION_FILES]} {...props} />
                </Panel>
              </div>
            </>
          );
        }}
      </Loaded>
      <LivePanel title="Effective policy" live={effective}>
        {(policy) => <Values policy={policy} />}
      </LivePanel>
    </>
  );
}

/** Shows how many nodes have applied a change, why the other nodes have not, and the warnings. */
function Outcome({ applied }: { applied: Applied }) {
  const element = useRef<HTMLParagraphElement>(null);
  // The button that had the focus is now disabled or gone, so the focus moves to this message.
  useEffect(() => element.current?.focus(), [applied]);
  return (
    <>
      <p ref={element} tabIndex={-1} class="notice good">
        Revision {applied.revision} is active on {applied.applied.replace("/", " of ")} nodes.
      </p>
      <Warnings of={applied} />
    </>
  );
}

function Values({ policy }: { policy: Policy }) {
  const [filter, setFilter] = useState("");
  const [all, showAll] = useState(false);
  const rows = [
    ...entries("", policy.values ?? {}),
    ...Object.entries(policy.operations ?? {}).flatMap(([operation, values]) =>
      entries(`operations.${operation}.`, values).filter(([, value]) => value.level === "operation" || value.level === "contract"),
    ),
  ];
  const shown = rows.filter(
    ([key, value]) => (all || filter || value.level !== "default") && key.toLowerCase().includes(filter.toLowerCase()),
  );
  return (
    <>
      <div class="tools">
        <input
          type="search"
          placeholder="Find a setting"
          aria-label="Find a setting"
          value={filter}
          onInput={(event) => setFilter(event.currentTarget.value)}
        />
        <label class="check">
          <input type="checkbox" checked={all} onChange={(event) => showAll(event.currentTarget.checked)} />
          Show defaults
        </label>
      </div>
      {shown.length === 0 ? (
        <Empty title={filter ? "No matching settings" : "All defaults"}>
          {!filter && "This service uses only default settings."}
        </Empty>
      ) : (
        <div class="settings">
          <Table
            label="Effective policy"
            rows={shown}
            id={([key]) => key}
            columns={[
              { name: "Setting", cell: ([key]) => <code>{key}</code> },
              { name: "Value", cell: ([, value]) => <code class="value">{setting(value.value)}</code> },
              { name: "Level", cell: ([, value]) => <span class="quiet">{value.level}</span> },
              { name: "Origin", cell: ([, value]) => <span class="quiet">{value.origin}</span> },
            ]}
          />
        </div>
      )}
    </>
  );
}

function entries(prefix: string, values: Record<string, PolicyValue>): [string, PolicyValue][] {
  return Object.entries(values).map(([key, value]) => [prefix + key, value]);
}

function Revisions({ revisions, path, current, onApplied }: EditorProps & { revisions: Revision[] }) {
  const [rollback, setRollback] = useState<{ target: Revision; base: number } | null>(null);
  const close = () => setRollback(null);
  return (
    <>
      <ol class="revisions">
        {revisions.map((each) => (
          <li key={each.revision}>
            <div>
              <strong>{each.revision}</strong>
              <span>
                {each.author}
                {each.at && <time dateTime={each.at}>, {ago(each.at)} ago</time>}
              </span>
              {each !== current && (
                <button
                  class="small"
                  onClick={() => setRollback({ target: each, base: current.revision })}
                  aria-label={`Roll back to revision ${each.revision}`}
                >
                  Roll back
                </button>
              )}
            </div>
            <pre>{settings(each.settings) || NO_SETTINGS}</pre>
          </li>
        ))}
      </ol>
      {rollback && (
        <Dialog title={`Roll back to revision ${rollback.target.revision}?`} onClose={close}>
          <ChangeForm
            action="Roll back"
            path={`${path}/rollback?revision=${rollback.target.revision}`}
            request={{ method: "POST" }}
            current={current}
            base={rollback.base}
            onApplied={(applied) => (close(), onApplied(applied))}
            onCancel={close}
          >
            <p>The following settings will be restored on all nodes and apply to all new calls:</p>
            <pre>{settings(rollback.target.settings) || NO_SETTINGS}</pre>
          </ChangeForm>
        </Dialog>
      )}
    </>
  );
}
