import { useState } from "preact/hooks";
import { Confirmation } from "./confirmation";
import type { Lane } from "./types";

/** A dialog that replaces the limits of a lane. `path` names the lane and the revision that the user saw. */
export function LaneLimits({ lane, path, onClose }: { lane: Lane; path: string; onClose: () => void }) {
  const [values, setValues] = useState({
    concurrency: String(lane.concurrency),
    permits: String(lane.permits ?? ""),
    seconds: String((lane.periodMs ?? 1000) / 1000),
    burst: String(lane.burst ?? 1),
  });
  const { concurrency, permits, seconds, burst } = values;
  const rate = permits && `&${new URLSearchParams({ permits, periodMs: String(Math.round(Number(seconds) * 1000)), burst })}`;
  // A number field would report a mistyped rate as empty, which removes the limit.
  const field = (name: keyof typeof values, label: string) => (
    <label>
      {label}
      <input inputMode="decimal" value={values[name]} onInput={(event) => setValues({ ...values, [name]: event.currentTarget.value })} />
    </label>
  );
  return (
    <Confirmation
      title={`Limit ${lane.name}`}
      text="The limits hold for the whole mesh, and do not affect attempts that have started."
      action="Apply limits"
      path={`${path}&concurrency=${encodeURIComponent(concurrency)}${rate}`}
      onClose={onClose}
    >
      <div class="lane-limits">
        {field("concurrency", "Concurrency")}
        {field("permits", "Attempts per period (optional)")}
        {permits && field("seconds", "Period in seconds")}
        {permits && field("burst", "Burst")}
      </div>
    </Confirmation>
  );
}
