import { useEffect, useState } from "preact/hooks";
import { get, invalidations, LostReply, type Problem, responses, type Reviver } from "./api";

/** The interval of a resource that is not polled, because each request for it is written to the audit log. */
export const ON_DEMAND = Infinity;
const RETRY_MILLIS = 1000;

/** The state of an API resource. */
export interface Live<T> {
  /** The last successful response. It is kept when later requests fail. */
  data?: T;
  /** The error of the last request, if that request failed. */
  failure?: Problem;
  /** The time of the last successful response, in epoch milliseconds. */
  at: number;
  onDemand: boolean;
  /** Loads the resource now. */
  reload: () => void;
}

/**
 * Loads a resource, and loads it again at an interval, after a transient failure, after every change and with every new token.
 * At most one request is in flight, and none is sent while the page is hidden.
 *
 * @param path the path relative to /mesh/v1/
 * @param intervalMillis the delay between a response and the next request, or {@link ON_DEMAND}
 */
export function useLive<T>(path: string, intervalMillis = 1000, reviver?: Reviver): Live<T> {
  const [state, setState] = useState<{ path: string; data?: T; failure?: Problem; at: number }>({ path, at: 0 });
  const [reloads, setReloads] = useState(0);
  const restart = () => setReloads((count) => count + 1);
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async () => {
      if (document.hidden) {
        return document.addEventListener("visibilitychange", load, { signal, once: true });
      }
      const result: { data?: T; failure?: Problem } = await get<T>(path, signal, reviver).then(
        (data) => ({ data, failure: undefined, at: Date.now() }),
        (failure) => ({ failure }),
      );
      if (!signal.aborted) {
        setState((previous) => ({ ...(previous.path === path ? previous : { path, at: 0 }), ...result }));
        const delay = result.failure?.transient ? RETRY_MILLIS : result.failure?.denied ? ON_DEMAND : intervalMillis;
        timer = delay === ON_DEMAND ? undefined : setTimeout(load, delay);
      }
    };
    invalidations.addEventListener("invalidate", restart, { signal });
    void load();
    return () => (controller.abort(), clearTimeout(timer));
  }, [path, intervalMillis, reloads]);
  return {
    ...(state.path === path ? state : { at: 0 }),
    onDemand: intervalMillis === ON_DEMAND,
    reload: restart,
  };
}

/** The state of a form or button that sends changes. `run` ignores an action while the previous one is in flight. */
export function useChange() {
  const [state, setState] = useState<{ busy: boolean; failure?: Problem }>({ busy: false });
  const run = (action: () => Promise<unknown>) => {
    if (!state.busy) {
      setState({ busy: true });
      action().then(
        () => setState({ busy: false }),
        (failure) => setState({ busy: false, failure }),
      );
    }
  };
  useEffect(() => {
    // A response ends the outage, but does not reveal the outcome of a lost write.
    const failure = state.failure instanceof LostReply ? new LostReply(true) : undefined;
    const recover = () => setState((latest) => (latest === state ? { busy: false, failure } : latest));
    if (state.failure?.status === 0 && state.failure.message !== failure?.message) {
      responses.addEventListener("response", recover);
    }
    return () => responses.removeEventListener("response", recover);
  }, [state]);
  return { ...state, run };
}
