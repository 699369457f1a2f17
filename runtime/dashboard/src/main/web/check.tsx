import { plural } from "./format";
import { useLive } from "./live";
import { Empty, Loaded, Panel, State, type Tone } from "./parts";

interface Finding {
  code: string;
  severity: "error" | "warning" | "info";
  about: string;
  explanation: string;
  fix: string;
}

interface CheckResult {
  nodes: number;
  services: number;
  findings: Finding[];
}

const TONES: Record<Finding["severity"], Tone> = { error: "bad", warning: "warn", info: "idle" };

/** The findings of a mesh check. */
export function Check() {
  const live = useLive<CheckResult>("check", 10_000);
  return (
    <>
      <h1>Check</h1>
      <Loaded live={live}>
        {({ nodes, services, findings }) => (
          <Panel title="Findings" note={`${plural(nodes, "node")} and ${plural(services, "service")}  checked`}>
            {findings.length === 0 ? (
              <Empty title="No problems found">Nothing needs attention.</Empty>
            ) : (
              <ul class="findings-list">
                {findings.map((finding) => (
                  <li key={`${finding.code} ${finding.about}`}>
                    <div>
                      <State tone={TONES[finding.severity]}>{finding.severity}</State>
                      <strong>{finding.about}</strong>
                      <span class="code">{finding.code}</span>
                    </div>
                    <p>{finding.explanation}</p>
                    <p class="quiet">
                      <span class="hidden">Suggested fix: </span>
                      {finding.fix}
                    </p>
                  </li>
                ))}
              </ul>
            )}
          </Panel>
        )}
      </Loaded>
    </>
  );
}
