/**
 * Saves the run on screen: in memory as it is, and in the browser's storage with its passwords masked. If a changed run
 * cannot be stored, the page says so, and asks before the user leaves.
 */
import { mayHaveSecrets, type RunRecording, runFileOf } from "../../../engine/index.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { readRunState, type RunState } from "../../playback/store/run-state.ts";
import { showsStack } from "../../playback/store/selectors.ts";
import type { Problem } from "../../shared/problem.ts";
import { setUnsaved } from "../../shared/unsaved.ts";
import { storeChangedRun } from "./changed-runs.ts";
import { type Copy, loadRun, type Place, rememberRun, type SavedRun, type Slot, storeRun } from "./saved-runs.ts";

/** Returns the very run that it is given if that has no secrets, and throws if they cannot be masked. */
export type Mask = (run: RunRecording) => Promise<RunRecording>;

/** The worker is not the run's own, because masking replays the run. */
const maskOnWorker: Mask = async (run) => {
  const [{ withMasks }, { computeOnWorker }] = await Promise.all([
    import("../../playback/outgoing.ts"),
    import("../../playback/engine/loader.ts"),
  ]);
  return (await withMasks(run, computeOnWorker)).run;
};

/** One run, from its opening until another replaces it. */
interface Kept {
  /** The signature of its commands as it opened. */
  readonly opened: string;
  copy: Copy | undefined;
  isChanged: boolean;
  hasMasks: boolean;
  /** The latest recording that has been masked, and the result. */
  masked?: readonly [given: RunRecording, result: RunRecording];
  /** The latest save that waits for its masks. */
  waiting?: Save | undefined;
}

interface Save {
  readonly key: string;
  readonly slot: Slot;
  readonly places: readonly Place[];
  readonly recording: RunRecording;
  readonly state: RunState;
  readonly view: object;
}

const signatureOf = ({ commands }: Pick<RunRecording, "commands">): string =>
  [commands.length, commands.at(-1)?.n, commands.at(-1)?.at].join();

const branchesSignatureOf = (run: RunRecording): string => [run, ...(run.futures ?? [])].map(signatureOf).join(" ");

export class RunKeeper {
  readonly #player: LivePlayback;
  readonly #mask: Mask;
  #kept: Kept | undefined;

  constructor(player: LivePlayback, mask: Mask = maskOnWorker) {
    this.#player = player;
    this.#mask = mask;
  }

  /** The stored form of the run on screen, if it has one. */
  get copy(): Copy | undefined {
    return this.#kept?.copy;
  }

  /** @param restored the saved run that this one continues */
  onOpened(recording: RunRecording, restored: SavedRun | undefined): void {
    const { story, spec } = readRunState(this.#player.runId);
    const isTyped =
      (spec.config.initialLogs ?? spec.config.topology) !== undefined && story === undefined && location.hash === "";
    this.#kept = {
      opened: signatureOf(recording),
      copy: restored?.copy,
      isChanged: restored === undefined ? isTyped : restored.isChanged === true,
      hasMasks: restored?.hasMasks === true,
    };
  }

  save(key: string, slot: Slot, places: readonly Place[]): void {
    const [kept, state] = [this.#kept, readRunState(this.#player.runId)];
    const { recording, actionTimes } = state;
    if (kept === undefined || recording === undefined) return;
    kept.isChanged ||= actionTimes.length > 0 || signatureOf(recording) !== kept.opened;
    const save = { key, slot, places, recording, state, view: this.#player.info().view };
    // A program is stored as it is, as its draft is.
    if (recording.spec.config.lab?.source !== undefined || !mayHaveSecrets(recording))
      this.#store(kept, save, recording);
    else if (kept.masked?.[0] === recording) this.#store(kept, save, kept.masked[1]);
    else void this.#maskAndStore(kept, save);
    for (const place of places) rememberRun(place, savedRunOf(kept, save, recording));
  }

  async #maskAndStore(kept: Kept, save: Save): Promise<void> {
    const isBusy = kept.waiting !== undefined;
    kept.waiting = save;
    setUnsaved(kept, kept.isChanged && kept.copy?.signature !== branchesSignatureOf(save.recording));
    if (isBusy) return;
    while (kept.waiting !== undefined) {
      const { recording } = kept.waiting;
      const masked = await this.#mask(recording).catch(() => null);
      const latest: Save = kept.waiting;
      if (latest.recording !== recording) continue;
      kept.waiting = undefined;
      // Another run may have taken a place meanwhile.
      const places = latest.places.filter((place) => loadRun(place)?.key === latest.key);
      if (masked === null) {
        for (const place of places) storeRun(place, { key: latest.key, lost: "passwords" });
        return this.#report(kept, "passwords");
      }
      kept.masked = [recording, masked];
      this.#store(kept, { ...latest, places }, masked);
      for (const place of places) rememberRun(place, savedRunOf(kept, latest, recording));
    }
  }

  #store(kept: Kept, save: Save, recording: RunRecording): void {
    const isMasked = recording !== save.recording;
    const run = { ...savedRunOf(kept, save, recording), ...(isMasked && { hasMasks: true }) };
    const changed = { ...run, slot: save.slot, isStack: showsStack(save.state), actions: recording.commands.length };
    const copy = kept.isChanged ? storeChangedRun(changed, branchesSignatureOf(recording), kept.copy) : undefined;
    kept.copy = copy ?? kept.copy;
    for (const place of save.places) storeRun(place, { ...run, copy: kept.copy });
    this.#report(kept, copy === null ? "storage" : null);
  }

  /** @param why null if the run is stored */
  #report(kept: Kept, why: Extract<Problem, { kind: "not-saved" }>["why"] | null): void {
    const isUnsaved = why !== null && kept.isChanged;
    setUnsaved(kept, isUnsaved);
    if (kept !== this.#kept) return;
    if (isUnsaved) return this.#player.report({ kind: "not-saved", why });
    for (const problem of readRunState(this.#player.runId).problems)
      if (problem.kind === "not-saved") this.#player.dismissProblem(problem);
  }
}

/** A masked run has the same events as the real one, so it takes the position on screen. Its hash there is not known. */
function savedRunOf(
  { copy, isChanged, hasMasks }: Kept,
  { key, state, view, recording: real }: Save,
  recording: RunRecording,
): SavedRun {
  const hash = recording === real ? state.hash : recording.hash;
  const file = runFileOf({ ...recording, at: state.view.at, n: state.view.n, hash, view });
  const isRewound = recording.commands.some(({ n, at }) => n > state.view.n && at <= state.headAt);
  const headAt = isRewound ? state.headAt : undefined;
  return { key, file, playing: state.playing, headAt, copy, isChanged, hasMasks };
}
